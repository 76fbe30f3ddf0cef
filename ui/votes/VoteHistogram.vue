<!-- Shows the answers to a number question as a histogram, and marks the simulation's result once it's revealed. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { formatNumber, histogram, numberText } from '../../shared/histogram.ts'
import ChartLabel from '../charts/ChartLabel.vue'
import { layOutLabel, placeLabels, type Box, type Label, type Placed } from '../charts/labels.ts'
import { useFont } from '../page/use-font.ts'
import { strings } from './strings.ts'

const { answers, result, unit, width, height } = defineProps<{
  answers: readonly string[]
  result?: number | undefined
  unit?: string | undefined
  width: number
  height: number
}>()

const chart = computed(() => histogram(answers.map(Number), result))
const svg = ref<SVGElement>()
const font = useFont(svg)
const frame = computed((): Box => ({ left: 0, right: width, top: 0, bottom: height }))
const top = computed(() => (mark.value?.label.box.bottom ?? 36) + 48)
const baseline = computed(() => caption.value.box.top - 48)
/** Sets the outliers apart from the axis that the other columns share. */
const outlierGap = 44
const margin = 20

const columnWidth = computed(() => Math.min(140, (width - 2 * margin - gaps.value) / chart.value.bins.length))
const hasLow = computed(() => chart.value.bins[0]?.from === -Infinity)
const hasHigh = computed(() => chart.value.bins.at(-1)?.to === Infinity)
const gaps = computed(() => outlierGap * (Number(hasLow.value) + Number(hasHigh.value)))

/** Converts a position in columns to pixels. */
function xOf(position: number): number {
  const { length } = chart.value.bins
  const gapsBefore = Number(hasLow.value && position >= 1) + Number(hasHigh.value && position >= length - 1)
  return (width - length * columnWidth.value - gaps.value) / 2 + position * columnWidth.value + gapsBefore * outlierGap
}

const columns = computed(() => {
  const tallest = Math.max(1, ...chart.value.bins.map(({ count }) => count))
  return chart.value.bins.map((bin, i) => ({
    ...bin,
    x: xOf(i),
    height: ((baseline.value - top.value) * bin.count) / tallest,
    isOutlier: !Number.isFinite(bin.to - bin.from),
  }))
})

function createLabel(text: string, x: number, y: number, fontSize: number, measure = font.value.regular): Label {
  return { text, x, y, anchor: 'middle', fontSize, maxWidth: width, measure }
}

/** The axis labels. A label is left out if it would touch one that's already there. */
const ticks = computed(() => {
  const tickAt = (text: string, x: number): Placed =>
    layOutLabel(createLabel(text, x, baseline.value + 24, 24), frame.value)
  const centered = ({ x, label }: (typeof columns.value)[number]): Placed => tickAt(label, x + columnWidth.value / 2)
  const regular = columns.value.filter(({ isOutlier }) => !isOutlier)
  const edges = regular.flatMap(({ x, from, to }) => [
    tickAt(formatNumber(from), x),
    tickAt(formatNumber(to), x + columnWidth.value),
  ])
  const shown = columns.value.filter(({ isOutlier }) => isOutlier).map(centered)
  const inner = chart.value.isDiscrete ? regular.map(centered) : edges
  const widthOf = ({ box }: Placed): number => box.right - box.left
  const longest = Math.max(...inner.map(widthOf))
  const spacing = (other: Placed): number => (longest + Math.max(longest, widthOf(other))) / 2 + 12
  for (const tick of inner) if (shown.every((other) => Math.abs(other.x - tick.x) >= spacing(other))) shown.push(tick)
  return shown
})

const counts = computed(() => {
  const labels = columns.value
    .filter(({ count }) => count > 0)
    .map(({ count, x, height: rise }) =>
      createLabel(String(count), x + columnWidth.value / 2, baseline.value - rise - 19, 26, font.value.bold),
    )
  return placeLabels(labels, { ...frame.value, top: top.value - 48, bottom: baseline.value })
})
const mark = computed(() => {
  if (result === undefined || chart.value.markAt === undefined) return undefined
  const x = xOf(chart.value.markAt)
  const text = strings.votes.result(numberText(result, unit))
  return { x, label: placeLabels([createLabel(text, x, 0, 30, font.value.bold)], frame.value)[0]! }
})
const caption = computed(() => {
  const { median } = chart.value
  const text = median === undefined ? '' : strings.votes.median(answers.length, numberText(median, unit))
  return placeLabels([createLabel(text, width / 2, height, 24)], frame.value)[0]!
})
const description = computed(() => {
  const bins = chart.value.bins.filter(({ count }) => count > 0).map(({ label, count }) => `${label}: ${count}`)
  return [caption.value.text, mark.value?.label.text, bins.join(', ')].filter(Boolean).join('. ')
})
</script>

<template>
  <svg ref="svg" class="vote-histogram" :viewBox="`0 0 ${width} ${height}`" role="img" :aria-label="description">
    <g v-for="column of columns" :key="column.label">
      <rect
        :class="{ 'is-outlier': column.isOutlier }"
        :x="column.x + 3"
        :y="baseline - column.height"
        :width="columnWidth - 6"
        :height="column.height"
        rx="4"
      />
      <path class="axis" :d="`M${column.x} ${baseline + 1}h${columnWidth}`" />
    </g>
    <g v-if="mark" class="mark">
      <path class="halo" :d="`M${mark.x} ${top - 44}V${baseline}`" />
      <path :d="`M${mark.x} ${top - 44}V${baseline + 8}`" />
      <ChartLabel class="direct" :label="mark.label" />
    </g>
    <ChartLabel v-for="(label, i) of counts" :key="i" class="direct count" :label />
    <ChartLabel v-for="label of ticks" :key="label.x" :label />
    <ChartLabel class="caption" :label="caption" />
  </svg>
</template>

<style scoped>
.vote-histogram {
  width: 100%;
  height: 100%;
  overflow: visible;
}
rect {
  fill: var(--tone-good);
}
.is-outlier {
  fill: var(--idle);
}
.axis {
  stroke: var(--soft);
  stroke-width: 2;
}
text {
  fill: var(--ink);
}
.vote-histogram .count {
  stroke-width: 10;
}
.caption {
  fill: var(--soft);
}
.mark path {
  stroke: var(--ink);
  stroke-width: 5;
}
.mark .halo {
  stroke: var(--paper);
  stroke-width: 11;
}
</style>
