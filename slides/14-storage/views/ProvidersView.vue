<!-- A timeline with bars for the nodes that have the page, then those with a provider record, then the reads. -->
<script setup lang="ts">
import type { ProvidersHistory, Span } from '@peerlab/engine/scenarios'
import { ViewArea } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player, axisHours, hidesRecords } = defineProps<{
  player: Player
  /** Defaults to the length of the run. */
  axisHours?: number
  hidesRecords?: boolean
}>()

const hourMs = 3_600_000
const labelHeight = 38
const readsHeight = 40
const axisHeight = 40

const history = useHistory<ProvidersHistory>(player)
const now = computed(() => player.readout.value / hourMs)
const end = computed(() => Math.max(axisHours ?? player.end.value / hourMs, now.value, 1))
const metric = (name: string): number => player.recording.value?.measureAt(name, player.readout.value) ?? 0

const readSpans = (isSuccess: boolean): Span[] =>
  (history.value?.reads ?? [])
    .filter(({ result }) => (result === 'page') === isSuccess)
    .map(({ time }) => ({ node: 0, from: time, until: time + end.value / 120 }))

function layout(width: number, height: number) {
  const x = (hours: number): number => (width * hours) / end.value
  const spare = Math.max(20, height - 3 * labelHeight - readsHeight - axisHeight)
  let bottom = 0
  const bands = [
    {
      name: 'nodes with the page',
      tone: 'good',
      size: hidesRecords ? spare + labelHeight : 0.3 * spare,
      spans: history.value?.copies ?? [],
    },
    {
      name: 'nodes with a provider record',
      tone: 'second',
      size: hidesRecords ? 0 : 0.7 * spare,
      spans: history.value?.records ?? [],
    },
    { name: 'reads: served', tone: 'good', size: readsHeight, spans: readSpans(true) },
  ]
    .filter(({ size }) => size > 0)
    .map(({ spans, ...band }) => {
      const top = bottom + labelHeight
      bottom = top + band.size
      const nodes = [...new Set(spans.map(({ node }) => node))]
      const row = Math.min(36, band.size / nodes.length)
      const bars = spans
        .filter(({ from }) => from <= now.value)
        .map(({ node, from, until }) => {
          const right = Math.max(x(Math.min(until, now.value)), x(from) + 1)
          return `M${x(from)} ${top + row * (nodes.indexOf(node) + 0.1)}H${right}v${0.8 * row}H${x(from)}z`
        })
      return { ...band, top, path: bars.join('') }
    })
  const failures = readSpans(false)
    .filter(({ from }) => from <= now.value)
    .map(({ from, until }) => `M${x(from)} ${bottom - 0.7 * readsHeight}H${x(until)}v${0.4 * readsHeight}H${x(from)}z`)
    .join('')
  const tickHours = 24 * Math.ceil(end.value / 100)
  return {
    x,
    bands,
    failures,
    axis: bottom + 6,
    ticks: [0, 1, 2, 3].map((i) => i * tickHours).filter((at) => at < end.value),
  }
}
</script>

<template>
  <ViewArea
    v-slot="{ width, plan }"
    :label="`${metric('copies')} nodes have the page, and ${metric('records')} have a provider record for it.`"
    :layout="layout"
  >
    <g v-for="({ name, tone, top, size, path }, i) of plan.bands" :key="name">
      <text :class="`of-${tone}`" :y="top - 8"
        >{{ name }}<tspan v-if="i === plan.bands.length - 1" class="fill-bad"> or failed</tspan></text
      >
      <rect class="area" :y="top" :width="plan.x(now)" :height="size" />
      <path :class="`fill-${tone}`" :d="path" />
    </g>
    <path class="fill-bad" :d="plan.failures" />
    <path class="axis" :d="`M0 ${plan.axis}H${width}`" />
    <g v-for="hours of plan.ticks" :key="hours" :transform="`translate(${plan.x(hours)} ${plan.axis})`">
      <path class="axis" d="M0 0v6" />
      <text class="soft-text" y="29" :text-anchor="hours === 0 ? 'start' : 'middle'">{{
        hours === 0 ? '0' : `${hours} h`
      }}</text>
    </g>
  </ViewArea>
</template>
