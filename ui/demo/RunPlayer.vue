<!--
  Shows one or more runs side by side, each with a strip of metrics. The `view` slot draws a run, and the default slot
  holds the controls. The parent sets `--columns`, and the text sizes `--metric-font` and `--number-font`.
-->
<script setup lang="ts">
import DemoChart from './DemoChart.vue'
import DemoCosts from './DemoCosts.vue'
import DemoProblem from './DemoProblem.vue'
import DemoWorking from './DemoWorking.vue'
import type { Runs } from './use-runs.ts'

const { labels = [], costs = [] } = defineProps<{
  runs: Runs
  labels?: readonly string[] | undefined
  /** The metric to chart. */
  headline?: string | undefined
  /** The metrics to list. */
  costs?: readonly string[] | undefined
}>()
</script>

<template>
  <div class="demo-player" :aria-busy="runs.isBusy.value" :data-events="runs.first.recording.value?.data.events">
    <section v-for="(player, i) of runs.players" :key="i" class="run" role="group" :aria-label="labels[i]">
      <b v-if="labels[i]" class="run-label">{{ labels[i] }}</b>
      <slot name="view" :player="player" />
      <div v-if="headline || costs.length > 0" class="metrics">
        <DemoChart v-if="headline" :player="player" :measure="headline" :players="runs.players" />
        <DemoCosts v-if="costs.length > 0" :player="player" :costs="costs" />
      </div>
      <DemoProblem v-if="player.problem.value" :player="player" />
    </section>
    <div class="below"><slot /></div>
    <DemoWorking
      v-if="runs.eventsSoFar.value !== undefined"
      class="working"
      :events="runs.eventsSoFar.value"
      @stop="runs.first.stop()"
    />
  </div>
</template>

<style scoped>
.demo-player {
  position: relative;
  display: grid;
  gap: 8px 20px;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
}
.run {
  position: relative;
  display: grid;
  align-content: start;
  margin: 0;
  gap: 6px;
  grid-template-columns: minmax(0, 1fr);
}
.below {
  display: grid;
  gap: 8px;
  grid-template-columns: minmax(0, 1fr);
  grid-column: 1 / -1;
}
.metrics {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 28px;
}
.metrics > * {
  min-width: 0;
  flex: 1 1 240px;
}

/* The chart is a strip under the view, so that the view, the chart, and the controls fit on one screen. */
.metrics > .demo-chart {
  display: grid;
  flex-grow: 2;
  gap: 0 16px;
  grid-template: auto 40px / minmax(96px, max-content) minmax(0, 1fr);
}
.metrics :deep(:is(header, .legend)) {
  grid-column: 1 / -1;
}
.metrics :deep(.number) {
  font-size: var(--number-font);
  line-height: 40px;
}
.metrics :deep(.plot) {
  border-bottom: 1px solid var(--hairline);
  margin-right: 6px;
}
.demo-player .metrics :deep(:is(header, .legend, .demo-costs div)) {
  font-size: var(--metric-font) !important;
  line-height: 24px;
}
.problem {
  position: absolute;
  z-index: 3;
  padding: 12px 16px;
  border: 2px solid var(--tone-bad);
  border-radius: var(--radius);
  background: var(--panel);
  inset: 12px 12px auto;
  overflow-wrap: anywhere;
}
.working {
  position: absolute;
  z-index: 4;
  margin: 0;
  background: var(--panel);
  color: var(--soft);
  font-size: var(--metric-font);
  inset: 44px auto auto 16px;
}
</style>
