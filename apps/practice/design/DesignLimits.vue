<!-- Draws each of a design's metrics against its limit, which is at the middle of its track. -->
<script setup lang="ts">
import type { Measurement } from '@peerlab/engine/judging'
import { formatValue } from '../../../labs/15-design/contract/grade-design.ts'
import { strings } from './strings.ts'

defineProps<{ measured: readonly Measurement[] }>()

function barWidth(value: number, limit: number): string {
  return value > 0 ? `${Math.min(100, (50 * value) / limit)}%` : '0'
}
</script>

<template>
  <div class="design-limits">
    <p v-for="{ name, value, limit } of measured" :key="name" :class="{ 'is-over': value > limit }">
      <span class="name">{{ name }}</span>
      <span class="track"><span :style="{ width: barWidth(value, limit) }"></span></span>
      <b>{{ Number.isFinite(value) ? formatValue(value, limit) : strings.never }}</b>
      <span>{{ value > limit ? strings.over(limit) : strings.within(limit) }}</span>
    </p>
  </div>
</template>

<style scoped>
p {
  display: grid;
  align-items: center;
  margin: 0;
  color: var(--tone-good);
  gap: 0 12px;
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) 70px 96px;
}
.is-over {
  color: var(--tone-bad);
}
.name {
  color: var(--ink);
}
.track {
  position: relative;
  background: var(--shade);
}
.track span {
  display: block;
  height: 16px;
  background: currentColor;
}
.track::after {
  position: absolute;
  left: 50%;
  border-left: 2px solid var(--ink);
  content: '';
  inset-block: -5px;
}
b {
  font-size: 21px;
  text-align: right;
}
@media (max-width: 600px) {
  p {
    grid-template-columns: 1fr 70px 96px;
    line-height: 1.2;
  }
  .name {
    grid-column: 1 / -1;
  }
}
</style>
