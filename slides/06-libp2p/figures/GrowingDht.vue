<!-- Hops against network size, next to one lookup in which each bar magnifies a part of the bar above. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure, SliderHandle } from '@peerlab/ui/components'
import { computed, ref } from 'vue'
import { idealLookups } from './ideal-lookups.ts'

const smallest = 16
const maxDoublings = 20
const barWidth = 190
/** Where the key lies in the ID space, from 0 to 1. */
const keyPosition = 0.6789
const curves = [2, 8, 20].map((k) => ({
  k,
  results: Array.from({ length: maxDoublings + 1 }, (_, i) => idealLookups(smallest * 2 ** i, k)),
}))
const ticks = [
  [0, '16'],
  [6, '1,000'],
  [16, '1 million'],
] as const
const doublings = ref(4)
const bucketSize = ref(8)
const size = computed(() => smallest * 2 ** doublings.value)
const result = computed(() => curves.find(({ k }) => k === bucketSize.value)!.results[doublings.value]!)
const x = (step: number): number => 44 + 12 * step
const y = (hops: number): number => 200 - 17 * hops

const bars = computed(() =>
  result.value.typical.map((count, hop, all) => {
    const next = all[hop + 1] ?? count
    const offset = next * Math.floor(((keyPosition * size.value) % count) / next)
    return { count, left: (barWidth * offset) / count, span: (barWidth * next) / count }
  }),
)
const pitch = computed(() => Math.min(56, 216 / (bars.value.length - 1)))

function startOver(): void {
  doublings.value = 4
  bucketSize.value = 8
}
</script>

<template>
  <LiveFigure
    goal="Search a million peers in under four hops"
    :is-done="size > 1e6 && result.mean < 4"
    @reset="startOver"
  >
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} ${isNarrow ? 544 : 274}`"
        role="group"
        aria-label="Hops grow with the logarithm of the network’s size."
      >
        <text class="bold-text" x="14" y="18">Average hops</text>
        <g v-for="hops of [0, 4, 8]" :key="hops">
          <path :d="`M${x(0)} ${y(hops)}H${x(maxDoublings)}`" stroke="var(--hairline)" />
          <text class="soft-text" x="20" :y="y(hops) + 5">{{ hops }}</text>
        </g>
        <g v-for="{ k, results } of curves" :key="k">
          <polyline
            :class="k === bucketSize ? 'way' : 'link'"
            :points="results.map(({ mean }, i) => `${x(i)},${y(mean)}`).join(' ')"
          />
          <text
            :class="k === bucketSize ? 'bold-text fill-good' : 'soft-text'"
            :x="x(maxDoublings) + 10"
            :y="y(results.at(-1)!.mean) + 5"
          >
            k = {{ k }}
          </text>
        </g>
        <g text-anchor="middle">
          <path :d="`M${x(doublings)} ${y(result.mean)}V204`" stroke="var(--tone-good)" stroke-width="2" />
          <text v-for="[step, text] of ticks" :key="step" class="soft-text halo-text" :x="x(step)" y="220">
            {{ text }}
          </text>
          <circle class="fill-good" :cx="x(doublings)" :cy="y(result.mean)" r="6" />
          <text
            class="bold-text halo-text fill-good"
            :x="x(Math.min(doublings, maxDoublings - 1))"
            :y="y(result.mean) - 13"
          >
            {{ result.mean.toFixed(1) }}
          </text>
          <SliderHandle
            v-model="doublings"
            :x="x(doublings)"
            :y="248"
            text="peers"
            :aria-valuetext="size.toLocaleString('en')"
            tone="good"
            :max="maxDoublings"
            :value-at="(point) => (point.x - x(0)) / (x(1) - x(0))"
          />
        </g>
        <g :transform="isNarrow ? 'translate(60 274)' : 'translate(440 0)'">
          <text class="bold-text" x="-52" y="18">One lookup, magnified</text>
          <text class="soft-text" x="284" y="18" text-anchor="end">peers left</text>
          <g v-for="({ count, left, span }, hop) of bars" :key="hop" :transform="`translate(0 ${34 + pitch * hop})`">
            <text class="soft-text" x="-52" y="11">{{ hop ? `hop ${hop}` : 'start' }}</text>
            <text class="bold-text fill-good" x="284" y="11" text-anchor="end">{{ count.toLocaleString('en') }}</text>
            <template v-if="count > 1">
              <path
                :d="`M0 6h${barWidth}`"
                stroke="var(--idle)"
                stroke-width="12"
                :stroke-dasharray="`${Math.max(1, barWidth / count - 1)} 1`"
                opacity="0.6"
              />
              <path class="fill-good" :d="`M${left} 12h${span}L${barWidth} ${pitch}H0z`" opacity="0.15" />
            </template>
            <rect class="fill-good" :x="left" :width="Math.max(2, span)" height="12" />
          </g>
        </g>
      </svg>
    </template>
    <template #controls>
      <FigureChoice
        v-model="bucketSize"
        label="Bucket size, k"
        :options="curves.map(({ k }) => [k, `${k}`] as const)"
      />
    </template>
    <template #status>
      <span
        >Finding one peer among {{ size.toLocaleString('en') }} takes {{ result.mean.toFixed(1) }} hops on
        average.</span
      >
    </template>
  </LiveFigure>
</template>
