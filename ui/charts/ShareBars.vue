<!-- A shorthand for a `BarChart` of percentages. -->
<script setup lang="ts">
import BarChart from './BarChart.vue'

const { tone = 'bad' } = defineProps<{
  rows: readonly { readonly name: string; readonly share: number }[]
  /** The heading of the label column. `shares` labels the axis. */
  names: string
  shares: string
  tone?: 'good' | 'bad' | 'a' | 'b'
}>()
</script>

<template>
  <BarChart
    :label="`${shares}, by ${names}`"
    :heading="names"
    :x="{ label: shares, domain: [0, 1], format: 'percent' }"
    :rows="rows.map(({ name, share }) => ({ label: name, value: share, text: `${Math.round(100 * share)}%`, tone }))"
  />
</template>
