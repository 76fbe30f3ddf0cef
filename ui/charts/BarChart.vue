<!-- Horizontal bars on one axis, each labeled with its value. It's HTML, so its labels wrap on a phone. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { useFit } from '../page/use-fit.ts'
import { useFont } from '../page/use-font.ts'
import { useSize } from '../page/use-size.ts'
import { createScale, styleOf, type Axis, type Bar } from './chart.ts'
import { thinTicks } from './labels.ts'

const { rows, x = {} } = defineProps<{
  /** Describes the chart's finding for screen readers. */
  label: string
  rows: readonly Bar[]
  x?: Axis
  /** The heading above the rows' labels. */
  heading?: string
}>()

const partsOf = (row: Bar): NonNullable<Bar['parts']> => row.parts ?? [{ value: row.value ?? 0 }]
const totalOf = (row: Bar): number => partsOf(row).reduce((sum, { value }) => sum + value, 0)
const scale = computed(() => createScale(x, rows.map(totalOf), 3))
const shareOf = (value: number): number => Math.min(1, Math.max(0, scale.value.share(value) || 0))

const frame = ref<HTMLElement>()
const axis = ref<HTMLElement>()
useFit(frame)
const font = useFont(axis)
const axisSize = useSize(axis)
/** A prerendered chart can't be measured. */
const axisEms = computed(() => axisSize.value.width / font.value.em || Infinity)

const ticks = computed(() =>
  thinTicks(
    scale.value.ticks,
    ({ value }) => shareOf(value) * axisEms.value,
    ({ text }) => font.value.regular(text) + 0.4,
  ),
)
const bars = computed(() =>
  rows.map((row) => {
    const total = totalOf(row)
    const parts = partsOf(row).map((part) => {
      const share = part.value / total || 0
      return {
        ...part,
        share,
        isTight: font.value.bold(part.label ?? '') + 0.3 > share * shareOf(total) * axisEms.value,
      }
    })
    return { ...row, total, parts, text: row.text ?? scale.value.format(total) }
  }),
)
/** The room for the text after the bars. A short bar's text mostly fits inside the axis, and a long note wraps. */
const margin = computed(() => {
  const { regular, heading: bold } = font.value
  const valueEms = bars.value.map(
    ({ text, isLarge, total }) => 1 + (isLarge ? 2 : 1.25) * bold(text) - 8 * (1 - shareOf(total)),
  )
  const least = Math.max(2, regular(scale.value.ticks.at(-1)?.text ?? '') / 2, ...valueEms)
  const withNotes = Math.max(0, ...bars.value.map(({ note = '' }, i) => valueEms[i]! + regular(note)))
  return `clamp(min(${least}em, 75%), ${withNotes}em, 45%)`
})
</script>

<template>
  <div
    ref="frame"
    class="bar-chart"
    role="group"
    :aria-label="label"
    :style="{
      '--margin': margin,
      gridTemplateRows: `${heading ? 'auto' : ''} repeat(${rows.length}, minmax(min-content, var(--max-row-height, 3.6em)))`,
    }"
  >
    <div v-if="heading" class="heading">{{ heading }}</div>
    <div v-for="(bar, i) of bars" :key="i" class="bar-row" v-bind="styleOf(bar)">
      <span class="name">{{ bar.label }}</span>
      <div class="lane">
        <div class="bar" :class="{ 'is-outlined': bar.isOutlined }" :style="{ '--share': shareOf(bar.total) }">
          <div v-for="(part, j) of bar.parts" :key="j" v-bind="styleOf(part, bar.tone)" :style="{ flex: part.share }">
            <span v-if="part.label && !part.isTight">{{ part.label }}</span>
          </div>
        </div>
        <div class="texts">
          <b :class="{ 'is-large': bar.isLarge }">{{ bar.text }}</b>
          <template v-for="(part, j) of bar.parts" :key="j">
            <span v-if="part.label && part.isTight" v-bind="styleOf(part, bar.tone)">{{ part.label }}</span>
          </template>
          <span v-if="bar.note" class="note"><slot name="note" :row="i">{{ bar.note }}</slot></span>
        </div>
      </div>
    </div>
    <div ref="axis" class="ticks" aria-hidden="true">
      <span v-for="{ value, text } of ticks" :key="value" :style="{ left: `${100 * shareOf(value)}%` }">{{
        text
      }}</span>
    </div>
    <div v-if="x.label" class="axis-label">{{ x.label }}</div>
  </div>
</template>

<style scoped>
.bar-chart {
  display: grid;
  width: 100%;
  min-height: 0;
  flex: 1 1 auto;
  align-content: center;
  /* The last line's descenders would count as overflow. */
  padding-bottom: 0.1em;
  grid-template-columns: fit-content(36%) minmax(0, 1fr);
  color: var(--soft);
  font-size: calc(var(--chart-font, 16px) * var(--fit, 1));
  line-height: 1.15;
}
.heading {
  grid-column: 1 / -1;
}
.bar-row {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
}
.name {
  align-self: center;
  padding-right: 0.6em;
  color: var(--ink);
  font-weight: 600;
  overflow-wrap: anywhere;
  text-align: right;
}
.lane {
  display: flex;
  min-width: 0;
  align-items: center;
  gap: 0.4em;
  border-left: 1.5px solid var(--soft);
}
.texts {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  column-gap: 0.4em;
}
.bar {
  display: flex;
  width: calc(var(--share) * (100% - var(--margin)));
  height: 64%;
  flex: none;
  gap: 2px;
}
.bar > div {
  display: flex;
  min-width: 0;
  align-items: center;
  justify-content: center;
  background: currentColor;
}
.bar span {
  color: var(--paper);
  font-weight: 700;
  white-space: nowrap;
}
.is-outlined > div {
  background: color-mix(in srgb, currentColor 15%, transparent);
  outline: 2px solid;
  outline-offset: -2px;
}
b {
  font-family: var(--font-heading);
  font-size: 1.25em;
}
.is-large {
  font-size: 2em;
}
.note {
  color: var(--soft);
}
.ticks {
  position: relative;
  height: 1.6em;
  grid-column: 2;
  margin-right: var(--margin);
  border-top: 1.5px solid;
}
.ticks span {
  position: absolute;
  padding-top: 0.35em;
  translate: -50%;
  white-space: nowrap;
}
.ticks span::before {
  position: absolute;
  top: 0;
  left: 50%;
  height: 6px;
  border-left: 1.5px solid;
  content: '';
}
.axis-label {
  grid-column: 2;
}
</style>
