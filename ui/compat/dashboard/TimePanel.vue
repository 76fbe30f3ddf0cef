<!-- Chooses its own labels and colors, and also accepts `telemetry` and a `range` instead of a `timeline`. -->
<script setup lang="ts">
import type { Telemetry, TelemetryPanel } from '@peerlab/engine/measures'
import { computed } from 'vue'
import type { BoardView, Marker, Timeline, TimeRange } from '../../dashboard/board-view.ts'
import { assignColors, chooseLabels, maxPlainLines } from '../../dashboard/line-colors.ts'
import CurrentPanel from '../../dashboard/TimePanel.vue'

const {
  panel,
  timeline,
  telemetry,
  range,
  now,
  markers = [],
  maxLegend = maxPlainLines,
  labelHeight = 33,
} = defineProps<{
  panel: TelemetryPanel
  baseline: TelemetryPanel | undefined
  view: BoardView
  timeline?: Timeline
  labelHeight?: number
  telemetry?: Telemetry
  range?: TimeRange
  now?: number | undefined
  markers?: readonly Marker[]
  maxLegend?: number
}>()

const shownTimeline = computed((): Timeline => {
  if (timeline !== undefined) return timeline
  const { stepMs, durationMs, downtimes = [] } = telemetry!
  return { stepMs, durationMs, downtimes, markers, range: range ?? [0, durationMs], now: now ?? durationMs }
})
const labeledNames = computed(() => chooseLabels([panel.series], maxLegend).flat())
const colors = computed(() => assignColors([labeledNames.value], new Set()))
</script>

<template>
  <CurrentPanel v-bind="{ panel, baseline, view, labeledNames, colors, labelHeight }" :timeline="shownTimeline" />
</template>
