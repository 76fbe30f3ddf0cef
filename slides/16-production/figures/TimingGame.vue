<!-- The reader is the proposer, and chooses when to publish. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure } from '@peerlab/ui/components'
import { computed, ref } from 'vue'
import SlotAxis from '../components/SlotAxis.vue'
import { deadlineMs, seconds, timeScale, type TimeScale } from '../components/time-scale.ts'
import VoteDots from '../components/VoteDots.vue'
import BlockHandle from './BlockHandle.vue'
import { readyDelays } from './experiments.ts'

const published = ref(1500)
const kilobytes = ref(500)
const delays = computed(() => readyDelays(kilobytes.value))
const times = computed(() => delays.value.map((delay) => published.value + delay))
const late = computed(() => times.value.filter((time) => time > deadlineMs).length)
const spare = computed(() => deadlineMs - times.value.at(-1)!)
const isDone = computed(() => late.value === 0 && spare.value < 150)
const scaleFor = (width: number): TimeScale => timeScale(1000, 5500, 26, width - 14)

const status = computed(() => {
  if (late.value > 0) return `Too greedy: the previous block gets ${late.value} of your ${times.value.length} votes.`
  if (isDone.value) return `Every vote, with ${seconds(spare.value)} to spare. Would another size get away with it?`
  return `The slowest validator is ready ${seconds(spare.value)} early. You could wait for a higher bid.`
})

function startOver(): void {
  published.value = 1500
  kilobytes.value = 500
}
</script>

<template>
  <LiveFigure
    goal="Drag the block as late as you can without losing a vote"
    :status
    :is-done="isDone"
    @reset="startOver"
  >
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 310`"
        role="group"
        aria-label="A timeline of the slot"
        style="touch-action: pan-y pinch-zoom"
      >
        <SlotAxis :scale="scaleFor(width)" :top="28" :bottom="280" />
        <text class="bold-text fill-special" x="14" y="20">You publish at {{ seconds(published) }}</text>
        <path class="link" :d="`M26 56H${scaleFor(width).x(deadlineMs)}`" />
        <path class="question" :d="`M${scaleFor(width).x(published)} 56V280`" />
        <VoteDots :times="times" :scale="scaleFor(width)" :top="120" :height="148" :r="isNarrow ? 5 : 7" />
        <text
          class="bold-text fill-good halo-text"
          :x="Math.min(scaleFor(width).x(published) + 10, scaleFor(width).x(deadlineMs) - 165)"
          y="102"
        >
          {{ times.length - late }} validators in time
        </text>
        <text v-if="late > 0" class="big-text fill-bad" :x="scaleFor(width).x(deadlineMs) + 8" y="104">
          {{ late }} late
        </text>
        <BlockHandle v-model="published" label="Publication time" :scale="scaleFor(width)" :y="56" :max="deadlineMs" />
      </svg>
    </template>
    <template #controls>
      <FigureChoice
        v-model="kilobytes"
        label="Block"
        :options="[
          [100, '100 kB'],
          [500, '500 kB'],
          [1000, '1 MB'],
        ]"
      />
    </template>
  </LiveFigure>
</template>
