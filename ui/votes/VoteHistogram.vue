<!-- Shows the answers to a number question as a histogram, and marks the simulation's result once it's revealed. -->
<script setup lang="ts">
import { computed } from 'vue'
import { formatNumber, histogram, numberText } from '../../shared/histogram.ts'
import { strings } from './strings.ts'

const { answers, result, unit, width, height } = defineProps<{
  answers: readonly string[]
  result?: number | undefined
  unit?: string | undefined
  width: number
  height: number
}>()

const chart = computed(() => histogram(answers.map(Number), result))
const top = 84
const baseline = computed(() => height - 76)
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
    height: ((baseline.value - top) * bin.count) / tallest,
    isOutlier: !Number.isFinite(bin.to - bin.from),
  }))
})

/** The axis labels. A label is left out if it would touch one that's already there. */
const ticks = computed(() => {
  const centered = ({ x, label }: (typeof columns.value)[number]) => ({ x: x + columnWidth.value / 2, text: label })
  const regular = columns.value.filter(({ isOutlier }) => !isOutlier)
  const edges = regular.flatMap(({ x, from, to }) => [
    { x, text: formatNumber(from) },
    { x: x + columnWidth.value, text: formatNumber(to) },
  ])
  const shown = columns.value.filter(({ isOutlier }) => isOutlier).map(centered)
  const inner = chart.value.isDiscrete ? regular.map(centered) : edges
  const longest = Math.max(...inner.map(({ text }) => text.length))
  const spacing = (text: string): number => 7 * (longest + Math.max(longest, text.length)) + 8
  for (const tick of inner) if (shown.every(({ x, text }) => Math.abs(x - tick.x) >= spacing(text))) shown.push(tick)
  return shown
})

const mark = computed(() => {
  if (result === undefined || chart.value.markAt === undefined) return undefined
  const x = xOf(chart.value.markAt)
  const text = strings.votes.result(numberText(result, unit))
  const halfWidth = 8 * text.length
  return { x, text, labelX: Math.min(Math.max(x, halfWidth), width - halfWidth) }
})
const caption = computed(() => {
  const { median } = chart.value
  return median === undefined ? '' : strings.votes.median(answers.length, numberText(median, unit))
})
const description = computed(() => {
  const counts = chart.value.bins.filter(({ count }) => count > 0).map(({ label, count }) => `${label}: ${count}`)
  return [caption.value, mark.value?.text, counts.join(', ')].filter(Boolean).join('. ')
})
</script>

<template>
  <svg class="vote-histogram" :viewBox="`0 0 ${width} ${height}`" role="img" :aria-label="description">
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
      <path class="halo" :d="`M${mark.x} 40V${baseline}`" />
      <path :d="`M${mark.x} 40V${baseline + 8}`" />
      <text :x="mark.labelX" y="28">{{ mark.text }}</text>
    </g>
    <template v-for="{ label, count, x, height: rise } of columns" :key="label">
      <text v-if="count > 0" class="count" :x="x + columnWidth / 2" :y="baseline - rise - 10">{{ count }}</text>
    </template>
    <text v-for="{ x, text } of ticks" :key="x" :x="x" :y="baseline + 32">{{ text }}</text>
    <text class="caption" :x="width / 2" :y="height - 8">{{ caption }}</text>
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
  font-size: 24px;
  text-anchor: middle;
}
.count {
  font-size: 26px;
  font-weight: 700;
  paint-order: stroke;
  stroke: var(--paper);
  stroke-linejoin: round;
  stroke-width: 10;
}
.caption {
  fill: var(--soft);
  font-size: 22px;
}
.mark path {
  stroke: var(--ink);
  stroke-width: 5;
}
.mark .halo {
  stroke: var(--paper);
  stroke-width: 11;
}
.mark text {
  font-size: 30px;
  font-weight: 700;
}
</style>
