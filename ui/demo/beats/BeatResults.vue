<!-- The result of each labeled beat so far, as large numbers over bars on a shared scale. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { isolate } from '../../../shared/text-direction.ts'
import type { ResultColumn } from '../../../recording/beats.ts'
import { colorOf } from '../../figures/tone-color.ts'
import { useFit } from '../../page/use-fit.ts'
import { useFont } from '../../page/use-font.ts'
import type { BeatValues } from '../../player/beat-runs.ts'
import type { Player } from '../../player/use-player.ts'
import { formatQuantity, readValue, type Reading } from './beat-text.ts'
import { strings } from './strings.ts'
import type { Beats } from './use-beats.ts'

const { beats, player, results, values } = defineProps<{
  beats: Beats
  player: Player
  results: readonly ResultColumn[]
  values: BeatValues | undefined
  /** True to put the beats side by side instead of in rows. */
  isHorizontal: boolean
}>()

/** The slot draws each beat's picture. */
const slots = defineSlots<{ default?(props: { index: number; isCurrent: boolean }): unknown }>()

const columns = computed(() => {
  const { outcomes } = beats
  const runs = outcomes.value.slice(0, [...outcomes.value, undefined].indexOf(undefined)).map((run) => run!)
  return results.map((column) => {
    const readings = runs.flatMap((run, i) =>
      run.label === undefined ? [] : readValue(column, runs.slice(0, i + 1), values),
    )
    const max = column.max ?? (column.limit ? 2 * column.limit : undefined) ?? (readings[0]?.isShare ? 1 : undefined)
    return {
      column,
      readings,
      label:
        column.label ?? player.scenario.value.measures.find(({ name }) => name === column.value)?.label ?? column.value,
      color: colorOf(column.tone),
      hasTrack: max !== undefined,
      max: max ?? Math.max(0, ...readings.map(({ number }) => number || 0)),
    }
  })
})

const rows = computed(() => {
  const runs = beats.position.value === 0 ? [] : beats.runs.value
  const current = beats.index.value + Number(beats.isWhatIf.value)
  const labels = beats.list.map((beat, i) => ({
    label: i < beats.first.value ? undefined : beat.label && (beats.creditOf(beat)?.label ?? beat.label),
    color: beat.tone && colorOf(beat.tone),
  }))
  if (beats.isWhatIf.value) labels.splice(current, 0, { label: strings.whatIf, color: undefined })
  return labels.flatMap(({ label, color }, index) => {
    // One more panel would squeeze every picture, so a what-if stands next to only the beat that it changes.
    const makesRoom = 'default' in slots && beats.isWhatIf.value && index !== current && index !== current - 1
    if (label === undefined || makesRoom) return []
    const isPlaying = index === current && !beats.hasEnded.value
    const readings = results.map((column) => {
      const reading = index < runs.length ? readValue(column, runs.slice(0, index + 1), values) : undefined
      return isPlaying && reading?.isMissing ? undefined : reading
    })
    return { label, color, index, readings, isCurrent: index === current, isAhead: index > current }
  })
})

const hasRowTones = computed(() => beats.list.some(({ tone }) => tone !== undefined))

/** A what-if run can exceed every beat, so it extends the scale. */
const scales = computed(() =>
  columns.value.map(({ max }, i) => Math.max(max, ...rows.value.map(({ readings }) => readings[i]?.number || 0))),
)

const frame = ref<HTMLElement>()
useFit(frame)
const font = useFont(frame)
/** The width of the longest amount, including those of later beats, so that the numbers keep their size. */
const amountEms = computed(() => {
  const readings = [...columns.value, ...rows.value].flatMap((each) => each.readings)
  // Tabular digits are all as wide as a zero.
  return Math.max(1, ...readings.map((reading) => font.value.heading(reading?.text.replace(/\d/g, '0') ?? '')))
})

/** A value that's missing can't meet a limit. */
const meets = (reading: Reading, limit: number): boolean => reading.number <= limit

function colorFor({ limit }: ResultColumn, reading: Reading | undefined, usual: string): string {
  if (reading === undefined) return 'var(--soft)'
  return limit === undefined ? usual : colorOf(meets(reading, limit) ? 'good' : 'bad')
}
</script>

<template>
  <div
    ref="frame"
    class="beat-results"
    :class="{
      'is-horizontal': isHorizontal,
      'is-dense': rows.length + Number(beats.showsControls.value) > 3,
      'is-crowded': beats.showsControls.value && rows.length > 4,
    }"
    :style="{ '--columns': results.length, '--amount-ems': amountEms }"
  >
    <div v-if="!isHorizontal" class="cells headings" aria-hidden="true">
      <b v-for="{ label, color } of columns" :key="label" :style="hasRowTones ? {} : { color }">{{ isolate(label) }}</b>
    </div>
    <div
      v-for="row of rows"
      :key="row.index"
      class="result"
      :class="{ 'is-current': row.isCurrent, 'is-ahead': row.isAhead }"
    >
      <b>{{ isolate(row.label ?? '') }}</b>
      <slot :index="row.index" :is-current="row.isCurrent" />
      <div class="cells">
        <div
          v-for="({ column, label, color, hasTrack }, i) of columns"
          :key="i"
          :style="{ color: colorFor(column, row.readings[i], row.color ?? color) }"
        >
          <span class="amount">{{ row.readings[i]?.text ?? '?' }}</span>
          <b v-if="column.limit !== undefined && row.readings[i]">
            {{ meets(row.readings[i], column.limit) ? '✓' : '✗' }} limit
            {{ formatQuantity(column.limit, column.unit ?? '') }}
          </b>
          <span :class="isHorizontal ? 'metric' : 'unseen'">{{ isolate(label) }}</span>
          <div class="track" :class="{ 'is-visible': hasTrack && row.readings[i] }">
            <span
              v-if="column.limit !== undefined"
              class="limit"
              :style="{ left: `${(100 * column.limit) / (scales[i] || 1)}%` }"
            />
            <i
              v-if="hasTrack || rows.length > 1"
              :style="{ width: `${(100 * Math.max(0, row.readings[i]?.number || 0)) / (scales[i] || 1)}%` }"
            />
          </div>
        </div>
      </div>
    </div>
  </div>
</template>

<style scoped>
.beat-results {
  --amount: 58px;
  /* The numbers shrink faster than the labels, which are small to begin with. */
  --fitted-amount: calc(var(--amount) * var(--fit, 1) * var(--fit, 1));
  display: flex;
  width: calc(190px + 110px * var(--columns));
  min-height: 0;
  flex-direction: column;
  justify-content: center;
  font-size: calc(24px * var(--fit, 1));
  line-height: calc(28 / 24);
  overflow-wrap: break-word;
}
.is-dense {
  --amount: 40px;
}
.is-crowded {
  --amount: 24px;
}
.cells {
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  gap: 18px;
}
.cells > div {
  container-type: inline-size;
}
.headings {
  align-items: end;
  padding: 0 14px 8px;
}
.result {
  display: flex;
  min-width: 0;
  flex: 0 1 164px;
  flex-direction: column;
  justify-content: center;
  padding: 0 14px;
  border-top: 1px solid var(--hairline);
}
.is-current {
  background: color-mix(in srgb, var(--ink) 3%, var(--paper));
}
.is-ahead {
  color: var(--soft);
}
.amount {
  font-family: var(--font-heading);
  font-size: clamp(1em, 100cqi / var(--amount-ems), var(--fitted-amount));
  font-variant-numeric: tabular-nums;
  font-weight: 700;
  line-height: 1.1;
}
.limit {
  position: absolute;
  border-left: 3px solid var(--ink);
  inset-block: 0 -6px;
}
.track {
  position: relative;
  display: flex;
  height: calc(var(--fitted-amount) / 4);
}
.track.is-visible {
  background: var(--hairline);
}
.track i {
  background: currentColor;
}
.is-horizontal {
  --amount: 50px;
  width: auto;
  flex-direction: row;
  gap: 12px;
}
.is-horizontal .result {
  min-height: 0;
  flex: 1 1 0;
  justify-content: start;
  padding-block: 8px;
}
.is-horizontal .cells {
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 4.5em), 1fr));
  row-gap: 4px;
}
.is-horizontal .amount {
  margin-right: 10px;
}
.is-horizontal.is-dense {
  --amount: 40px;
}
.cells > :only-child .metric {
  display: inline-block;
}
.metric {
  display: block;
}
</style>
