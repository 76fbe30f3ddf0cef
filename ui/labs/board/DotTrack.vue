<!-- The projector's track of tasks, with an anonymous dot for each person. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { findArrival, fitPile, placeDots } from './piles.ts'
import { strings } from './strings.ts'

const { stops, dots } = defineProps<{ stops: readonly string[]; dots: readonly number[] }>()

const width = 1168
const baseY = 290
const pileHeight = 236
const hopHeight = 70

const stopWidth = computed(() => width / stops.length)
const largest = computed(() => Math.max(1, ...dots))
const shape = computed(() =>
  fitPile(largest.value, { width: stopWidth.value - 20, height: pileHeight, maxDiameter: 41, minDiameter: 12 }),
)
const piles = computed(() =>
  dots.map((count, i) => {
    const x = (i + 0.5) * stopWidth.value
    const placed = shape.value ? placeDots(count, shape.value) : []
    const centers = placed.map((dot) => ({ x: x + dot.x, y: baseY - dot.y }))
    return { x, count, centers, barHeight: (pileHeight * count) / largest.value }
  }),
)

/** One hop plays at a time, so that a large audience doesn't make the screen flicker. */
const arrival = ref<number>()
watch(
  () => dots,
  (after, before) => {
    if (hop.value === undefined) arrival.value = findArrival(before, after)
  },
)
const hop = computed(() => {
  const stop = arrival.value
  const end = stop === undefined ? undefined : piles.value[stop]?.centers.at(-1)
  if (stop === undefined || end === undefined) return undefined
  const previous = piles.value[stop - 1]!
  const start = previous.centers.at(-1) ?? { x: previous.x, y: baseY }
  const peakY = Math.min(start.y, end.y) - hopHeight
  const neighbors = piles.value.slice(stop - 1, stop + 2).map(({ centers }) => centers.at(-1)?.y ?? baseY)
  const label = { x: Math.min(end.x, width - 120), y: Math.max(20, Math.min(...neighbors) - hopHeight) }
  return { stop, label, path: `M${start.x} ${start.y}C${start.x} ${peakY} ${end.x} ${peakY} ${end.x} ${end.y}` }
})
const description = computed(() => stops.map((name, i) => strings.projector.stop(name, dots[i]!)).join(', '))
</script>

<template>
  <svg class="dot-track" :viewBox="`0 0 ${width} ${baseY + 6}`" role="img" :aria-label="description">
    <path v-if="hop" class="trail" :d="hop.path" />
    <g v-for="({ x, count, centers, barHeight }, stop) of piles" :key="stop">
      <circle v-for="(dot, i) of centers" :key="i" :cx="dot.x" :cy="dot.y" :r="shape!.diameter / 2" />
      <template v-if="!shape && count > 0">
        <rect :x="x - stopWidth / 3" :y="baseY - barHeight" :width="stopWidth / 1.5" :height="barHeight" rx="4" />
        <text :x="x" :y="baseY - barHeight - 12">{{ count }}</text>
      </template>
    </g>
    <g v-if="hop" :key="hop.stop" class="hop" @animationend.self="arrival = undefined">
      <g class="hopper" :style="{ offsetPath: `path('${hop.path}')` }">
        <g :transform="`scale(${Math.max(0.5, shape!.diameter / 40)})`">
          <circle r="22" />
          <path d="M-10 0l7 8l13 -16" />
        </g>
      </g>
      <text v-bind="hop.label">{{ strings.projector.justPassed(hop.stop) }}</text>
    </g>
  </svg>
</template>

<style scoped>
.dot-track {
  display: block;
  width: 100%;
  min-height: 0;
  overflow: visible;
  fill: var(--tone-good);
}
text {
  font-size: 28px;
  font-weight: 700;
  text-anchor: middle;
}
path {
  fill: none;
  stroke: var(--paper);
  stroke-linecap: round;
  stroke-linejoin: round;
  stroke-width: 5;
}
.trail {
  stroke: var(--tone-second);
  stroke-dasharray: 0 13;
}
.hop {
  animation: linger 3s;
  fill: var(--tone-second);
}
.hopper {
  offset-distance: 100%;
  offset-rotate: 0deg;
}
@media (prefers-reduced-motion: no-preference) {
  .hopper {
    animation: hop 0.8s ease-in-out;
  }
}
@keyframes hop {
  from {
    offset-distance: 0%;
  }
}
@keyframes linger {
  85% {
    opacity: 1;
  }
  to {
    opacity: 0;
  }
}
</style>
