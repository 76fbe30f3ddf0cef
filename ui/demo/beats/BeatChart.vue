<!-- Plots a metric over time, with a labeled line for each beat so far. -->
<script setup lang="ts">
import { computed } from 'vue'
import { isolate } from '../../../shared/text-direction.ts'
import type { Series } from '../../charts/chart.ts'
import XYChart from '../../charts/XYChart.vue'
import type { Player } from '../../player/use-player.ts'
import { formatQuantity, timeUnitFor } from './beat-text.ts'
import { strings } from './strings.ts'
import type { Beats } from './use-beats.ts'

const {
  beats,
  player,
  metric,
  tone = 'good',
} = defineProps<{ beats: Beats; player: Player; metric: string; tone: Series['tone'] }>()

const definition = computed(() => player.scenario.value.measures.find(({ name }) => name === metric)!)
/** The axes cover every beat from the start, so that they don't move. */
const extent = computed(() => {
  const outcomes = beats.outcomes.value.filter((_, i) => !beats.list[i]!.closeUp)
  const points = [...outcomes, ...(beats.isWhatIf.value ? beats.comparedRuns.value : [])].flatMap(
    (run) => run?.series(metric) ?? [],
  )
  const endMs = Math.max(1, ...points.map(([time]) => time))
  const [unit, unitMs] = timeUnitFor(endMs)
  const values = points.map(([, value]) => value)
  return { unit, unitMs, end: endMs / unitMs, min: Math.min(0, ...values), max: Math.max(1, ...values) }
})
const format = (value: number): string =>
  formatQuantity(value, ['share', 'ms'].includes(definition.value.unit) ? definition.value.unit : '')

const series = computed(() =>
  beats.comparedRuns.value.flatMap((run, i, runs): Series[] => {
    const isCurrent = i === runs.length - 1
    if (!isCurrent && run.recording === runs[i + 1]!.recording) return []
    const points = run.series(metric).map(([time, value]) => [time / extent.value.unitMs, value] as const)
    const isDashed = !isCurrent && i % 2 === 1
    return [{ label: isolate(run.label ?? ''), points, shape: 'step', tone: isCurrent ? tone : 'idle', isDashed }]
  }),
)
</script>

<template>
  <XYChart
    :label="strings.chart(definition.label)"
    :x="{ label: strings.time(extent.unit), domain: [0, extent.end] }"
    :y="{ label: definition.label, domain: [extent.min, extent.max], format }"
    :series="series"
    :label-length="Math.max(strings.whatIf.length, ...beats.list.map(({ label = '' }) => label.length))"
    height="100%"
  />
</template>
