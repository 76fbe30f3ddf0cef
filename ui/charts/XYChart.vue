<!--
  Lines and points on two axes, with labels next to the data. The chart fills its container's width without scaling its
  text, which is 24 px on a slide and 16 px on a page. The slot draws behind the data, and receives both scales.
-->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { useFont } from '../page/use-font.ts'
import { useSize } from '../page/use-size.ts'
import { createScale, spreadLabels, styleOf, type Axis, type Mark, type Point, type Series } from './chart.ts'
import ChartLabel from './ChartLabel.vue'
import { layOutLabel, lineHeight, placeLabels, thinTicks, wrap, type Box, type Label } from './labels.ts'

const {
  x,
  y,
  series,
  marks = [],
  height = '17em',
  labelLength = 0,
  isSparkline,
} = defineProps<{
  /** Describes the chart's finding for screen readers. */
  label: string
  x: Axis
  y: Axis
  series: readonly Series[]
  marks?: readonly Mark[]
  /** A CSS length. In a flex column, the chart also grows or shrinks to fit. */
  height?: string
  /** The number of characters to reserve for the lines' labels, so that the axes stay put as lines are added. */
  labelLength?: number
  /** Leaves out the axes, so that the data fills the whole box. */
  isSparkline?: boolean
}>()

const sampleCount = 160
const frame = ref<HTMLElement>()
const measured = useSize(frame)
/** A prerendered chart can't be measured. */
const size = computed(() => (measured.value.height > 0 ? measured.value : { width: 640, height: 272 }))
const bounds = computed((): Box => ({ left: 0, right: size.value.width, top: 0, bottom: size.value.height }))
const font = useFont(frame)
const em = computed(() => font.value.em)

const xScale = computed(() => {
  const values = series.flatMap(({ points }) => (typeof points === 'function' ? [] : points.map(([value]) => value)))
  return createScale(
    x,
    [...values, ...marks.flatMap((mark) => mark.x ?? [])],
    Math.max(2, Math.floor(size.value.width / (7 * em.value))),
  )
})
const sampled = computed(() =>
  series.map(({ points }): readonly Point[] => {
    if (typeof points !== 'function') return points
    const [min, max] = y.domain ?? [-Infinity, Infinity]
    return Array.from({ length: sampleCount + 1 }, (_, i) => xScale.value.valueAt(i / sampleCount))
      .map((value): Point => [value, points(value)])
      .filter(([, value]) => value >= min && value <= max)
  }),
)
const yScale = computed(() => {
  const values = [...sampled.value.flat().map(([, value]) => value), ...marks.flatMap((mark) => mark.y ?? [])]
  return createScale(y, values, size.value.height > 12 * em.value ? 4 : 2)
})

/** The height of the lines that an axis label gains by wrapping. */
const extraHeight = (text: string): number =>
  (wrap(text, size.value.width / em.value, font.value.regular).length - 1) * lineHeight * em.value
const tickWidth = ({ text } = { text: '' }): number => font.value.regular(text) * em.value
const maxEndLabelWidth = computed(() => Math.max(0.35 * size.value.width, 6 * em.value))

const plot = computed((): Box => {
  if (isSparkline) return bounds.value
  const { width, height } = size.value
  const labelEms = series.map(({ label = '', labelAt }) => (labelAt ? 0 : font.value.bold(label)))
  const labelWidth = Math.min(em.value * Math.max(0.58 * labelLength, ...labelEms), maxEndLabelWidth.value)
  const { ticks } = xScale.value
  return {
    left: Math.max(tickWidth(ticks[0]) / 2, Math.max(0, ...yScale.value.ticks.map(tickWidth)) + em.value),
    right: width - Math.max(labelWidth, tickWidth(ticks.at(-1)) / 2) - 0.6 * em.value,
    top: y.label ? 2.2 * em.value + extraHeight(y.label) : 0.8 * em.value,
    bottom: height - (x.label ? 2.9 * em.value + extraHeight(x.label) : 1.7 * em.value),
  }
})
const toX = (value: number): number =>
  plot.value.left + xScale.value.share(value) * (plot.value.right - plot.value.left)
const toY = (value: number): number =>
  plot.value.bottom - yScale.value.share(value) * (plot.value.bottom - plot.value.top)

const lines = computed(() =>
  series.flatMap((line, i) => {
    const pixels = sampled.value[i]!.map((point): Point => [toX(point[0]), toY(point[1])]).filter((point) =>
      point.every(Number.isFinite),
    )
    if (pixels.length === 0) return []
    const path = pixels.map(([left, top], j) =>
      j > 0 && line.shape === 'step' ? `H${left}V${top}` : `${j > 0 ? 'L' : 'M'}${left} ${top}`,
    )
    return { ...line, pixels, path: path.join(''), end: pixels.at(-1)! }
  }),
)
const xTicks = computed(() =>
  thinTicks(
    xScale.value.ticks,
    ({ value }) => toX(value),
    (tick) => tickWidth(tick) + 0.4 * em.value,
  ),
)
const yTicks = computed(() =>
  thinTicks(
    yScale.value.ticks,
    ({ value }) => toY(value),
    () => em.value,
  ),
)

function createLabel(text: string, [left, top]: Point, anchor: Label['anchor'], measure = font.value.bold): Label {
  return { text, x: left, y: top, anchor, fontSize: em.value, maxWidth: size.value.width, measure }
}

const axisLabels = computed(() => {
  if (isSparkline) return []
  const { left, right, top, bottom } = plot.value
  const { regular } = font.value
  return [
    ...yTicks.value.map(({ value, text }) => createLabel(text, [left - 0.6 * em.value, toY(value)], 'end', regular)),
    ...xTicks.value.map(({ value, text }) =>
      createLabel(text, [toX(value), bottom + 0.95 * em.value], 'middle', regular),
    ),
    createLabel(y.label ?? '', [0, (top - 0.9 * em.value) / 2], 'start', regular),
    createLabel(x.label ?? '', [right, (bottom + 1.5 * em.value + size.value.height) / 2], 'end', regular),
  ].flatMap((label) => (label.text ? layOutLabel(label, bounds.value) : []))
})

/** Spreads the labels of lines that end side by side, so that they keep the order of their lines. */
function endLabelTop(line: (typeof lines.value)[number]): number {
  const { top, bottom } = plot.value
  const column = lines.value.filter(
    ({ label, labelAt, end }) => label && !labelAt && Math.abs(end[0] - line.end[0]) < em.value,
  )
  const gap = Math.min(1.2 * em.value, (bottom - top) / column.length)
  const tops = column.map(({ end }) => end[1])
  return spreadLabels(tops, gap, bottom - 0.5 * em.value)[column.indexOf(line)]!
}

const lineLabels = computed(() =>
  lines.value.flatMap((line) => {
    const { label, labelAt, end } = line
    if (!label) return []
    const text = labelAt
      ? createLabel(label, [toX(labelAt[0]), toY(labelAt[1])], 'middle')
      : {
          ...createLabel(label, [end[0] + 0.6 * em.value, endLabelTop(line)], 'start'),
          maxWidth: maxEndLabelWidth.value,
        }
    return { ...text, style: styleOf(line), isLarge: false }
  }),
)

const isPoint = (mark: Mark): boolean => mark.x !== undefined && mark.y !== undefined
const markStyle = (mark: Mark): ReturnType<typeof styleOf> => styleOf(mark, isPoint(mark) ? 'good' : 'idle')

/** How a label is anchored, and its distance from the mark in ems. */
const sides = {
  above: ['middle', 0, -1],
  'above-left': ['end', 0, -1],
  below: ['middle', 0, 1],
  left: ['end', -0.6, 0],
  right: ['start', 0.6, 0],
} as const

function spotOf({
  x: markX,
  y: markY,
  side,
}: Mark): readonly [at: Point, anchor: Label['anchor'], dx: number, dy: number] {
  const { left, right, top } = plot.value
  if (markY === undefined) return [[toX(markX!), top + 0.6 * em.value], ...sides[side ?? 'right']]
  if (markX !== undefined) return [[toX(markX), toY(markY)], ...sides[side ?? 'above']]
  const dy = side === 'below' ? 0.75 : -0.75
  return side === 'left' ? [[left, toY(markY)], 'start', 0.6, dy] : [[right, toY(markY)], 'end', -0.6, dy]
}

const markLabels = computed(() =>
  marks.flatMap((mark) => {
    const { label, isLarge = false } = mark
    if (!label) return []
    const [[left, top], anchor, dx, dy] = spotOf(mark)
    const fontSize = (isLarge ? 1.7 : 1) * em.value
    const start: Point = [left + dx * fontSize, top + dy * fontSize]
    const { width } = size.value
    const room = { start: width - start[0], middle: width - plot.value.left, end: start[0] - plot.value.left }[anchor]
    const text = createLabel(label, start, anchor, isLarge ? font.value.heading : font.value.bold)
    return { ...text, fontSize, maxWidth: Math.max(room, width / 2), style: markStyle(mark), isLarge }
  }),
)

const dataLabels = computed(() => {
  const radius = 0.38 * em.value
  const dots = marks.filter(isPoint).map((mark): Box => {
    const [[left, top]] = spotOf(mark)
    return { left: left - radius, right: left + radius, top: top - radius, bottom: top + radius }
  })
  const obstacles = [...axisLabels.value.map(({ box }) => box), ...dots]
  return placeLabels([...lineLabels.value, ...markLabels.value], bounds.value, obstacles)
})
</script>

<template>
  <div ref="frame" class="xy-chart" :style="{ height }" role="img" :aria-label="label">
    <svg :viewBox="`0 0 ${size.width} ${size.height}`" aria-hidden="true">
      <g v-if="!isSparkline" class="axes">
        <path
          v-for="{ value } of yTicks"
          :key="value"
          class="gridline"
          :d="`M${plot.left} ${toY(value)}H${plot.right}`"
        />
        <path v-for="{ value } of xTicks" :key="value" :d="`M${toX(value)} ${plot.bottom}v6`" />
        <path :d="`M${plot.left} ${plot.top}V${plot.bottom}H${plot.right}`" />
        <ChartLabel v-for="(each, i) of axisLabels" :key="i" :label="each" />
      </g>
      <slot :x="toX" :y="toY" :plot="plot" />
      <g v-for="(line, i) of lines" :key="i" v-bind="styleOf(line)" :class="{ 'is-faint': line.isFaint }">
        <path v-if="line.shape === 'area'" class="shade" :d="`${line.path}V${plot.bottom}H${line.pixels[0]![0]}z`" />
        <path v-if="line.shape !== 'dots'" class="curve" :class="{ 'is-dashed': line.isDashed }" :d="line.path" />
        <circle
          v-for="([cx, cy], j) of line.shape?.endsWith('dots') ? line.pixels : []"
          :key="j"
          :cx="cx"
          :cy="cy"
          :r="(line.isFaint ? 0.16 : 0.28) * em"
        />
      </g>
      <g v-for="(mark, i) of marks" :key="i" v-bind="markStyle(mark)">
        <path v-if="mark.y === undefined" class="rule" :d="`M${toX(mark.x!)} ${plot.top}V${plot.bottom}`" />
        <path v-else-if="mark.x === undefined" class="rule" :d="`M${plot.left} ${toY(mark.y)}H${plot.right}`" />
        <circle v-else :cx="toX(mark.x)" :cy="toY(mark.y)" :r="0.38 * em" />
      </g>
      <g v-for="(each, i) of dataLabels" :key="i" v-bind="each.style">
        <ChartLabel class="direct" :class="{ 'is-large': each.isLarge }" :label="each" />
      </g>
    </svg>
  </div>
</template>

<style scoped>
.xy-chart {
  position: relative;
  width: 100%;
  min-height: 0;
  flex: 1 1 auto;
  font-size: var(--chart-font, 16px);
}
svg {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  overflow: visible;
  fill: currentColor;
}
.axes {
  color: var(--soft);
}
path {
  fill: none;
  stroke: currentColor;
  stroke-linejoin: round;
  stroke-width: 1.5;
}
.gridline {
  stroke: var(--hairline);
  stroke-width: 1;
}
.curve {
  stroke-width: 0.2em;
}
.is-faint {
  opacity: 0.6;
}
.is-faint .curve {
  stroke-width: 0.1em;
}
.is-dashed,
.rule {
  stroke-dasharray: 0.45em 0.3em;
}
.rule {
  stroke-width: 0.1em;
}
.shade {
  fill: currentColor;
  fill-opacity: 0.14;
  stroke: none;
}
.is-large {
  font-family: var(--font-heading);
}
</style>
