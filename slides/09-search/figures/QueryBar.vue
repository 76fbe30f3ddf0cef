<!-- The cost of a search, split into first visits and duplicates. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { Probe } from './blind-search.ts'

const { probes, width, max } = defineProps<{
  y: number
  width: number
  name: string
  probes: readonly Probe[]
  /** The number of queries that fills the bar. */
  max: number
  isCurrent?: boolean
}>()
const unit = computed(() => width / Math.max(max, probes.length))
</script>

<template>
  <g :transform="`translate(0 ${y})`">
    <text y="14" :class="isCurrent ? 'bold-text' : 'soft-text'">{{ name }}</text>
    <text y="14" :x="width" class="bold-text" text-anchor="end">{{ probes.length || '' }}</text>
    <rect class="area" y="21" :width height="10" />
    <rect class="fill-bad" y="23" :width="unit * probes.length" height="6" />
    <rect
      class="fill-second"
      y="21"
      :width="unit * probes.filter(({ isDuplicate }) => !isDuplicate).length"
      height="10"
    />
  </g>
</template>
