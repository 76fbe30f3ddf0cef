<script setup lang="ts">
import { computed } from 'vue'
import { inUnit, strings } from '../player/strings.ts'
import type { Player } from '../player/use-player.ts'
import { computeAxis, heightAt, countOnlineNodes } from '../charts/chart-scale.ts'
import type { Axis, Point, Series } from '../charts/chart.ts'
import XYChart from '../charts/XYChart.vue'

const { player, measure, players } = defineProps<{
  player: Player
  measure: string
  /** All players whose charts share a y-axis, including this one. Defaults to this player alone. */
  players?: readonly Player[]
}>()

const definition = computed(() => player.scenario.value.measures.find(({ name }) => name === measure))
const value = computed(() => player.recording.value?.measureAt(measure, player.readout.value) ?? null)
const isShare = computed(() => definition.value?.unit === 'share')

/** Expresses a fraction of the nodes as a count, such as `42 of 60`. Crashed nodes are excluded. */
const count = computed(() => {
  const recording = player.recording.value
  if (!isShare.value || definition.value?.of !== undefined) return ''
  if (recording === undefined || value.value === null) return ''
  const onlineCount = countOnlineNodes(recording.statesAt(player.readout.value), player.scenario.value.states)
  return strings.of(Math.round(value.value * onlineCount), onlineCount)
})

const axis = computed(() => {
  const curves = (players ?? [player]).map(({ recording }) => recording.value?.data.samples.values[measure] ?? [])
  return computeAxis(curves, isShare.value)
})

const endMs = computed(() => Math.max(player.end.value, 1e-9))
const x = computed((): Axis => ({ domain: [0, endMs.value] }))
const y = computed((): Axis => ({ domain: [axis.value.bottom, axis.value.top] }))

const formula = computed(() => {
  const isHeadline = measure === player.scenario.value.presentation.headline
  // A run that ends immediately is too short to plot.
  return isHeadline && isShare.value && endMs.value > 1 ? player.recording.value?.data.formula : undefined
})

/** The full curves, computed once per run. Only the part up to the playhead shows, which keeps the result hidden. */
const series = computed((): Series[] => {
  const samples = player.recording.value?.data.samples
  const measured = Array.from(samples?.values[measure] ?? [], (sample, i): Point => [samples!.time[i]!, sample])
  return [
    { points: extendToEnd(formula.value?.points ?? []), tone: 'idle', isDashed: true },
    { points: extendToEnd(measured), tone: 'good', shape: 'step' },
  ]
})

/** There are no samples after the last event, so the final value continues to the right edge. */
function extendToEnd(points: readonly Point[]): readonly Point[] {
  const last = points.at(-1)
  return last === undefined || last[0] >= endMs.value ? points : [...points, [endMs.value, last[1]]]
}

/** The visible width, as a percentage of the chart. `head` is the curve's tip, as a percentage from the top. */
const visiblePercent = computed(() => (100 * player.playhead.value) / endMs.value)
const head = computed(() => {
  const at = player.recording.value?.measureAt(measure, player.playhead.value) ?? null
  return at === null ? undefined : 100 * (1 - heightAt(at, axis.value))
})
</script>

<template>
  <section class="demo-chart" :aria-label="definition?.label ?? measure">
    <header>
      <span>{{ definition?.label ?? measure }}</span>
      <span class="count">{{ count }}</span>
    </header>
    <div class="number">{{ inUnit(value, definition?.unit ?? '') }}</div>
    <div class="plot" aria-hidden="true">
      <!-- Two opposing transforms reveal the curves, so nothing has to be repainted during playback. -->
      <div class="window" :style="{ transform: `translateX(${visiblePercent - 100}%)` }">
        <div class="curves" :style="{ transform: `translateX(${100 - visiblePercent}%)` }">
          <XYChart :label="measure" :x :y :series height="100%" is-sparkline />
        </div>
      </div>
      <i v-if="head !== undefined" class="head" :style="{ left: `${visiblePercent}%`, top: `${head}%` }" />
    </div>
    <p v-if="formula" class="legend">
      <i aria-hidden="true" />
      <span>{{ strings.formula }}: {{ formula.label }}</span>
    </p>
  </section>
</template>

<style scoped>
.demo-chart {
  display: flex;
  flex: 1;
  min-height: 0;
  flex-direction: column;
}
header {
  display: flex;
  gap: 16px;
  justify-content: space-between;
  color: var(--soft);
  font-size: 19px;
  line-height: 26px;
}
.count {
  white-space: nowrap;
}
.number {
  color: var(--tone-good);
  font-family: var(--font-heading);
  font-size: 60px;
  font-weight: 700;
  font-variant-numeric: tabular-nums;
  line-height: 68px;
}
.plot {
  position: relative;
  min-height: 0;
  flex: 1;
  margin-block: 4px;
  /* The window slides left over the network view, where it would swallow clicks on nodes. */
  pointer-events: none;
}
.window {
  position: absolute;
  overflow: hidden;
  padding-block: 4px;
  inset: -4px 0;
}
.curves {
  --chart-font: 18px;

  height: 100%;
}
.window,
.curves,
.head {
  will-change: transform;
}
/* The layout for a narrow container. See Demo.vue. */
@container demo (max-width: 900px) {
  .number {
    font-size: 40px;
    line-height: 44px;
  }
}
.head {
  position: absolute;
  width: 12px;
  height: 12px;
  margin: -6px;
  border-radius: 50%;
  background: var(--tone-good);
}
.legend {
  display: flex;
  gap: 8px;
  align-items: center;
  margin: 6px 0 0 !important;
  color: var(--soft);
  font-size: 18px !important;
  line-height: 22px;
}
.legend i {
  width: 26px;
  border-top: 2.5px dashed var(--idle);
}
</style>
