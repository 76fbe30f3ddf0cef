<!-- One lane per node, from the block where a fault began to the head, which keeps moving. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { Lane } from './finale-rows.ts'

const {
  lanes,
  from,
  head,
  trackPx,
  minBlocks = 1,
} = defineProps<{
  lanes: readonly Lane[]
  heading: string
  /** The height at the left line, and that line's label. */
  from: number
  fromLabel: string
  head: number
  trackPx: number
  /** The track has room for at least this many blocks, so that the head starts near the left line and pulls away. */
  minBlocks?: number
}>()

const startX = 172
const top = 38
const lanesPx = 450
/** Narrower blocks blur, so they're drawn as a solid bar. */
const minBlockPx = 6
const rowPx = computed(() => Math.min(110, lanesPx / lanes.length))
const blockPx = computed(() => trackPx / Math.max(minBlocks, head - from))
const xOf = (height: number): number => startX + blockPx.value * Math.max(0, Math.min(head, height) - from)
const dashes = computed(() => (blockPx.value < minBlockPx ? 'none' : `${blockPx.value - 3} 3`))
</script>

<template>
  <svg class="figure" width="100%" :height="top + lanesPx" role="group" :aria-label="heading">
    <text class="soft-text strong" y="24">{{ heading }}</text>
    <text class="strong" :x="startX - 14" y="24">{{ fromLabel }}</text>
    <text class="strong" :x="Math.max(xOf(head) - 40, startX + 13 * fromLabel.length)" y="24">head: {{ head }}</text>
    <path :d="`M${startX} ${top}v${lanesPx}`" stroke="var(--hairline)" stroke-width="2" />
    <path :d="`M${xOf(head)} ${top}v${lanesPx}`" stroke="var(--ink)" stroke-width="3" />
    <g
      v-for="({ address, name, height, state, label }, i) of lanes"
      :key="address"
      class="lane"
      :data-state="state"
      :transform="`translate(0 ${top + rowPx * (i + 0.5)})`"
    >
      <foreignObject y="-17" :width="startX - 22" height="34">
        <div class="name"><bdi>{{ name }}</bdi></div>
      </foreignObject>
      <path class="missing" :d="`M${xOf(head)} 0H${xOf(height)}`" />
      <path class="blocks" :d="`M${startX} 0H${xOf(height)}`" :stroke-dasharray="dashes" />
      <g class="runner" :style="{ transform: `translateX(${xOf(height)}px)` }">
        <foreignObject x="14" y="-20" width="330" height="40">
          <div class="label">{{ label }}</div>
        </foreignObject>
        <circle r="15" />
        <path v-if="state === 'back'" class="mark" d="M-6 0l4 5l8 -10" stroke="var(--paper)" />
        <path v-if="state === 'moving'" class="mark" d="M22 -9l9 9l-9 9M34 -9l9 9l-9 9" stroke="currentColor" />
        <path
          v-if="state === 'eclipsed'"
          d="M17 -11l8 -8l8 8l-8 8zM17 11l8 -8l8 8l-8 8zM30 0l8 -8l8 8l-8 8z"
          fill="currentColor"
        />
      </g>
    </g>
  </svg>
</template>

<style scoped>
svg {
  margin: 0;
}
.strong {
  font-weight: 700;
}
.name {
  overflow: hidden;
  color: var(--ink);
  font-size: 26px;
  font-weight: 700;
  line-height: 34px;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.lane {
  color: var(--soft);
}
[data-state='back'] {
  color: var(--tone-second);
  font-weight: 700;
}
[data-state='moving'] {
  color: var(--tone-good);
  font-weight: 700;
}
[data-state='eclipsed'] {
  color: var(--tone-bad);
}
[data-state='forked'] {
  color: var(--tone-special);
  font-weight: 700;
}
.label {
  width: max-content;
  padding: 0 12px;
  background: var(--paper);
  line-height: 40px;
}
:is([data-state='moving'], [data-state='eclipsed']) .label {
  padding-left: 42px;
}
.blocks {
  opacity: 0.35;
  stroke: currentColor;
  stroke-width: 16;
}
.missing {
  stroke: var(--idle);
  stroke-dasharray: 0 22;
  stroke-linecap: round;
  stroke-width: 5;
}
circle {
  fill: currentColor;
  stroke: var(--paper);
  stroke-width: 2;
}
[data-state='eclipsed'] circle {
  fill: var(--tone-good);
}
.mark {
  fill: none;
  stroke-linecap: round;
  stroke-linejoin: round;
  stroke-width: 3.5;
}
@media (prefers-reduced-motion: no-preference) {
  .runner {
    transition: transform 0.5s;
  }
}
</style>
