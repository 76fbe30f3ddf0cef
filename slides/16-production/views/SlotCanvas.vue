<!-- An SVG that fills a view. The slot receives its size in pixels. -->
<script setup lang="ts">
import { useSize } from '@peerlab/ui/figures'
import { ref } from 'vue'

defineProps<{ label: string }>()

const frame = ref<HTMLElement>()
const box = useSize(frame)
</script>

<template>
  <div ref="frame" class="demo-view" role="img" :aria-label="label">
    <svg v-if="box.width > 0" class="figure" v-bind="box" aria-hidden="true"><slot v-bind="box" /></svg>
  </div>
</template>

<style scoped>
svg {
  position: absolute;

  --figure-font: var(--view-font, 16px);
}
</style>
