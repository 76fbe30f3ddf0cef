<!-- An Ethereum slot under Fulu, on a time axis. Three committees stand in for all 64. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, FigureNodes, SlideFigure } from '@peerlab/ui/components'
import { grid, spokes } from '@peerlab/ui/figures'
import SlotAxis from './SlotAxis.vue'
import { deadlineMs, slotMs, timeScale } from './time-scale.ts'

const scale = timeScale(0, slotMs, 20, 1142)
const start = scale.x(0)
const deadline = scale.x(deadlineMs)
const aggregation = scale.x(8000)
const end = scale.x(slotMs)
const middle = 222
const committees = [middle - 104, middle, middle + 104].map((y) => ({
  aggregator: { x: aggregation, y },
  members: grid(3, 1, { x: deadline - 24, y: y - 30 }, 30),
}))
</script>

<template>
  <SlideFigure
    label="Under Fulu, the block has 4 seconds to reach every validator. Their votes are aggregated at 8 seconds, and go into the next block at 12."
  >
    <g v-for="{ aggregator, members } of committees" :key="aggregator.y">
      <path class="way" :d="spokes({ x: start + 90, y: middle }, members)" />
      <path class="link" :d="spokes(aggregator, members)" />
      <FigureNodes :points="members" tone="good" :r="12" />
      <FigureArrow
        kind="names"
        :x1="aggregation"
        :y1="aggregator.y"
        :x2="end - 96"
        :y2="middle + (aggregator.y - middle) / 4"
        :gap="0"
      />
      <FigureNode v-bind="aggregator" tone="second" :r="20" />
    </g>
    <rect class="fill-good" :x="start" :y="middle - 45" width="90" height="90" rx="10" />
    <text class="inverse-text" :x="start + 45" :y="middle + 8">block</text>
    <rect class="idle" :x="end - 90" :y="middle - 45" width="90" height="90" rx="10" />
    <text :x="end - 45" :y="middle - 6">next</text>
    <text :x="end - 45" :y="middle + 22">block</text>
    <text class="bold-text fill-good" :x="deadline - 14" y="60" text-anchor="end">validators, in 64 committees</text>
    <text class="bold-text fill-second" :x="aggregation" y="48">aggregators</text>
    <text class="fill-second" :x="aggregation" y="78">about 16 per committee</text>

    <path class="fill-good" :d="`M${start} 386H${deadline}v74H${start}z`" />
    <text class="huge-text inverse-text" :x="scale.x(2000)" y="439">4 s to arrive</text>
    <path
      class="area"
      :d="`M${deadline} 386H${aggregation - 2}v74H${deadline}zM${aggregation + 2} 386H${end}v74H${aggregation + 2}z`"
    />
    <text :x="scale.x(6000)" y="431">votes cross their subnet</text>
    <text :x="scale.x(10_000)" y="431">merged votes go to everyone</text>
    <SlotAxis :scale :bottom="460" />
    <path :d="`M${deadline} 30V460`" stroke="var(--ink)" stroke-width="3" />
    <text class="bold-text" :x="deadline" y="22">deadline</text>
  </SlideFigure>
</template>
