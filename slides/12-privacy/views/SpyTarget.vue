<!-- Piles each message on the peer that the spy blamed for it, along a path that leads away from the true source. -->
<script setup lang="ts">
import type { FirstSpyOverview } from '@peerlab/engine/scenarios'
import { FigureNode, ViewFrame } from '@peerlab/ui/components'
import { formatCount, shelfOf } from '@peerlab/ui/figures'
import { useOverview, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const describeView = (found: number, missed: number): string =>
  `Messages, piled by the distance from their source to the blamed peer. The spy guessed correctly ${found} times and missed ${missed} times.`

const hatAndGlasses = 'M-28 2l11 -6l5 -20l12 4l12 -4l5 20l11 6zM-19 7h38a9 12 0 0 1 -18 2h-2a9 12 0 0 1 -18 -2z'

const { now, last } = useOverview<FirstSpyOverview>(player, { cases: [] })
/** Use enough piles for the worst guess in the whole run, so that the layout stays stable during playback. */
const maxHops = computed(() => Math.max(3, ...last.value.cases.map(({ hops }) => hops ?? 0)))
const found = computed(() => now.value.cases.filter(({ hops }) => hops === 0).length)
const missed = computed(() => now.value.cases.filter(({ hops }) => hops !== null && hops > 0).length)

function layout(width: number, height: number) {
  const pitch = width / (maxHops.value + 1)
  const floor = height - 68
  const countIn = ({ cases }: FirstSpyOverview, hops: number): number =>
    cases.filter((each) => each.hops === hops).length
  const totals = Array.from({ length: maxHops.value + 1 }, (_, hops) => countIn(last.value, hops))
  // Leaving room for two-thirds of the messages gives similar runs the same scale.
  const capacity = Math.max(1, Math.ceil((2 * last.value.cases.length) / 3), ...totals)
  const { columns, cell } = shelfOf(capacity, Math.min(170, 0.8 * pitch), Math.max(1, floor - 116) / 0.75)
  const piles = totals.map((_, hops) => {
    const count = countIn(now.value, hops)
    const envelopes = Array.from({ length: count }, (__, i) => {
      const x = (i % columns) - columns / 2 + 0.05
      const y = -0.75 * Math.floor(i / columns + 1)
      return `M${x} ${y}h.9v.66h-.9zm.9 0l-.45 .36l-.45 -.36`
    })
    return { count, path: envelopes.join(''), top: -0.75 * cell * Math.ceil(count / columns) }
  })
  return { pitch, floor, cell, piles }
}
</script>

<template>
  <ViewFrame
    v-slot="{ width, plan: { pitch, floor, cell, piles } }"
    :label="describeView(found, missed)"
    :layout="layout"
  >
    <g :transform="`translate(${width / 2 - 90} 26)`" fill="var(--ink)">
      <path :d="hatAndGlasses" />
      <text class="bold-text" x="38" y="12">The spy blames…</text>
    </g>
    <path class="link" :d="`M${width / 2 - 90} 50v10M${pitch / 2} 60H${width - pitch / 2}`" />
    <path class="axis" :d="`M${pitch / 2} ${floor + 22}H${width - pitch / 2}`" />
    <g
      v-for="({ count, path, top }, hops) of piles"
      :key="hops"
      :transform="`translate(${(hops + 0.5) * pitch} ${floor})`"
      text-anchor="middle"
    >
      <path
        v-if="count > 0"
        :class="hops === 0 ? 'attack' : 'way'"
        :d="`M0 ${60 - floor}V${top - 38}m-7 -9l7 9l7 -9`"
      />
      <path class="envelopes" :class="hops === 0 ? 'fill-bad' : 'fill-good'" :d="path" :transform="`scale(${cell})`" />
      <text class="bold-text" :class="hops === 0 ? 'of-bad' : 'of-good'" :y="top - 10">{{
        pitch < 120 ? count : `${count} ${hops === 0 ? 'correct' : 'wrong'}`
      }}</text>
      <FigureNode :x="0" :y="22" :r="Math.min(14, pitch / 3)" :tone="hops === 0 ? 'special' : 'idle'" />
      <text y="64">{{
        pitch < 60 ? hops : hops === 0 ? 'source' : `${formatCount(hops, 'hop')}${pitch < 120 ? '' : ' off'}`
      }}</text>
    </g>
  </ViewFrame>
</template>

<style scoped>
.envelopes {
  stroke: var(--paper);
  stroke-linejoin: round;
  stroke-width: 0.05;
}
</style>
