<!-- Adds up one peer's score from left to right, against the thresholds. The slot draws on the same scales. -->
<script setup lang="ts">
import type { ScoreTerms } from '@peerlab/engine/protocols'
import type { ScoreOverview } from '@peerlab/engine/scenarios'
import { computed } from 'vue'
import { formatPoints, scoreSteps } from './score-steps.ts'

const { terms, thresholds, name, afterPrune, width, height, range, idle } = defineProps<{
  terms: ScoreTerms
  thresholds: ScoreOverview['thresholds']
  name: string
  afterPrune: number | null
  width: number
  height: number
  /** The scores that the scale includes, even if no bar reaches them. */
  range: readonly number[]
  /** Idle topics, whose deficits keep a column, along with one for the prune. */
  idle: readonly string[]
}>()

const headerHeight = 58
const steps = computed(() => scoreSteps(terms, idle))
const bars = computed(() => [
  ...steps.value.map((step, column) => ({ ...step, column })),
  ...(afterPrune === null
    ? []
    : [{ label: ['after', 'prune'], from: terms.total, to: afterPrune, column: steps.value.length + 1 }]),
])
const pitch = computed(() => width / (steps.value.length + (idle.length > 0 || afterPrune !== null ? 2 : 1)))
const half = computed(() => Math.min(32, pitch.value / 2 - 2))
const levels = computed(() => [0, ...range, ...bars.value.map(({ to }) => to)])
const x = (column: number): number => Math.round((column + 0.5) * pitch.value)

function y(score: number): number {
  const top = Math.max(...levels.value)
  const bottom = Math.min(...levels.value)
  return Math.round(headerHeight + ((top - score) / (top - bottom)) * (height - headerHeight - 30))
}

const zones = computed(() =>
  [
    { score: 0, label: 'Pruned' },
    { score: thresholds.gossip, label: 'No gossip' },
    { score: thresholds.graylist, label: 'Graylisted' },
  ].filter(({ score }, i, all) => y(score) < height - 22 && (i === 0 || y(score) - y(all[i - 1]!.score) > 20)),
)
const totals = computed(() => [
  { score: terms.total, column: steps.value.length, shift: 0 },
  ...(afterPrune === null ? [] : [{ score: afterPrune, column: steps.value.length + 1, shift: 14 }]),
])
</script>

<template>
  <g text-anchor="middle" :style="{ '--figure-font': pitch < 58 ? '13.5px' : '16px' }">
    <g v-for="{ score, label } of zones" :key="label" :transform="`translate(0 ${y(score)})`">
      <rect class="area" opacity="0.6" :width :height="height - y(score)" />
      <path
        :d="`M0 0H${width}`"
        stroke="var(--ink)"
        :stroke-width="score ? 1 : 2"
        :stroke-dasharray="score ? '5 4' : 'none'"
      />
      <text x="6" y="19" text-anchor="start">
        <tspan font-weight="700">{{ label }}</tspan> below {{ String(score).replace('-', '−') }}
      </text>
    </g>
    <g v-for="{ label, from, to, column } of bars" :key="column" :transform="`translate(${x(column)} 0)`">
      <text
        v-for="(line, i) of label"
        :key="i"
        :class="to === from ? 'soft-text' : ['bold-text', to > from ? 'fill-good' : 'fill-bad']"
        :y="15 + 18 * i"
      >
        {{ line }}
      </text>
      <path class="link" :d="column < steps.length ? `M0 ${y(to)}h${pitch}` : `M0 ${y(from)}h${-pitch}`" />
      <template v-if="to !== from">
        <rect
          :class="to > from ? 'fill-good' : 'fill-bad'"
          :x="-half"
          :y="Math.min(y(from), y(to))"
          :width="2 * half"
          :height="Math.max(2, Math.abs(y(to) - y(from)))"
          rx="3"
        />
        <text v-if="Math.abs(y(to) - y(from)) >= 20" class="inverse-text" :y="(y(from) + y(to)) / 2 + 5">
          {{ (to > from ? '+' : '') + formatPoints(to - from) }}
        </text>
        <text v-else class="bold-text" :class="to > from ? 'fill-good' : 'fill-bad'" :y="Math.min(y(from), y(to)) - 5">
          {{ (to > from ? '+' : '') + formatPoints(to - from) }}
        </text>
      </template>
    </g>
    <text
      v-for="(line, i) of [`${name}’s`, 'score']"
      :key="i"
      class="bold-text fill-special"
      :x="x(steps.length)"
      :y="15 + 18 * i"
      >{{ line }}</text
    >
    <g
      v-for="{ score, column, shift } of totals"
      :key="column"
      :transform="`translate(${x(column)} ${y(score) + shift})`"
    >
      <rect class="fill-special" :x="-half - 1" y="-13" :width="2 * half + 2" height="26" rx="13" />
      <text class="inverse-text" y="5">{{ formatPoints(score) }}</text>
    </g>
    <slot :x :y />
  </g>
</template>
