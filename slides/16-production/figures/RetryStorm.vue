<!-- The reader adds load spikes to a node's traffic, and sees whether it recovers. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure, TapTarget } from '@peerlab/ui/components'
import { computed, reactive } from 'vue'
import { capacity, periodCount, periodMs, serve } from './overload.ts'

const normalRate = 7
const spikeRate = 16
const left = 32

const spikes = reactive(new Set([1]))
const firstPolicy = { retries: 2, queueLimit: 10_000 }
const policy = reactive({ ...firstPolicy })
const periods = computed(() => {
  const rates = Array.from({ length: periodCount }, (_, period) => (spikes.has(period) ? spikeRate : normalRate))
  return serve(rates, policy).map((period, i) => ({ ...period, rate: rates[i]!, start: (i * periodMs) / 1000 }))
})
const isHealthy = computed(() => periods.value.every(({ answered }) => answered > 6))
const unit = computed(() => 170 / Math.max(30, ...periods.value.map(({ rate, retries }) => rate + retries)))
const pitchFor = (width: number): number => (width - left - 4) / periodCount
const bar = (width: number, bottom: number, height: number) => ({
  x: 3,
  y: bottom - height,
  width: pitchFor(width) - 6,
  height,
})

const status = computed(() => {
  if (spikes.size === 0) return 'With no spike, every setting looks fine. That’s how this bug gets to production.'
  if (policy.queueLimit < capacity) return 'The short queue drops the excess, so the rest beats the timeout.'
  if (isHealthy.value) return 'Still answering, but the queue is growing. Try an earlier spike.'
  if (policy.retries > 0) return 'A retry storm: requests time out in the queue, and their retries keep it full.'
  return 'Busy, but useless. Until the queue drains, the node answers requests that have timed out.'
})

function startOver(): void {
  spikes.clear()
  spikes.add(1)
  Object.assign(policy, firstPolicy)
}
</script>

<template>
  <LiveFigure
    goal="Tap a column to add or remove a spike. Keep answering through two"
    :status
    :is-done="spikes.size >= 2 && isHealthy"
    @reset="startOver"
  >
    <template #default="{ width }">
      <svg class="figure" :viewBox="`0 0 ${width} 356`" role="group" aria-label="Requests and answers over time">
        <text class="bold-text" :x="left" y="18">
          <tspan class="fill-good">Requests</tspan> and <tspan class="fill-bad">retries</tspan> per second
        </text>
        <text class="bold-text fill-second" :x="left" y="236">Answers in time, per second</text>
        <TapTarget
          v-for="({ rate, retries, answered, start }, i) of periods"
          :key="i"
          :transform="`translate(${left + i * pitchFor(width)} 0)`"
          :label="`${spikes.has(i) ? 'Remove the' : 'Add a'} spike at ${start} s`"
          :state="`${rate} requests, ${Math.round(retries)} retries, and ${Math.round(answered)} answers per second`"
          text-anchor="middle"
          @press="spikes.delete(i) || spikes.add(i)"
        >
          <rect y="30" :width="pitchFor(width)" height="300" fill="transparent" />
          <rect class="area" v-bind="bar(width, 204, 174)" />
          <rect class="fill-good" v-bind="bar(width, 204, rate * unit)" />
          <rect class="fill-bad" v-bind="bar(width, 203 - rate * unit, retries * unit)" />
          <text class="inverse-text" :x="pitchFor(width) / 2" y="197">{{ rate }}</text>
          <text v-if="retries > 6" class="inverse-text" :x="pitchFor(width) / 2" :y="221 - (rate + retries) * unit">
            +{{ Math.round(retries) }}
          </text>
          <rect class="fill-second" v-bind="bar(width, 326, 6 * answered)" />
          <text class="bold-text" :x="pitchFor(width) / 2" :y="320 - 6 * answered">{{ Math.round(answered) }}</text>
          <text class="soft-text" y="348">{{ start }} s</text>
        </TapTarget>
        <g pointer-events="none">
          <path class="axis" :d="`M${left} 326H${width - 4}`" />
          <path
            :d="`M${left} ${204 - capacity * unit}H${width - 4}`"
            stroke="var(--ink)"
            stroke-width="2"
            stroke-dasharray="6 4"
          />
          <text class="halo-text" x="6" :y="197 - capacity * unit">capacity</text>
          <text x="6" :y="214 - capacity * unit">{{ capacity }}</text>
        </g>
      </svg>
    </template>
    <template #controls>
      <FigureChoice
        v-model="policy.retries"
        label="Retries"
        :options="[
          [0, 'none'],
          [2, 'two'],
        ]"
      />
      <FigureChoice
        v-model="policy.queueLimit"
        label="Queue"
        :options="[
          [5, '5'],
          [50, '50'],
          [10_000, 'unbounded'],
        ]"
      />
    </template>
  </LiveFigure>
</template>
