<!-- How long each part of a block has to arrive under Fulu and under Gloas, on one time axis. -->
<script setup lang="ts">
import { SlideFigure } from '@peerlab/ui/components'
import SlotAxis from './SlotAxis.vue'
import { deadlineMs, seconds, slotMs, timeScale } from './time-scale.ts'

const scale = timeScale(0, slotMs, 130, 1142)
const start = scale.x(0)
const forks = [
  { name: 'Fulu', voteMs: deadlineMs, dueMs: { block: deadlineMs, payload: deadlineMs, columns: deadlineMs } },
  { name: 'Gloas', voteMs: 3000, dueMs: { block: 3000, payload: 6000, columns: 9000 } },
]
</script>

<template>
  <SlideFigure
    label="Under Fulu, the block, its payload, and its columns are all due at the vote, at 4 seconds. Under Gloas, the vote is at 3 seconds and needs only the block. The payload is due at 6, and the columns at 9."
  >
    <g v-for="({ name, voteMs, dueMs }, i) of forks" :key="name" :transform="`translate(0 ${50 + 228 * i})`">
      <text class="big-text" y="90" text-anchor="start">{{ name }}</text>
      <g v-for="(due, part, row) of dueMs" :key="part" :transform="`translate(0 ${56 * row})`">
        <rect
          :class="due > voteMs ? 'fill-second' : 'fill-good'"
          :x="start"
          :width="scale.x(due) - start"
          height="48"
        />
        <text class="inverse-text" :x="start + 16" y="32" text-anchor="start">{{ part }}</text>
        <text v-if="due > voteMs" class="bold-text fill-second" :x="scale.x(due) + 14" y="32" text-anchor="start">
          {{ `due at ${seconds(due)}` }}
        </text>
      </g>
      <path :d="`M${scale.x(voteMs)} -12V170`" stroke="var(--ink)" stroke-width="3" />
      <text class="bold-text" :x="scale.x(voteMs)" y="-20">{{ `vote at ${seconds(voteMs)}` }}</text>
    </g>
    <SlotAxis :scale :bottom="460" />
  </SlideFigure>
</template>
