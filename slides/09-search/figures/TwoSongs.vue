<!-- The reader divides the nodes between a popular and an unpopular song, and traces out what a search costs. -->
<script setup lang="ts">
import { LiveFigure, PictureIcon, SceneWithPanel, SliderHandle } from '@peerlab/ui/components'
import { polyline } from '@peerlab/ui/figures'
import { computed, ref, shallowRef } from 'vue'
import { nodes } from './overlay.ts'
import { meanProbes } from './two-songs.ts'

const fewest = 14
const even = 20
const best = 30
const proportional = 36
const splits = nodes.filter((count) => count >= fewest && count <= proportional && count % 2 === 0)
const replicas = ref(even)
const tried = shallowRef(new Set([even]))

function split(count: number): void {
  replicas.value = count
  tried.value = new Set([...tried.value, count])
}

function startOver(): void {
  tried.value = new Set()
  split(even)
}

const margin = 14
/** The laptops stand in two rows, so each takes up half a column. */
const unit = (width: number): number => (width - 2 * margin) / nodes.length
const shelfX = (count: number, width: number): number => margin + count * unit(width)

const floor = 316
const probeHeight = 18
/** The mean probes for each of ten searches. The last one is for the rarity. */
const searches = computed(() =>
  Array.from({ length: 10 }, (_, i) => nodes.length / (i < 9 ? replicas.value : nodes.length - replicas.value)),
)

const chartY = (probes: number): number => 140 - 78 * (probes - 1.5)
const pointOf = (count: number, width: number) => ({
  x: 34 + ((width - 50) * (count - fewest)) / (proportional - fewest),
  y: chartY(meanProbes(count)),
})

const status = computed(() => {
  const remarks: Record<number, string> = {
    [even]: 'That’s the even split. Drag the handle.',
    [best]: 'The minimum: nine times the demand gets three times the replicas.',
    [proportional]: 'This follows demand exactly, and it’s no better than the even split.',
  }
  const remark = remarks[replicas.value] ?? `The ${replicas.value < best ? 'favorite' : 'rarity'} is too hard to find.`
  return `${replicas.value} to ${nodes.length - replicas.value}: ${meanProbes(replicas.value).toFixed(2)} probes on average. ${remark}`
})
</script>

<template>
  <LiveFigure goal="Find the cheapest split" :status :is-done="replicas === best" @reset="startOver">
    <template #default="{ isNarrow }">
      <SceneWithPanel
        label="40 nodes that each store one of two songs, and the probes that ten searches take"
        :is-narrow
        :height="350"
        :panel-height="184"
      >
        <template #default="{ width }">
          <text class="bold-text fill-good" :x="margin" y="16">{{ replicas }} have the favorite ♪</text>
          <text class="bold-text fill-special" :x="width - margin" y="16" text-anchor="end"
            >{{ nodes.length - replicas }} the rarity ★</text
          >
          <PictureIcon
            v-for="node of nodes"
            :key="node"
            shape="laptop"
            :x="shelfX(node - (node % 2) + 1, width)"
            :y="38 + 20 * (node % 2)"
            :scale="unit(width) / 20"
            :tone="node < replicas ? 'good' : 'special'"
            :is-filled="node < replicas"
          />
          <path :d="`M${shelfX(replicas, width)} 24V80`" stroke="var(--ink)" stroke-width="2" />
          <SliderHandle
            :model-value="replicas"
            :x="shelfX(replicas, width)"
            :y="90"
            text="split"
            aria-label="Replicas of the favorite"
            :aria-valuemin="fewest"
            tone="good"
            :max="proportional"
            :step="2"
            :value-at="({ x }) => (x - margin) / unit(width)"
            @update:model-value="split(Math.max(fewest, $event))"
          />
          <text class="big-text" :x="margin" y="170">{{ (10 * meanProbes(replicas)).toFixed(1) }} probes</text>
          <text class="soft-text" :x="margin" y="194">for ten average searches,</text>
          <text class="soft-text" :x="margin" y="214">nine of them for the favorite</text>
          <g
            v-for="(probes, i) of searches"
            :key="i"
            :transform="`translate(${shelfX(4 * i + 2, width)} ${floor})`"
            text-anchor="middle"
          >
            <!-- The nested picture crops the top envelope to a fraction of a probe. -->
            <svg x="-14" :y="-probes * probeHeight" width="28" :height="probes * probeHeight">
              <PictureIcon
                v-for="probe of Math.ceil(probes)"
                :key="probe"
                shape="envelope"
                :x="14"
                :y="(probes - probe + 0.5) * probeHeight"
                :scale="0.76"
                :tone="i < 9 ? 'good' : 'special'"
              />
            </svg>
            <text :y="-6 - probes * probeHeight">{{ probes.toFixed(1) }}</text>
            <text :class="i < 9 ? 'fill-good' : 'fill-special'" y="20">{{ i < 9 ? '♪' : '★' }}</text>
          </g>
        </template>
        <template #panel="{ width }">
          <text class="bold-text" y="14">probes per search</text>
          <g v-for="tick of [1.5, 2, 2.5]" :key="tick">
            <path class="link" opacity="0.5" :d="`M30 ${chartY(tick)}H${width}`" />
            <text class="soft-text" :y="chartY(tick) + 5">{{ tick.toFixed(1) }}</text>
          </g>
          <path
            v-if="tried.has(best)"
            :d="polyline(splits.map((count) => pointOf(count, width)))"
            fill="none"
            stroke="var(--ink)"
            stroke-width="2"
          />
          <circle
            v-for="count of tried"
            :key="count"
            :cx="pointOf(count, width).x"
            :cy="pointOf(count, width).y"
            :r="count === replicas ? 7 : 3.5"
            fill="var(--ink)"
          />
          <g text-anchor="middle">
            <text class="bold-text" v-bind="pointOf(replicas, width)" dx="6" dy="-12">{{
              meanProbes(replicas).toFixed(2)
            }}</text>
            <text
              v-for="count of [even, 28, proportional]"
              :key="count"
              class="soft-text"
              :x="pointOf(count, width).x"
              y="160"
              >{{ count }}</text
            >
            <text class="soft-text" :x="width / 2" y="180">replicas of the favorite</text>
          </g>
        </template>
      </SceneWithPanel>
    </template>
  </LiveFigure>
</template>
