<!-- The space that a view can draw in. Without beats, it leaves room for the view switcher and the status line. -->
<script setup lang="ts" generic="Plan">
import { computed, ref } from 'vue'
import { useSize } from '../page/use-size.ts'

const { layout } = defineProps<{
  /** Describes the view's current state for screen readers. */
  label: string
  /** Computes the layout for a size in pixels. The default slot draws SVG, and receives the result as `plan`. */
  layout?: (width: number, height: number) => Plan
  /** True in a chapter, which has no view switcher or status line to make room for. */
  isPlain?: boolean
}>()

const area = ref<HTMLElement>()
const size = useSize(area)
const plan = computed(() => layout?.(size.value.width, size.value.height))
</script>

<template>
  <div
    class="demo-view"
    :class="{ 'is-plain': isPlain }"
    :role="$slots['actions'] ? 'group' : 'img'"
    :aria-label="label"
  >
    <div ref="area" class="view-area" aria-hidden="true">
      <svg v-if="$slots['default'] && size.height > 0" class="figure view-figure" v-bind="size">
        <slot v-bind="size" :plan="plan as Plan" />
      </svg>
      <slot name="chart" />
      <slot v-if="size.height > 0" name="overlay" v-bind="size" :plan="plan as Plan" />
    </div>
    <div v-if="$slots['actions'] && !isPlain" class="view-actions"><slot name="actions" /></div>
  </div>
</template>

<style scoped>
.view-area {
  --chart-font: var(--view-font, 18px);
  position: absolute;
  inset: min(40px, 8%) 14px;
}
.is-plain .view-area {
  inset: 10px;
}
.view-actions {
  inset: auto 4px 2px auto;
}
.beat-stage .view-area {
  inset: 6px 2px;
}
</style>
