<!-- A shorthand for a `BarChart` whose values are text, such as `40 ms`. -->
<script setup lang="ts">
import { computed } from 'vue'
import BarChart from './BarChart.vue'
import type { Bar } from './chart.ts'

const {
  series,
  rows,
  tone = 'good',
} = defineProps<{
  /** The name of each series. With two, the first is outlined and the second is solid. */
  series: readonly string[]
  /** Each row's name, then one value per series. A bar's length is the number that its value starts with. */
  rows: readonly (readonly [name: string, ...values: string[]])[]
  tone?: 'good' | 'bad' | 'a' | 'b'
}>()

const bars = computed(() =>
  rows.flatMap(([name, ...values], row) =>
    values.map((text, i): Bar => ({
      label: i === 0 ? name : '',
      value: Number.parseFloat(text.replaceAll(',', '')),
      text,
      tone,
      note: row === 0 && series.length > 1 ? series[i]! : '',
      isOutlined: i < series.length - 1,
    })),
  ),
)
</script>

<template>
  <BarChart :label="series.join(', ')" :rows="bars" :x="series.length === 1 ? { label: series[0]! } : {}" />
</template>
