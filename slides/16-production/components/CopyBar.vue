<!-- One copy of a block, from the moment that it's sent until it has arrived. -->
<script setup lang="ts">
import type { TimeScale } from './time-scale.ts'

const { height = 22 } = defineProps<{
  scale: TimeScale
  sent: number
  arrived: number
  y: number
  tone: 'good' | 'bad'
  height?: number
}>()
</script>

<template>
  <rect
    :class="`fill-${tone}`"
    :x="scale.x(sent)"
    :y="y - height / 2"
    :width="scale.x(arrived) - scale.x(sent)"
    :height="height"
    rx="4"
  />
</template>
