<!-- Also accepts a `range` instead of a `timeline`. -->
<script setup lang="ts">
import type { LogLine } from '@peerlab/engine/measures'
import { computed } from 'vue'
import type { BoardView, Timeline, TimeRange } from '../../dashboard/board-view.ts'
import CurrentPanel from '../../dashboard/LogPanel.vue'

const { range = [0, Infinity] } = defineProps<{
  logs: readonly LogLine[]
  view: BoardView
  timeline?: Timeline
  range?: TimeRange
}>()

const rangeTimeline = computed((): Timeline => ({
  range,
  now: range[1],
  durationMs: range[1],
  stepMs: 1000,
  markers: [],
  downtimes: [],
}))
</script>

<template>
  <CurrentPanel :logs :view :timeline="timeline ?? rangeTimeline" />
</template>
