<!--
  Draws an incident on one time axis. The symptom stays at the top, as a row per node with a block for each step that
  breaks the alert's rule, and one or two graphs go below it.
-->
<script setup lang="ts">
import type { Annotation, Telemetry } from '@peerlab/engine/measures'
import { createScale } from '@peerlab/ui/charts'
import { useSize } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import { formatTime } from '../../../recording/telemetry/format.ts'
import { alertRows, summarize, type Graph, type Impact } from './incident-graph.ts'
import IncidentGraph from './IncidentGraph.vue'

const { incident, telemetry, impact, graphs, marks, untilMs, isCompact } = defineProps<{
  incident: string
  telemetry: Telemetry
  impact: Impact
  graphs: readonly Graph[]
  /** Events to mark in every graph, in time order. */
  marks: readonly Annotation[]
  untilMs: number
  /** True if the labels are short enough for narrow margins. */
  isCompact?: boolean
}>()

const rowHeight = 28
const titleHeight = 54
const characterWidth = 12
const frame = ref<HTMLElement>()
const measured = useSize(frame)
/** A slide that's rendered in advance can't be measured yet. */
const size = computed(() => (measured.value.height > 0 ? measured.value : { width: 1168, height: 540 }))
const left = computed(() => (isCompact ? 98 : 136))
const width = computed(() => size.value.width - left.value - (isCompact ? 214 : 270))
const bottom = computed(() => size.value.height - (marks.length > 0 ? 64 : 36))
const x = (time: number): number => (width.value * time) / untilMs

const rows = computed(() => alertRows(incident, telemetry, untilMs))
const stripHeight = computed(() => Math.max(rows.value.length * rowHeight, 68))
const blockWidth = computed(() => Math.min(x(telemetry.stepMs) - 3, 22))
const plots = computed(() => {
  const pitch = (bottom.value - stripHeight.value) / graphs.length
  return graphs.map((graph, i) => ({
    graph,
    top: stripHeight.value + i * pitch + titleHeight,
    height: pitch - titleHeight,
  }))
})
const ticks = computed(() => createScale({ domain: [0, untilMs], format: formatTime }, [], 4).ticks)

/** Centers each label on its mark. If neighbors would overlap, the outer ones move apart. */
const markLabels = computed(() =>
  marks.map(({ time, text }, i) => {
    const overlap = (other: Annotation | undefined): number =>
      other === undefined
        ? 0
        : Math.max(0, (characterWidth * (text.length + other.text.length + 3)) / 2 - Math.abs(x(time - other.time)))
    const share = marks.length === 2 ? 0.5 : 1
    return { text, center: x(time) + share * (overlap(marks[i - 1]) - overlap(marks[i + 1])) }
  }),
)
const description = computed(() =>
  [
    `${impact.text} ${impact.label}`,
    ...graphs
      .map((graph) => summarize(telemetry, graph, untilMs))
      .map(({ title, colored, statistic }) => `${title}, ${colored.name}: ${colored.text} (${statistic})`),
  ].join('. '),
)
</script>

<template>
  <div ref="frame" class="incident-picture" role="img" :aria-label="description">
    <svg :viewBox="`${-left} 0 ${size.width} ${size.height}`" aria-hidden="true">
      <g
        v-for="({ name, steps }, row) of rows"
        :key="name"
        :transform="`translate(0 ${((row + 0.5) * stripHeight) / rows.length})`"
      >
        <text x="-14" y="8" text-anchor="end">{{ name }}</text>
        <g v-for="(isBad, i) of steps" :key="i" :transform="`translate(${x((i + 0.5) * telemetry.stepMs)})`">
          <rect v-if="isBad" class="damage" :x="-blockWidth / 2" y="-11" :width="blockWidth" height="22" rx="3" />
          <circle v-else-if="isBad === false" :r="Math.min(5.5, blockWidth / 2)" />
        </g>
      </g>
      <g class="damage" :transform="`translate(${width + 22} ${stripHeight / 2 + 8})`">
        <text class="impact">{{ impact.text }}</text>
        <text y="29">{{ impact.label }}</text>
      </g>
      <g v-for="{ graph, top, height } of plots" :key="graph.panel" :transform="`translate(0 ${top})`">
        <IncidentGraph v-bind="{ telemetry, graph, untilMs, width, height }" />
        <path v-for="{ time } of marks" :key="time" class="event" :d="`M${x(time)} -4V${height + 12}`" />
      </g>
      <g :transform="`translate(0 ${bottom})`" text-anchor="middle">
        <path class="axis" :d="`M0 0H${width}${ticks.map(({ value }) => `M${x(value)} 0v7`).join('')}`" />
        <text v-for="{ value, text } of ticks" :key="value" :x="x(value)" y="32">{{ text }}</text>
        <text v-for="{ text, center } of markLabels" :key="text" class="event-label" :x="center" y="61">
          {{ text }}
        </text>
      </g>
    </svg>
  </div>
</template>

<style scoped>
.incident-picture {
  position: relative;
  flex: 1;
}
svg {
  position: absolute;
  width: 100%;
  height: 100%;
  overflow: visible;
  fill: var(--soft);
}
circle {
  fill: var(--tone-good);
}
.damage {
  fill: var(--tone-bad);
  font-weight: 700;
}
.impact {
  font: 700 60px var(--font-heading);
}
.axis {
  stroke: var(--soft);
  stroke-width: 1.5;
}
.event {
  stroke: var(--ink);
  stroke-dasharray: 4 6;
  stroke-width: 2;
}
.event-label {
  fill: var(--ink);
  font-weight: 700;
}
</style>
