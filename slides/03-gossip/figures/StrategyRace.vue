<!-- Push, pull, and push-pull on one chart. The reader drags through the rounds. -->
<script setup lang="ts">
import { FigureNode, LiveFigure } from '@peerlab/ui/components'
import { colorOf, polyline, ring, type Point } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import ChartHandle from './ChartHandle.vue'
import { maxRounds, roundMs, runRounds } from './gossip-runs.ts'

const rounds = Array.from({ length: maxRounds + 1 }, (_, i) => i)
const racers = (
  [
    ['push', 'good'],
    ['pull', 'second'],
    ['push-pull', 'special'],
  ] as const
).map(([name, tone]) => {
  const { times, parents } = runRounds(name).deliveries
  const order = [...times.keys()].toSorted((a, b) => times[a]! - times[b]!)
  const nodes = order.map((node) => ({
    round: Math.floor(times[node]! / roundMs),
    parent: order.indexOf(parents[node] ?? node),
  }))
  const counts = rounds.map((each) => nodes.filter((node) => node.round <= each).length)
  return { name, tone, nodes, counts, lastRound: counts.indexOf(100) }
})
const overtakingRound = rounds.findLast((each) => racers[0]!.counts[each]! > racers[1]!.counts[each]!)! + 1
/** From this count on, the picture rings the nodes that are still waiting. */
const nearlyAll = 85

const round = ref(6)
const isOver = computed(() => racers.every(({ lastRound }) => round.value >= lastRound))
const left = 52
const stepOf = (width: number): number => (width - 2 * left) / maxRounds
const axisOf = (width: number): number => 215 + Math.min(width / 3, 170)
const pointOf = (width: number, at: number, count: number): Point => ({
  x: left + at * stepOf(width),
  y: axisOf(width) - 1.5 * count,
})

/** Packs nodes into a disc like a sunflower's seeds, with the earliest in the middle. */
function seatOf(rank: number): Point {
  const goldenTurn = 0.381_966
  return ring(1, { x: 0, y: 0 }, 5 * Math.sqrt(rank + 0.3), rank * goldenTurn)[0]!
}

const status = computed(() => {
  const [push, pull] = racers.map(({ counts }) => counts[round.value]!) as [number, number]
  if (push === 100) return 'All done. Push led pull most of the way, and finished last.'
  if (pull === 100) return 'Pull is done. Push is still calling at random, hoping to hit the last node.'
  if (round.value >= overtakingRound)
    return 'Pull has caught up. A straggler can ask almost anyone, while a push has to find it by luck.'
  if (push > 50) return 'Push is slowing down, because most pushes now hit a node that already knows.'
  return 'Early on, most pushes find a new node, and most pulls come back empty. Drag through the rounds.'
})

const description = computed(() =>
  racers
    .map(
      ({ name, counts }) => `Nodes reached by ${name}, round by round: ${counts.slice(0, round.value + 1).join(', ')}.`,
    )
    .join(' '),
)
</script>

<template>
  <LiveFigure goal="Drag the race to its end. Who’s last?" :description :status :is-done="isOver" @reset="round = 6">
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} ${axisOf(width) + 66}`"
        role="group"
        aria-label="The nodes that each strategy has reached, by round"
      >
        <g v-for="count of [0, 50, 100]" :key="count" :transform="`translate(${left} ${pointOf(width, 0, count).y})`">
          <path :d="`M0 0H${width - 2 * left}`" stroke="var(--hairline)" />
          <text class="soft-text" x="-8" y="5" text-anchor="end">{{ count }}%</text>
        </g>
        <path class="axis" :d="polyline([pointOf(width, round, 104), pointOf(width, round, 0)])" />
        <text
          v-for="tick of [0, 4, 8, 12, 16]"
          :key="tick"
          class="soft-text halo-text"
          v-bind="pointOf(width, tick, -13)"
          text-anchor="middle"
        >
          {{ tick }}
        </text>
        <g v-for="({ name, tone, nodes, counts, lastRound }, i) of racers" :key="name">
          <g :transform="`translate(${(width * (i + 0.5)) / 3} 18)`" text-anchor="middle">
            <text class="bold-text" :class="`fill-${tone}`">{{ name }}</text>
            <text v-if="round >= lastRound" class="bold-text" y="20">{{ lastRound }} rounds</text>
            <text v-else y="20" :class="{ 'bold-text fill-bad': counts[round]! >= nearlyAll }">
              {{ 100 - counts[round]! }} waiting
            </text>
            <g :transform="`translate(0 28) scale(${isNarrow ? 1 : 1.5}) translate(0 54)`">
              <template v-for="(node, rank) of nodes" :key="rank">
                <path
                  v-if="node.round === round"
                  :d="polyline([seatOf(node.parent), seatOf(rank)])"
                  :stroke="colorOf(tone)"
                  stroke-width="1.5"
                />
                <circle
                  v-if="node.round > round && counts[round]! >= nearlyAll"
                  :cx="seatOf(rank).x"
                  :cy="seatOf(rank).y"
                  r="4"
                  fill="none"
                  stroke="var(--tone-bad)"
                  stroke-width="2"
                />
                <circle
                  v-else
                  :class="node.round <= round ? `fill-${tone}` : 'area'"
                  :cx="seatOf(rank).x"
                  :cy="seatOf(rank).y"
                  :r="node.round === round ? 3.5 : 2"
                  :opacity="node.round < round ? 0.45 : 1"
                />
              </template>
            </g>
          </g>
          <g fill="none" :stroke="colorOf(tone)" stroke-width="3">
            <path :d="polyline(counts.map((count, at) => pointOf(width, at, count)))" opacity="0.2" />
            <path :d="polyline(counts.slice(0, round + 1).map((count, at) => pointOf(width, at, count)))" />
          </g>
          <path
            v-if="round >= lastRound"
            :class="`fill-${tone}`"
            :d="`M${pointOf(width, lastRound, 100).x - 1} ${pointOf(width, lastRound, 100).y}v-24l13 6-11 6v12z`"
          />
          <FigureNode v-bind="pointOf(width, round, counts[round]!)" :tone :r="6" />
        </g>
        <ChartHandle
          v-model="round"
          label="round"
          :min="0"
          :max="maxRounds"
          :left
          :step="stepOf(width)"
          :top="axisOf(width) - 155"
          :bottom="axisOf(width) + 26"
        />
      </svg>
    </template>
  </LiveFigure>
</template>
