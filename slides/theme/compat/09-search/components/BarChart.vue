<!-- The chart now sizes its own columns, so `labelWidth` and `textWidth` have no effect. -->
<script setup lang="ts">
import CurrentChart from '../../../../../ui/charts/BarChart.vue'
import type { Bar } from '../../../../../ui/charts/chart.ts'

const { width = 640 } = defineProps<{
  rows: readonly Bar[]
  most: number
  label: string
  width?: number
  labelWidth?: number
  textWidth?: number
}>()
</script>

<template>
  <CurrentChart :rows :label :x="{ domain: [0, most] }" :style="{ maxWidth: `${width}px` }" />
</template>
