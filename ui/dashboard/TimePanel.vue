<!-- One graph of the dashboard. Its lines are labeled with their values at the crosshair, or else with their extremes. -->
<script setup lang="ts">
import type { TelemetryPanel } from '@peerlab/engine/measures'
import { computed, ref } from 'vue'
import { formatValue, unitLabel } from '../../recording/telemetry/format.ts'
import { meanOf, selectSeries } from '../../recording/telemetry/series.ts'
import { spreadLabels, type Mark, type Point, type Series } from '../charts/chart.ts'
import XYChart from '../charts/XYChart.vue'
import { colorOf } from '../figures/tone-color.ts'
import { useSize } from '../page/use-size.ts'
import { cursorStep, visibleSamples, type BoardView, type Timeline } from './board-view.ts'
import { maxPlainLines } from './line-colors.ts'
import { endsInLongestGap, envelopeOf, extremeOf, segmentsOf, stopsAt, valueScale } from './plot.ts'
import { strings } from './strings.ts'
import TimeTrack from './TimeTrack.vue'

const { panel, baseline, view, timeline, labeledNames, colors, labelHeight } = defineProps<{
  panel: TelemetryPanel
  /** The same panel in another run, which is shaded behind this one. */
  baseline: TelemetryPanel | undefined
  view: BoardView
  timeline: Timeline
  labeledNames: readonly string[]
  /** The CSS color that each name has on this board. */
  colors: ReadonlyMap<string, string>
  /** In pixels. */
  labelHeight: number
}>()
const emit = defineEmits<{ change: [change: BoardView] }>()

// These keep the lines from being recomputed whenever the crosshair moves.
const node = computed(() => view.node)
const highlighted = computed(() => view.highlighted)

const selection = computed(() => selectSeries(panel, node.value))
const inRange = <T>(values: readonly T[], until?: number): T[] => visibleSamples(timeline, values, until)

const gray = colorOf('idle')
const lines = computed(() =>
  selection.value.series.map(({ name, values }) => {
    const isHighlighted = name === highlighted.value
    const isLabeled = isHighlighted || labeledNames.includes(name)
    const color = isHighlighted ? colorOf('special') : (colors.get(name) ?? gray)
    const visible = inRange(values)
    const segments = segmentsOf(visible, timeline.range[0], timeline.stepMs)
    return { name, values: visible, segments, isLabeled, color: isLabeled ? color : gray }
  }),
)
type Line = (typeof lines.value)[number]
const labeled = computed(() => lines.value.filter(({ isLabeled }) => isLabeled))
const others = computed(() => lines.value.filter(({ isLabeled }) => !isLabeled))
const listsOthers = ref(false)

const shade = computed(() =>
  envelopeOf((baseline ? selectSeries(baseline, node.value).series : []).map(({ values }) => inRange(values))),
)
const scale = computed(() =>
  valueScale(
    [...selection.value.series.flatMap(({ values }) => inRange(values, Infinity)), ...shade.value],
    panel.threshold?.value,
  ),
)
const curveOf = (points: readonly Point[]): Series => ({ points, shape: points.length > 1 ? 'line' : 'dots' })
const chart = computed(() => ({
  x: { domain: timeline.range },
  y: { domain: scale.value.domain },
  series: [
    ...segmentsOf(shade.value, timeline.range[0], timeline.stepMs).map((points): Series => ({
      points,
      shape: 'area',
      tone: 'idle',
      isFaint: true,
    })),
    // A faint line also bridges the gaps in a labeled one.
    ...lines.value.map(({ color, segments }) => ({ ...curveOf(segments.flat()), color, isFaint: true })),
    ...labeled.value.flatMap(({ color, segments }) => segments.map((points) => ({ ...curveOf(points), color }))),
  ],
  marks: [...limitMarks(), ...labeled.value.flatMap(stopMarks)],
}))

function limitMarks(): Mark[] {
  const { value = Infinity, label = '' } = panel.threshold ?? {}
  return value <= scale.value.domain[1] ? [{ y: value, label, side: 'left' }] : []
}

function stopMarks({ values, segments, color }: Line): Mark[] {
  // In a crowded graph, a labeled line is already a suspect, so a shorter silence is worth marking.
  const isSilentSuspect = lines.value.length > maxPlainLines && endsInLongestGap(values)
  if (!isSilentSuspect && stopsAt(values) === undefined) return []
  const [x, y] = segments.at(-1)!.at(-1)!
  // The legend starts where the graph ends, so a late label has no room on its right.
  const [start, end] = timeline.range
  const isLate = x > (start + end) / 2
  return [{ x, y, color, label: strings.stops, side: isLate ? 'above-left' : 'right' }]
}

const cursor = computed(() => cursorStep(timeline, view))
const extreme = computed(() => panel.legend ?? 'max')
function valueOf({ values }: Line): number | undefined {
  if (cursor.value === undefined) return extremeOf(values, extreme.value)
  return values[(cursor.value[0] - timeline.range[0]) / timeline.stepMs] ?? undefined
}

function readout(group: readonly Line[]): string {
  const values = group.map(valueOf)
  const format = (end: 'min' | 'max'): string => formatValue(extremeOf(values, end), panel.unit)
  if (values.every((value) => value === undefined)) return strings.noData
  if (cursor.value === undefined) return `${strings[extreme.value]} ${format(extreme.value)}`
  return [...new Set([format('min'), format('max')])].join('–')
}

const gutter = ref<HTMLElement>()
const gutterSize = useSize(gutter)
const labels = computed(() => {
  const groups = [...labeled.value.map((line) => [line]), others.value].filter((group) => group.length > 0)
  const room = gutterSize.value.height - labelHeight
  const ends = groups.map((group) => meanOf(group.map(({ segments }) => segments.at(-1)?.at(-1)?.[1] ?? null)))
  const tops = spreadLabels(
    ends.map((end) => room * (end === null ? 1 : 1 - scale.value.share(end))),
    labelHeight,
    room,
  )
  return groups.map((group, i) => {
    const { name, color } = group[0]!
    const isGroup = group.length > 1
    return {
      group,
      isGroup,
      name: isGroup ? strings.others(group.length, groups.length === 1) : name,
      style: { top: `${tops[i]}px`, color },
    }
  })
})

const highlight = (name: string): void => emit('change', { highlighted: name === view.highlighted ? undefined : name })
const isEnlarged = computed(() => view.enlargedPanel === panel.id)
const scope = computed(() =>
  selection.value.isForNode ? node.value : (node.value ?? panel.isCustom) && strings.wholeNetwork,
)
</script>

<template>
  <section class="time-row time-panel" :class="{ 'is-enlarged': isEnlarged }" :aria-label="panel.title">
    <header>
      <button
        type="button"
        class="panel-title"
        :title="strings.enlarge"
        :aria-expanded="isEnlarged"
        @click="emit('change', { enlargedPanel: isEnlarged ? undefined : panel.id })"
      >
        {{ panel.title }}
      </button>
      <b class="board-note">{{ [unitLabel(panel.unit), scope].filter(Boolean).join(', ') }}</b>
      <span class="board-note panel-description">{{ panel.description }}</span>
      <slot />
    </header>
    <TimeTrack
      v-bind="{ timeline, view }"
      :aria-label="strings.crosshair(panel.title)"
      :aria-valuetext="labels.map(({ name, group }) => `${name} ${readout(group)}`).join(', ')"
      @change="emit('change', $event)"
    >
      <XYChart v-slot="{ x, y, plot }" v-bind="chart" :label="panel.description" height="auto" is-sparkline>
        <g v-for="value of scale.domain" :key="value" class="y-tick" :transform="`translate(0 ${y(value)})`">
          <line :x2="plot.right" />
          <text dx="-0.5em" dy="0.35em">{{ value === 0 ? 0 : formatValue(value, panel.unit) }}</text>
        </g>
        <template v-for="line of labeled" :key="line.name">
          <circle
            v-if="cursor && valueOf(line) !== undefined"
            :cx="x(cursor[1])"
            :cy="y(valueOf(line)!)"
            r="5"
            :fill="line.color"
          />
        </template>
      </XYChart>
    </TimeTrack>
    <div ref="gutter" class="line-labels" :style="{ minHeight: `${labels.length * labelHeight}px` }">
      <button
        v-for="{ name, group, isGroup, style } of labels"
        :key="name"
        type="button"
        :style="style"
        :title="name"
        :aria-pressed="isGroup ? listsOthers : name === highlighted"
        @click="isGroup ? (listsOthers = !listsOthers) : highlight(name)"
      >
        <b>{{ name }}</b> <span>{{ readout(group) }}</span>
      </button>
      <span v-if="labels.length === 0" class="board-note">{{ strings.noData }}</span>
    </div>
    <div v-if="listsOthers && others.length > 1" class="other-lines">
      <button v-for="line of others" :key="line.name" type="button" @click="highlight(line.name)">
        <b>{{ line.name }}</b> <span>{{ readout([line]) }}</span>
      </button>
    </div>
  </section>
</template>
