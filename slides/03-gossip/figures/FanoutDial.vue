<!-- The reader drags the fanout across a chart of misses and duplicates, and the delivery tree follows. -->
<script setup lang="ts">
import { FigureSlider, LiveFigure } from '@peerlab/ui/components'
import { computed, ref } from 'vue'
import HopRings from '../components/HopRings.vue'
import { layOutRings } from '../components/ring-layout.ts'
import ChartHandle from './ChartHandle.vue'
import { runPush } from './gossip-runs.ts'

const fanouts = [1, 2, 3, 4, 5, 6, 7]
const step = 41
const fanout = ref(7)
const lossPercent = ref(0)
const seed = ref(7)

const runs = computed(() => fanouts.map((each) => runPush(seed.value, each, lossPercent.value / 100)))
const run = computed(() => runs.value[fanout.value - 1]!)
const isBest = computed(() => run.value === runs.value.find(({ deliveries }) => deliveries.missed === 0))
const tones = computed(() =>
  run.value.deliveries.times.map((time, node) =>
    node === run.value.publisher ? 'special' : time < Infinity ? 'good' : 'idle',
  ),
)
const tree = computed(() => ({ publisher: run.value.publisher, parents: run.value.deliveries.parents }))
const axisOf = (isNarrow: boolean): { x: number; y: number } => (isNarrow ? { x: 52, y: 450 } : { x: 440, y: 165 })

const status = computed(() => {
  const { missed } = run.value.deliveries
  if (missed > 30) return 'The message dies young. Most of the network never hears of it.'
  if (missed > 0) return `The message misses ${missed} of the 60, and no node sees an error.`
  return isBest.value
    ? 'Just enough, this time. Would you bet on it for another run?'
    : 'Everyone has it, several times over. Drag the fanout down.'
})

const description = computed(() =>
  runs.value
    .map(
      ({ deliveries: { missed, duplicateCount } }, i) =>
        `Fanout ${fanouts[i]} misses ${missed}, with ${duplicateCount} duplicates.`,
    )
    .join(' '),
)

function startOver(): void {
  fanout.value = 7
  lossPercent.value = 0
  seed.value = 7
}
</script>

<template>
  <LiveFigure goal="Reach all 60 with the smallest fanout" :description :status :is-done="isBest" @reset="startOver">
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} ${isNarrow ? 590 : 390}`"
        role="group"
        aria-label="A delivery tree, and the misses and duplicates at each fanout"
      >
        <HopRings
          :layout="isNarrow ? layOutRings(tree, 350, 350) : layOutRings(tree, 390, 390)"
          :tones
          :duplicates="run.deliveries.duplicates"
          :labels="{ idle: 'missed', bad: 'duplicates', special: 'publisher' }"
        />
        <g :transform="`translate(${axisOf(isNarrow).x} ${axisOf(isNarrow).y})`">
          <rect class="area" :x="step * (fanout - 1.5)" y="-78" :width="step" height="190" rx="8" />
          <g
            v-for="({ deliveries: { missed, duplicateCount } }, i) of runs"
            :key="i"
            :transform="`translate(${step * i})`"
            text-anchor="middle"
          >
            <rect class="fill-good" x="-14" :y="0.9 * (missed - 60) - 1" width="28" :height="0.9 * (60 - missed)" />
            <text :y="0.9 * (missed - 60) - 6">{{ 60 - missed }}</text>
            <text v-if="Math.abs(fanouts[i]! - fanout) > 1" class="soft-text" y="121">{{ fanouts[i] }}</text>
            <rect class="fill-bad" x="-14" y="1" width="28" :height="duplicateCount / 5" />
            <text :y="duplicateCount / 5 + 18">{{ duplicateCount }}</text>
          </g>
          <text class="bold-text fill-good" x="-14" y="-83">nodes reached</text>
          <text class="bold-text fill-bad" x="-14" y="75">duplicates</text>
        </g>
        <ChartHandle
          v-model="fanout"
          label="fanout"
          :min="1"
          :max="fanouts.length"
          :left="axisOf(isNarrow).x"
          :step
          :top="axisOf(isNarrow).y - 80"
          :bottom="axisOf(isNarrow).y + 100"
        />
      </svg>
    </template>
    <template #controls>
      <FigureSlider v-model="lossPercent" label="Packet loss" :max="50" :step="5" :text="`${lossPercent}%`" />
      <button type="button" class="button" @click="seed++">Another run</button>
    </template>
  </LiveFigure>
</template>
