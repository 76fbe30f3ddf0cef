<!-- Every port of Bob's NAT, with a magnifier on the latest probe. Rubbing the wall probes the ports under the pointer. -->
<script setup lang="ts">
import { maxPort } from '@peerlab/engine'
import { useDrag, type Point } from '@peerlab/ui/figures'
import { computed } from 'vue'

const { width, open, probed, latest } = defineProps<{
  width: number
  open: ReadonlySet<number>
  probed: ReadonlySet<number>
  latest: number | undefined
}>()
const emit = defineEmits<{ probe: [port: number] }>()

// 65,535 is 257 × 255.
const columns = 257
const rows = 255
const left = 12
const top = 28
const height = 255
const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value))
const placeOf = (port: number): Point => ({
  x: left + Math.round((width * ((port - 1) % columns)) / columns),
  y: top + Math.floor((port - 1) / columns),
})
const specks = (ports: ReadonlySet<number>): string =>
  Array.from(ports, placeOf)
    .map(({ x, y }) => `M${x} ${y}h2`)
    .join('')

const drag = useDrag(({ x, y }) => {
  const column = clamp(Math.floor((columns * (x - left)) / width), 0, columns - 1)
  emit('probe', 1 + column + columns * clamp(Math.floor(y - top), 0, rows - 1))
})

const magnifier = computed(() => {
  const port = latest ?? [...open][0]!
  const target = placeOf(port)
  const bricks = Array.from({ length: 35 }, (_, i) => {
    const column = (i % 7) - 3
    const row = Math.floor(i / 7) - 2
    return { x: 18 * column, y: 14 * row, port: port + column + columns * row }
  }).filter((brick) => brick.port >= 1 && brick.port <= maxPort)
  return {
    port,
    target,
    bricks,
    x: clamp(target.x, left + 68, left + width - 68),
    y: target.y + (target.y > 160 ? -72 : 90),
  }
})
</script>

<template>
  <g>
    <text :x="left" y="18" text-anchor="start">
      Bob’s 65,535 ports: <tspan class="bold-text fill-second">{{ open.size }} open</tspan>,
      <tspan class="bold-text fill-bad">{{ probed.size }} probed</tspan>
    </text>
    <rect class="area" :x="left" :y="top" :width :height cursor="crosshair" v-on="drag" @touchstart.prevent />
    <g pointer-events="none" stroke-width="2">
      <path :d="specks(open)" stroke="var(--tone-second)" />
      <path :d="specks(probed)" stroke="var(--tone-bad)" />
      <path :d="`M${magnifier.target.x} ${magnifier.target.y}L${magnifier.x} ${magnifier.y}`" stroke="var(--ink)" />
      <circle :cx="magnifier.target.x" :cy="magnifier.target.y" r="5" fill="var(--panel)" stroke="var(--ink)" />
      <g :transform="`translate(${magnifier.x} ${magnifier.y})`">
        <rect x="-67" y="-60" width="134" height="99" rx="6" fill="var(--panel)" stroke="var(--ink)" />
        <text class="bold-text" :class="open.has(magnifier.port) ? 'fill-second' : 'fill-bad'" y="-42"
          >{{ magnifier.port }} is {{ open.has(magnifier.port) ? 'open' : 'shut' }}</text
        >
        <g v-for="({ x, y, port }, i) of magnifier.bricks" :key="i" :transform="`translate(${x} ${y})`">
          <rect
            :class="open.has(port) ? 'fill-second' : 'fill-idle'"
            x="-8"
            y="-6"
            width="16"
            height="12"
            :opacity="open.has(port) ? 1 : 0.4"
          />
          <path v-if="probed.has(port) && !open.has(port)" d="M-4-4 4 4M4-4-4 4" stroke="var(--tone-bad)" />
        </g>
      </g>
    </g>
  </g>
</template>
