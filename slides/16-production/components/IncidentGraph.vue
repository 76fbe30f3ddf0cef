<!-- One graph of an IncidentPicture. Its origin is the top left corner of the plot, and its text lies outside the plot. -->
<script setup lang="ts">
import type { Telemetry } from '@peerlab/engine/measures'
import { createScale, spreadLabels } from '@peerlab/ui/charts'
import { colorOf } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { formatValue } from '../../../recording/telemetry/format.ts'
import { stepPaths, summarize, type Graph } from './incident-graph.ts'

const { telemetry, graph, untilMs, width, height } = defineProps<{
  telemetry: Telemetry
  graph: Graph
  untilMs: number
  width: number
  height: number
}>()

const shown = computed(() => summarize(telemetry, graph, untilMs))
const scale = computed(() => {
  const { panel, colored, others } = shown.value
  const ticks = graph.ticks ?? (panel.unit === 'ratio' ? [0, 0.5, 1] : undefined)
  const values = [...colored.values, ...(others?.values ?? []), panel.threshold?.value].map((value) => value ?? 0)
  return createScale(ticks ? { domain: [ticks[0]!, ticks.at(-1)!], ticks } : {}, values, 5)
})
const ticks = computed(() => (height > 200 ? scale.value.ticks.map(({ value }) => value) : scale.value.domain))
const x = (step: number): number => (width * step * telemetry.stepMs) / untilMs
/** CPU use can be slightly over 100% if a job that spans two steps is counted in one of them. */
const y = (value: number): number => height * Math.max(0, 1 - scale.value.share(value))

const colored = computed(() => stepPaths(shown.value.colored.values, x, y, height))
const others = computed(() => stepPaths(shown.value.others?.values ?? [], x, y, height))
const labelTops = computed(() => {
  const groups = [shown.value.colored, ...(shown.value.others ? [shown.value.others] : [])]
  return spreadLabels(
    groups.map(({ value }) => y(value)),
    66,
    height - 10,
  )
})
</script>

<template>
  <g class="incident-graph" :style="{ color: colorOf(graph.tone ?? 'bad') }">
    <text class="graph-title" y="-14">{{ shown.title }}</text>
    <g v-for="tick of ticks" :key="tick" :transform="`translate(0 ${y(tick)})`">
      <path class="gridline" :d="`M0 0H${width}`" />
      <text x="-14" y="8" text-anchor="end">{{ tick === 0 ? 0 : formatValue(tick, shown.panel.unit) }}</text>
    </g>
    <!-- An area would exaggerate a change on an axis that doesn't start at zero. -->
    <path v-if="scale.domain[0] === 0" class="colored-area" :d="colored.area" />
    <template v-if="shown.others">
      <path v-if="shown.others.members.length > 1" class="others-area" :d="others.area" />
      <path v-else class="others-line" :d="others.line" />
      <text :x="width + 22" :y="labelTops[1]! + 8">{{ shown.others.name }}</text>
    </template>
    <path class="colored-line" :d="colored.line" />
    <g v-if="shown.panel.threshold" :transform="`translate(0 ${y(shown.panel.threshold.value)})`">
      <path class="threshold" :d="`M0 0H${width}`" />
      <text x="8" :y="y(shown.panel.threshold.value) < 30 ? 26 : -9">
        {{ shown.panel.threshold.label }}: {{ formatValue(shown.panel.threshold.value, shown.panel.unit) }}
      </text>
    </g>
    <g :transform="`translate(${width + 22} ${labelTops[0]! + 10})`" fill="currentColor">
      <text><tspan class="number">{{ shown.colored.text }}</tspan><tspan dx="8">{{ shown.statistic }}</tspan></text>
      <text y="29" font-weight="700">{{ shown.colored.name }}</text>
    </g>
  </g>
</template>

<style scoped>
.graph-title {
  fill: var(--ink);
  font-weight: 700;
}
.number {
  font: 700 38px var(--font-heading);
}
.gridline {
  stroke: var(--hairline);
  stroke-width: 1.5;
}
.colored-area {
  fill: currentColor;
  fill-opacity: 0.15;
}
.others-area {
  fill-opacity: 0.34;
}
.colored-line,
.others-line {
  fill: none;
  stroke: currentColor;
  stroke-linejoin: round;
  stroke-width: 4;
}
.others-line {
  stroke: var(--soft);
  stroke-width: 2.5;
}
.threshold {
  stroke: var(--soft);
  stroke-dasharray: 10 7;
  stroke-width: 2;
}
</style>
