<!-- Stacks each home staker on the data center node that gave it the block first, or on one pile if a home did. -->
<script setup lang="ts">
import type { SlotHistory } from '@peerlab/engine/scenarios'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { shapes } from '../components/node-shapes.ts'
import { copiesByHome } from './slot-run.ts'
import SlotCanvas from './SlotCanvas.vue'

const { player } = defineProps<{ player: Player }>()

const history = useHistory<SlotHistory>(player)
const stacks = computed(() => {
  if (history.value === undefined) return [[]]
  const { validators } = history.value
  const firsts = copiesByHome(history.value)
    .map(([first]) => ({
      from: first!.from,
      time: first!.arrived ?? Infinity,
      isLate: validators[first!.to]!.vote !== 'block',
    }))
    .sort((a, b) => a.time - b.time)
  const served = validators.flatMap(({ isHome }, node) => (isHome ? [] : [firsts.filter(({ from }) => from === node)]))
  return [...served.sort((a, b) => b.length - a.length), firsts.filter(({ from }) => validators[from]!.isHome)]
})

const tally = computed(() => {
  const arrived = stacks.value.map((stack) => stack.filter(({ time }) => time <= player.readout.value))
  return {
    homes: stacks.value.flat().length,
    servedFast: arrived.slice(0, -1).flat().length,
    late: arrived.flat().filter(({ isLate }) => isLate).length,
  }
})

function layOut(width: number, height: number) {
  const count = stacks.value.length - 1
  const pitchX = (width - 140) / Math.max(1, count)
  const pitchY = (height - 145) / Math.max(14, ...stacks.value.map(({ length }) => length))
  return stacks.value.map((stack, column) => ({
    isDataCenter: column < count,
    x: column < count ? 10 + (column + 0.5) * pitchX : width - 60,
    scale: Math.max(0.04, Math.min(pitchX / 60, pitchY / 47)),
    homes: stack
      .filter(({ time }) => time <= player.readout.value)
      .map(({ isLate }, row) => ({ isLate, y: height - 68 - (row + 0.5) * pitchY })),
  }))
}
</script>

<template>
  <SlotCanvas v-slot="{ width, height }" label="Home stakers, stacked on the node that gave them the block first">
    <g text-anchor="end">
      <text class="huge-text fill-good" :x="width - 10" y="42">{{ tally.servedFast }} of {{ tally.homes }} homes</text>
      <text :x="width - 10" y="72">served by a fast node</text>
      <text v-if="tally.late > 0" class="bold-text fill-bad halo-text" :x="width - 10" y="122"
        >{{ tally.late }} too late</text
      >
    </g>
    <path class="axis" :d="`M10 ${height - 65}H${width - 130}m30 0h80`" />
    <g v-for="({ isDataCenter, x, scale, homes }, column) of layOut(width, height)" :key="column">
      <path
        v-if="isDataCenter"
        class="fill-second"
        :d="shapes.dataCenter"
        :transform="`translate(${x} ${height - 48}) scale(${scale})`"
      />
      <path
        v-for="({ isLate, y }, row) of homes"
        :key="row"
        :class="isLate ? 'late' : 'fill-good'"
        :d="shapes.home"
        :transform="`translate(${x} ${y}) scale(${isLate ? 0.85 * scale : scale})`"
      />
    </g>
    <g text-anchor="middle">
      <text class="bold-text fill-second" :x="width / 2 - 60" :y="height - 12">{{ stacks.length - 1 }} fast nodes</text>
      <text :x="width - 60" :y="height - 38">served by</text>
      <text :x="width - 60" :y="height - 12">a home</text>
    </g>
  </SlotCanvas>
</template>

<style scoped>
.late {
  fill: none;
  stroke: var(--tone-bad);
  stroke-width: 10;
}
</style>
