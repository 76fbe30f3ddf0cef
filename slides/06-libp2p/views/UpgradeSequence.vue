<!-- The round trips that TCP and QUIC spend before the first application byte, with time running downward. -->
<script setup lang="ts">
import type { UpgradeHistory } from '@peerlab/engine/scenarios'
import { createScale } from '@peerlab/ui/charts'
import { FigureArrow, FigureNode } from '@peerlab/ui/components'
import { useSize } from '@peerlab/ui/figures'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'

type Flight = UpgradeHistory['flights'][number]

const { player } = defineProps<{
  player: Player
  active: boolean
  /** Hides the buttons that drop a packet. */
  isPlain?: boolean
}>()

const transports = [
  { id: 'tcp', name: 'TCP', dialer: 1 },
  { id: 'quic', name: 'QUIC', dialer: 3 },
]
const stepNames: { readonly [layer: string]: string } = {
  tcp: 'TCP setup',
  quic: 'QUIC + TLS',
  security: 'key exchange',
  application: 'first byte',
}
const box = ref<HTMLElement>()
const size = useSize(box)
const isWide = computed(() => size.value.width > 1000)
const left = computed(() => (isWide.value ? 110 : 76))
const gap = computed(() => 0.07 * size.value.width)
const width = computed(() => (size.value.width - left.value - gap.value - 10) / 2)
const history = useHistory<UpgradeHistory>(player)
const hasData = ({ says }: Flight): boolean => says.some(({ layer }) => layer === 'application')

/** The time of the latest dial. */
const start = computed(() => history.value?.dials.findLast(({ time }) => time <= player.playhead.value)?.time ?? 0)
const oneWayMs = computed(() => (history.value?.rtt ?? 1) / 2)
const handshakes = computed(() =>
  transports.map(({ dialer }) => {
    const own = (history.value?.flights ?? []).filter(
      ({ from, sent }) => [dialer, dialer + 1].includes(from) && sent >= start.value,
    )
    return own.slice(0, own.findIndex(hasData) + 1 || undefined)
  }),
)
const scale = computed(() => {
  const lastSent = Math.max(0, ...handshakes.value.flat().map(({ sent }) => sent - start.value))
  return createScale({ domain: [0, lastSent + oneWayMs.value] }, [], 4)
})
/** The full axis would give away how long the slower handshake takes, so each tick appears when its time comes. */
const ticks = computed(() => scale.value.ticks.filter(({ value }) => value <= player.playhead.value - start.value))
const y = (elapsedMs: number): number => 64 + scale.value.share(elapsedMs) * (size.value.height - 138)

const columns = computed(() =>
  transports.map(({ id, name, dialer }, i) => {
    const now = player.playhead.value
    const flights = handshakes.value[i]!.filter(({ sent }) => sent < now)
    const trips = flights.some(hasData) ? player.recording.value?.measureAt(`${id}RoundTrips`, now) : undefined
    const result =
      trips == null
        ? ''
        : `: ${Number(trips.toFixed(1))} ${size.value.width < 600 ? 'RTT' : trips === 1 ? 'round trip' : 'round trips'}`
    return { heading: name + result, arrows: flights.map((flight) => arrowOf(flight, dialer, now)) }
  }),
)

function arrowOf(flight: Flight, dialer: number, now: number) {
  const reach = flight.lost !== null && flight.arrived === null ? 0.5 : 1
  const share = Math.min((now - flight.sent) / oneWayMs.value, reach)
  const sent = flight.sent - start.value
  const x1 = flight.from === dialer ? 0 : width.value
  const x2 = flight.from === dialer ? share * width.value : (1 - share) * width.value
  const hasLabel = flight.from === dialer && reach === 1 && y(oneWayMs.value) - y(0) > 14
  return {
    line: { x1, x2, y1: y(sent), y2: y(sent + share * oneWayMs.value) },
    isData: hasData(flight),
    isLost: reach < 1 && share === reach,
    label: hasLabel ? (stepNames[flight.says.at(-1)?.layer ?? ''] ?? 'negotiation') : '',
    labelY: y(sent + oneWayMs.value) + 7,
  }
}
</script>

<template>
  <div ref="box" class="demo-view">
    <svg
      v-if="size.width > 0"
      class="figure view-figure"
      v-bind="size"
      role="img"
      :aria-label="`Time to the first byte. ${columns.map(({ heading }) => heading).join('. ')}`"
    >
      <g v-for="{ value, text } of ticks" :key="value">
        <path :d="`M${left} ${y(value)}H${size.width - 10}`" stroke="var(--hairline)" />
        <text class="soft-text" :x="left - 8" :y="y(value) + 7" text-anchor="end">{{ text }} ms</text>
      </g>
      <g v-for="({ heading, arrows }, i) of columns" :key="i" :transform="`translate(${left + i * (width + gap)} 0)`">
        <text
          class="fill-good"
          :class="isWide ? 'huge-text' : 'bold-text'"
          :x="width / 2"
          :y="size.height - (isWide ? 12 : 34)"
          text-anchor="middle"
        >
          {{ heading }}
        </text>
        <text class="soft-text" y="54">dialer</text>
        <text class="soft-text" :x="width" y="54" text-anchor="end">listener</text>
        <path class="axis" :d="`M0 60V${size.height - 62}M${width} 60V${size.height - 62}`" />
        <g v-for="({ line, isData, isLost, label, labelY }, key) of arrows" :key>
          <FigureArrow v-bind="line" :kind="isData ? 'names' : 'way'" :gap="0" />
          <FigureNode v-if="isLost" :x="line.x2" :y="line.y2" tone="dead" />
          <text
            class="halo-text"
            :class="isData ? ['fill-second', isWide && 'big-text'] : 'fill-good'"
            x="10"
            :y="labelY"
          >
            {{ label }}
          </text>
        </g>
      </g>
    </svg>
    <div v-if="!isPlain" class="view-actions">
      <button
        v-for="{ name, dialer } of transports"
        :key="name"
        type="button"
        @click="player.perform('lose', { node: dialer })"
      >
        Drop a {{ name }} packet
      </button>
    </div>
  </div>
</template>

<style scoped>
.view-actions {
  inset: auto 20px 80px auto;
  flex-direction: column;
}
</style>
