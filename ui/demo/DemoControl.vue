<script setup lang="ts">
import type { Parameter } from '@peerlab/engine'
import { computed, useId } from 'vue'
import type { SliderRange } from '../../recording/controls.ts'
import { formatWithUnit } from '../../recording/demo-steps.ts'
import { useSlide } from '../page/host.ts'
import { createSlider } from './slider-scale.ts'

const { name, parameter, value, range } = defineProps<{
  name: string
  parameter: Parameter
  value: unknown
  range?: SliderRange
}>()
const emit = defineEmits<{ change: [value: unknown] }>()
const id = useId()

const slider = computed(() => createSlider(parameter, Number(value), range))

/** The filled part of the track, as a percentage. */
const share = computed(() => {
  const { min, max, at } = slider.value ?? { min: 0, max: 1, at: 0 }
  return (100 * (at - min)) / Math.max(max - min, 1e-9)
})

const displayValue = computed(() => formatWithUnit(parameter, Number(value)))

const { renderContext } = useSlide()

/**
 * Keeps the arrow keys from changing slides. Enter returns focus to the deck. Escape bubbles up to the page,
 * and so do the page keys that clickers send.
 */
function onKeydown(event: KeyboardEvent): void {
  if (event.key === 'Enter' && renderContext.value !== 'page') (event.target as HTMLElement).blur()
  if (!['Escape', 'PageDown', 'PageUp'].includes(event.key)) event.stopPropagation()
}
</script>

<template>
  <div class="demo-control" @keydown="onKeydown">
    <label :for="id">{{ parameter.label }}</label>
    <template v-if="slider">
      <input
        :id="id"
        class="demo-slider"
        type="range"
        :min="slider.min"
        :max="slider.max"
        :step="slider.step"
        :value="slider.at"
        :aria-valuetext="displayValue"
        :style="{ '--share': `${share}%` }"
        @input="emit('change', slider.valueAt(Number(($event.target as HTMLInputElement).value)))"
      />
      <b>{{ displayValue }}</b>
    </template>
    <select
      v-else-if="parameter.type === 'choice'"
      :id="id"
      :value="value"
      @change="emit('change', ($event.target as HTMLSelectElement).value)"
    >
      <option v-for="option in new Set([...parameter.options, String(value)])" :key="option" :value="option">
        {{ parameter.names?.[option] ?? option }}
      </option>
    </select>
    <input
      v-else-if="parameter.type === 'boolean'"
      :id="id"
      class="demo-checkbox"
      type="checkbox"
      :checked="value === true"
      @change="emit('change', ($event.target as HTMLInputElement).checked)"
    />
    <span v-else-if="parameter.type === 'data'">{{ name }}</span>
  </div>
</template>

<style scoped>
.demo-control {
  display: grid;
  grid-template-columns: minmax(84px, 1.4fr) 1fr minmax(min-content, var(--value-width, 4.8em));
  gap: 12px;
  align-items: center;
  min-height: 32px;
  font-size: 19px;
  line-height: 24px;
}
.demo-control + .demo-control {
  margin-top: 4px;
}
b {
  font-variant-numeric: tabular-nums;
  font-weight: 700;
  text-align: right;
}
.demo-slider {
  --fill: var(--soft);
  width: 100%;
  height: 24px;
  margin: 0;
}
/* Option names need more room than slider labels. */
.demo-control:has(select) {
  grid-template-columns: minmax(84px, 1fr) minmax(0, 1.9fr);
}
select {
  min-width: 0;
  grid-column: 2 / -1;
  padding: 2px 8px;
  border: 1px solid var(--soft);
  border-radius: 8px;
  background: var(--panel);
  color: var(--ink);
  font: inherit;
}
</style>
