<!--
  Lines and points on two axes, with labels next to the data. The chart fills its container's width without scaling its
  text, which is 24 px on a slide and 16 px on a page. The slot draws behind the data, and receives both scales.
-->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useSize } from '../page/use-size.ts'
import { createScale, spreadLabels, styleOf, type Axis, type Mark, type Point, type Series } from './chart.ts'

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
const em = ref(16)
watch(measured, () => (em.value = Number.parseFloat(getComputedStyle(frame.value!).fontSize) || em.value))
const widthOf = (characters: number): number => 0.58 * em.value * characters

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

const plot = computed(() => {
  if (isSparkline) return { left: 0, right: size.value.width, top: 0, bottom: size.value.height }
  const longestLabel = Math.max(labelLength, ...series.map(({ label = '', labelAt }) => (labelAt ? 0 : label.length)))
  const lastTick = xScale.value.ticks.at(-1)?.text ?? ''
  return {
    left: widthOf(Math.max(0, ...yScale.value.ticks.map(({ text }) => text.length)) + 1.5),
    right: size.value.width - widthOf(Math.max(longestLabel, lastTick.length / 2) + 1),
    top: em.value * (y.label ? 2.2 : 0.8),
    bottom: size.value.height - em.value * (x.label ? 2.9 : 1.7),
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
const endLabels = computed(() => {
  const labeled = lines.value.filter(({ label, labelAt }) => label && !labelAt)
  const tops = spreadLabels(
    labeled.map(({ end }) => end[1]),
    1.2 * em.value,
    plot.value.bottom - 0.5 * em.value,
  )
  return labeled.map((line, i) => ({ ...line, top: tops[i]! }))
})

const offsets = {
  above: { dy: '-0.65em', 'text-anchor': 'middle' },
  'above-left': { dy: '-0.65em', 'text-anchor': 'end' },
  below: { dy: '1.3em', 'text-anchor': 'middle' },
  left: { dx: '-0.6em', dy: '0.35em', 'text-anchor': 'end' },
  right: { dx: '0.6em', dy: '0.35em', 'text-anchor': 'start' },
}
function placeLabel(mark: Mark): object {
  const { left, right, top } = plot.value
  if (mark.y === undefined) return { x: toX(mark.x!), y: top + 0.6 * em.value, ...offsets[mark.side ?? 'right'] }
  if (mark.x !== undefined) return { x: toX(mark.x), y: toY(mark.y), ...offsets[mark.side ?? 'above'] }
  const alongRule = mark.side === 'left' ? { x: left, ...offsets.right } : { x: right, ...offsets.left }
  return { ...alongRule, y: toY(mark.y), dy: mark.side === 'below' ? '1.1em' : '-0.4em' }
}
</script>

<template>
  <div ref="frame" class="xy-chart" :style="{ height }" role="img" :aria-label="label">
    <svg :viewBox="`0 0 ${size.width} ${size.height}`" aria-hidden="true">
      <g v-if="!isSparkline" class="axes">
        <g v-for="{ value, text } of yScale.ticks" :key="value" :transform="`translate(${plot.left} ${toY(value)})`">
          <path class="gridline" :d="`M0 0H${plot.right - plot.left}`" />
          <text v-bind="offsets.left">{{ text }}</text>
        </g>
        <g v-for="{ value, text } of xScale.ticks" :key="value" :transform="`translate(${toX(value)} ${plot.bottom})`">
          <path d="M0 0v6" />
          <text v-bind="offsets.below">{{ text }}</text>
        </g>
        <path :d="`M${plot.left} ${plot.top}V${plot.bottom}H${plot.right}`" />
        <text y="1em">{{ y.label }}</text>
        <text :x="plot.right" :y="plot.bottom" dy="2.55em" text-anchor="end">{{ x.label }}</text>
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
        <text
          v-if="line.labelAt"
          class="direct"
          :x="toX(line.labelAt[0])"
          :y="toY(line.labelAt[1])"
          dy="0.35em"
          text-anchor="middle"
        >
          {{ line.label }}
        </text>
      </g>
      <g v-for="(line, i) of endLabels" :key="i" v-bind="styleOf(line)">
        <text class="direct" :x="line.end[0]" :y="line.top" v-bind="offsets.right">{{ line.label }}</text>
      </g>
      <g
        v-for="(mark, i) of marks"
        :key="i"
        v-bind="styleOf(mark, mark.x === undefined || mark.y === undefined ? 'idle' : 'good')"
      >
        <path v-if="mark.y === undefined" class="rule" :d="`M${toX(mark.x!)} ${plot.top}V${plot.bottom}`" />
        <path v-else-if="mark.x === undefined" class="rule" :d="`M${plot.left} ${toY(mark.y)}H${plot.right}`" />
        <circle v-else :cx="toX(mark.x)" :cy="toY(mark.y)" :r="0.38 * em" />
        <text class="direct" :class="{ 'is-large': mark.isLarge }" v-bind="placeLabel(mark)">{{ mark.label }}</text>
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
/* The outline keeps a label legible where it crosses a line. */
.direct {
  font-weight: 700;
  paint-order: stroke;
  stroke: var(--paper);
  stroke-linejoin: round;
  stroke-width: 5px;
}
.is-large {
  font-family: var(--font-heading);
  font-size: 1.7em;
}
</style>
