<!-- Shows what happened in a run on one side of a time axis, and what the operator did on the other. -->
<script setup lang="ts">
import type { Debrief } from '@peerlab/engine/judging'
import { formatTime } from '../../recording/telemetry/format.ts'
import { strings } from './strings.ts'

defineProps<{ debrief: Debrief }>()
</script>

<template>
  <div class="debrief-timeline">
    <div class="entry">
      <b class="actual">{{ strings.debrief.actual }}</b>
      <b class="yours">{{ strings.debrief.yours }}</b>
    </div>
    <div v-for="({ time, text, isYours }, i) of debrief.timeline" :key="i" class="entry">
      <span class="time">{{ formatTime(time) }}</span>
      <span :class="isYours ? 'yours' : 'actual'">{{ text }}</span>
    </div>
    <div class="outcomes">
      <div v-for="outcome of debrief.outcomes" :key="outcome">{{ outcome }}</div>
    </div>
  </div>
</template>

<style scoped>
.entry {
  display: grid;
  grid-template: 'actual time yours' / minmax(0, 2fr) 4.6em minmax(0, 1fr);
  column-gap: 0.6em;
  line-height: 1.3;
}
.entry > * {
  padding: 0.2em 0;
}
.actual {
  grid-area: actual;
  text-align: right;
}
.time {
  grid-area: time;
  background: color-mix(in srgb, var(--tone-good) 14%, transparent);
  font-variant-numeric: tabular-nums;
  text-align: center;
}
.yours {
  grid-area: yours;
  font-weight: 600;
}
.outcomes {
  margin-top: 0.6em;
  padding-top: 0.5em;
  border-top: 1px solid var(--hairline);
  line-height: 1.35;
}
</style>
