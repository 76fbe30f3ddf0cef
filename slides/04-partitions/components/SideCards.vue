<!-- The entries in one side's store. A stored entry is filled, and a missing or lost one is a dashed outline. -->
<script setup lang="ts">
import { computed } from 'vue'
import { toneName } from '@peerlab/ui/figures'
import type { Card } from './sides.ts'

const { cards, width, height } = defineProps<{ cards: readonly Card[]; width: number; height: number }>()

const gap = 10
const box = computed(() => ({ width: (width + gap) / cards.length - gap, height: Math.min(height, 130) }))
const classesOf = ({ tone }: Card): { box: string; text: string } => {
  if (tone === undefined) return { box: 'formula', text: 'soft-text' }
  return toneName(tone) === 'bad'
    ? { box: 'attack lost', text: 'fill-bad' }
    : { box: `fill-${tone}`, text: 'inverse-text' }
}
</script>

<template>
  <g text-anchor="middle">
    <g v-for="(card, i) of cards" :key="i" :transform="`translate(${i * (box.width + gap)} ${height / 2})`">
      <rect :class="classesOf(card).box" :y="-box.height / 2" v-bind="box" rx="10" />
      <text class="big-text" :class="classesOf(card).text" :x="box.width / 2" :dy="card.detail ? '-0.2em' : '0.33em'">
        {{ card.text }}
      </text>
      <text :class="classesOf(card).text" :x="box.width / 2" dy="1.05em">{{ card.detail }}</text>
    </g>
  </g>
</template>

<style scoped>
.figure .lost {
  fill: color-mix(in srgb, var(--tone-bad) 18%, transparent);
  stroke-width: 6;
  stroke-dasharray: 9 8;
}
.view-figure .figure .big-text {
  font-size: calc(1.1 * var(--view-font, 16px));
}
</style>
