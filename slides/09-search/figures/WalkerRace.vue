<!-- The reader looks for a number of walkers that's both quick and cheap. -->
<script setup lang="ts">
import { LiveFigure, SceneWithPanel, SliderHandle } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { BlindSearch, hopMs, SearchLog } from './blind-search.ts'
import OverlayMap from './OverlayMap.vue'

const holders = [3, 27, 22]
const limit = { queries: 40, ms: 10 * hopMs }
const flood = new BlindSearch({ ttl: 7 }, holders).finish()

const maxWalkers = 16

const walk = (walkers: number) => (log: SearchLog<number>) => {
  const attempts = log.entries.filter(({ label }) => label === walkers).length
  const seed = Math.max(1, walkers - 1) + attempts
  log.add(walkers, new BlindSearch({ walkers }, holders, { seed }))
}

const { model, act, reset, playOnClicks } = useLive(() => {
  const log = new SearchLog<number>(flood)
  walk(1)(log)
  log.latest.finish()
  return log
}, 0.4)
playOnClicks([16, 4].map(walk))

const nameOf = (walkers: number): string => (walkers === 1 ? '1 walker' : `${walkers} walkers`)
const timeOf = ({ hit }: BlindSearch): string => (hit ? `${(hit.time / 1000).toFixed(1)} s` : '…')
const teamSize = computed(() => model.value.entries.at(-1)!.label)

function resize(count: number): void {
  if (count !== teamSize.value) act(walk(count))
}

const plot = { left: 38, bottom: 200, height: 164 }
const runs = computed(() =>
  model.value.entries.map(({ label, search }) => ({
    label,
    ms: (search.hit ?? search.probes.at(-1))?.time ?? 0,
    queries: search.probes.length,
    isLatest: search === model.value.latest,
  })),
)
const maxSeconds = computed(() => Math.max(3, ...runs.value.map(({ ms }) => Math.ceil(ms / 1000))))
const maxQueries = computed(() => Math.max(100, ...runs.value.map(({ queries }) => queries)))
const xOf = (ms: number, width: number): number => plot.left + ((width - plot.left) * ms) / (1000 * maxSeconds.value)
const yOf = (queries: number): number => plot.bottom - (plot.height * queries) / maxQueries.value
const handleWidth = 64
const stepOf = (width: number): number => (width - handleWidth) / (maxWalkers - 1)

const complaint = computed(() => {
  const { hit, probes } = model.value.latest
  if (hit === undefined || hit.time > limit.ms) return 'Too slow. More walkers would have more chances.'
  return probes.length > limit.queries ? 'Too costly: they keep visiting the same nodes.' : undefined
})
const status = computed(() => {
  const { latest, isIdle } = model.value
  if (!isIdle) return 'Every four steps, each walker asks you whether to go on.'
  const verdict = complaint.value ?? `The flood needed ${flood.probes.length}.`
  return `${nameOf(teamSize.value)} found it in ${timeOf(latest)}, with ${latest.probes.length} queries. ${verdict}`
})
</script>

<template>
  <LiveFigure
    :goal="`Find the song in 1 s, with ${limit.queries} queries`"
    :status
    :is-done="model.isIdle && !complaint"
    @reset="reset"
  >
    <template #default="{ isNarrow }">
      <SceneWithPanel
        label="Random walks among 40 nodes, three of which have the song"
        :is-narrow
        :height="370"
        :panel-height="266"
      >
        <OverlayMap v-bind="model.picture" :is-narrow />
        <template #panel="{ width, left }">
          <text class="bold-text" y="12">queries against time</text>
          <path
            class="fill-second"
            opacity="0.2"
            :d="`M${plot.left} ${yOf(limit.queries)}H${xOf(limit.ms, width)}V${plot.bottom}H${plot.left}z`"
          />
          <text class="bold-text fill-second" :x="plot.left + 4" :y="plot.bottom - 7">goal</text>
          <path class="axis" fill="none" :d="`M${plot.left} ${yOf(maxQueries)}V${plot.bottom}H${width}`" />
          <g text-anchor="end">
            <text
              v-for="tick of [0, limit.queries, maxQueries]"
              :key="tick"
              class="soft-text"
              :x="plot.left - 5"
              :y="yOf(tick) + 5"
              >{{ tick }}</text
            >
            <text
              v-for="tick of [1, maxSeconds]"
              :key="`${tick} s`"
              class="soft-text"
              :x="xOf(1000 * tick, width) + 6"
              :y="plot.bottom + 19"
              >{{ tick }} s</text
            >
          </g>
          <g :transform="`translate(${xOf(flood.hit!.time, width)} ${yOf(flood.probes.length)})`">
            <path class="fill-bad" d="M0-8 8 0 0 8-8 0z" />
            <text class="bold-text fill-bad" x="22" y="5">flood</text>
          </g>
          <g
            v-for="({ label, ms, queries, isLatest }, i) of runs"
            :key="i"
            :transform="`translate(${xOf(ms, width)} ${yOf(queries)})`"
          >
            <circle :class="isLatest ? 'fill-special' : 'fill-idle'" :r="isLatest ? 13 : 4" />
            <text v-if="isLatest" class="inverse-text" y="6" text-anchor="middle">{{ label }}</text>
            <text v-else-if="runs.length <= 4" class="soft-text" x="7" y="10">{{ label }}</text>
          </g>
          <g class="live-button">
            <path class="axis" :d="`M0 248H${width}`" />
            <text
              class="soft-text"
              :x="teamSize > maxWalkers / 2 ? 0 : width"
              y="266"
              :text-anchor="teamSize > maxWalkers / 2 ? 'start' : 'end'"
              >walkers</text
            >
            <SliderHandle
              :model-value="teamSize"
              :x="handleWidth / 2 + (teamSize - 1) * stepOf(width)"
              :y="248"
              :width="handleWidth"
              :text="`${teamSize}`"
              aria-label="Walkers"
              :aria-valuemin="1"
              tone="special"
              :max="maxWalkers"
              :value-at="({ x }) => 1 + (x - left - handleWidth / 2) / stepOf(width)"
              @update:model-value="resize(Math.max(1, $event))"
            />
          </g>
        </template>
      </SceneWithPanel>
    </template>
    <template #controls>
      <button type="button" class="button" @click="act(walk(teamSize))">Search again</button>
    </template>
  </LiveFigure>
</template>
