<script setup lang="ts">
import type { SentPacket } from '@peerlab/engine/measures'
import { computed } from 'vue'
import { fates } from '../../recording/recording.ts'
import { clock, strings } from '../player/strings.ts'
import type { Player } from '../player/use-player.ts'

const { player } = defineProps<{ player: Player }>()
const emit = defineEmits<{ why: [packet: SentPacket, byKeyboard: boolean] }>()

/** The diagram has room for this many lifelines and arrows. */
const maxNodes = 8
const maxArrows = 20
const width = 590
const rowHeight = 38

/** A sequence diagram of the most recent packets, with time running downward. */
const view = computed(() => {
  const recording = player.recording.value
  if (recording === undefined) return { nodes: [], arrows: [], height: 60 }
  const { packets, messageTypes } = recording.data
  const now = player.readout.value
  const nodes: number[] = []
  const packetIndexes: number[] = []
  const add = (node: number): boolean => nodes.includes(node) || (nodes.length < maxNodes && nodes.push(node) > 0)
  for (let i = packets.sent.length - 1; i >= 0 && packetIndexes.length < maxArrows; i--) {
    if (packets.sent[i]! > now) continue
    if (add(packets.from[i]!) && add(packets.to[i]!)) packetIndexes.push(i)
    else if (nodes.length >= maxNodes && packetIndexes.length > 0 && packets.sent[i]! < now - recording.data.end / 2)
      break
  }
  nodes.sort((a, b) => a - b)
  const x = (node: number): number => 50 + ((width - 100) * nodes.indexOf(node)) / Math.max(nodes.length - 1, 1)
  const arrows = packetIndexes.reverse().map((i, row) => ({
    row,
    x1: x(packets.from[i]!),
    x2: packets.fate[i] === fates.lost ? (x(packets.from[i]!) + x(packets.to[i]!)) / 2 : x(packets.to[i]!),
    y1: 54 + row * rowHeight,
    y2: 54 + row * rowHeight + 12,
    fate: packets.fate[i],
    packet: { cause: packets.cause[i]!, from: packets.from[i]!, to: packets.to[i]! },
    text: `${clock(packets.sent[i]!)} ${messageTypes[packets.type[i]!] ?? ''}`,
  }))
  return { nodes: nodes.map((node) => ({ node, x: x(node) })), arrows, height: 70 + arrows.length * rowHeight }
})
</script>

<template>
  <svg class="demo-sequence" :viewBox="`0 0 ${width} ${view.height}`" role="group" :aria-label="strings.sequence">
    <g v-for="line in view.nodes" :key="line.node">
      <text :x="line.x" y="22" text-anchor="middle">{{ line.node }}</text>
      <line class="life" :x1="line.x" y1="32" :x2="line.x" :y2="view.height" />
    </g>
    <g
      v-for="arrow in view.arrows"
      :key="arrow.row"
      :class="`arrow fate-${arrow.fate}`"
      role="button"
      tabindex="0"
      :aria-label="`${arrow.text}. ${strings.whyPacket(arrow.packet.from, arrow.packet.to)}`"
      @click="emit('why', arrow.packet, false)"
      @keydown.enter="emit('why', arrow.packet, true)"
      @keydown.space.prevent="emit('why', arrow.packet, true)"
    >
      <rect class="hit" x="0" :y="arrow.y1 - 22" :width="width" :height="rowHeight" />
      <line :x1="arrow.x1" :y1="arrow.y1" :x2="arrow.x2" :y2="arrow.y2" />
      <circle v-if="arrow.fate !== 2" :cx="arrow.x2" :cy="arrow.y2" r="4.5" />
      <path v-else :d="`M${arrow.x2 - 5} ${arrow.y2 - 5}l10 10m0-10l-10 10`" />
      <text :x="(arrow.x1 + arrow.x2) / 2" :y="arrow.y1 - 3" text-anchor="middle">{{ arrow.text }}</text>
    </g>
  </svg>
</template>

<style scoped>
.demo-sequence {
  width: 100%;
}
text {
  fill: var(--ink);
  font-size: 18px;
}
.arrow text {
  fill: var(--soft);
  font-size: 18px;
  paint-order: stroke;
  stroke: var(--panel);
  stroke-width: 5px;
}
line,
path {
  stroke: var(--tone-good);
  stroke-width: 2;
}
circle {
  fill: var(--tone-good);
}
.hit {
  fill: transparent;
}
.arrow {
  cursor: pointer;
}
.arrow:hover .hit,
.arrow:focus-visible .hit {
  fill: var(--hairline);
  fill-opacity: 0.5;
}
.arrow:focus-visible {
  outline: 3px solid var(--ink);
}
.life {
  stroke: var(--hairline);
}
.fate-1 line,
.fate-2 line,
.fate-2 path {
  stroke: var(--tone-bad);
}
.fate-1 circle {
  fill: var(--tone-bad);
}
</style>
