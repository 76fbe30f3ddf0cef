<!--
  Side-by-side sequence diagrams of a classical handshake and one with the selected algorithms. A flight's thickness shows
  its segment count, and a horizontal line marks each round trip.
-->
<script setup lang="ts">
import type { HandshakeHistory } from '@peerlab/engine/scenarios'
import { useSize } from '@peerlab/ui/figures'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import { flightsOf } from './flights.ts'

const { player } = defineProps<{ player: Player }>()

const describeView = (pairs: readonly string[]): string => `Sequence diagrams of two handshakes. ${pairs.join('. ')}.`

const box = ref<HTMLDivElement>()
const size = useSize(box)
const top = 136
const left = 80
const bottom = 36

const history = useHistory<HandshakeHistory>(player)
/** Start time of the most recent connection attempt. */
const begun = computed(() => {
  const syns = history.value?.packets.filter(({ type, sent }) => type === 'syn' && sent <= player.playhead.value)
  return syns?.at(-1)?.sent ?? 0
})
/** Omits what's sent once a connection is ready, so that each diagram is as long as its handshake. */
const flights = computed(() =>
  flightsOf(history.value ?? { packets: [] }).filter(
    ({ from, sent }) =>
      sent >= begun.value && sent < (history.value?.clients[Math.floor(from / 2)]?.secured ?? Infinity),
  ),
)
const rtt = computed(() => history.value?.rtt ?? 1)
/** Enough round trips to show both handshakes, capped in case of repeated packet loss. */
const roundTrips = computed(() => {
  const last = Math.max(...flights.value.map(({ arrives, sent }) => arrives ?? sent), begun.value + rtt.value)
  return Math.min(8, Math.ceil((last - begun.value) / rtt.value))
})
const yOf = (time: number): number =>
  top + ((time - begun.value) / (roundTrips.value * rtt.value)) * (size.value.height - top - bottom)

const pairs = computed(() => {
  const width = (size.value.width - left - 20) / 2
  return (history.value?.clients ?? []).map(({ client, scheme, exchange }, i) => {
    const near = left + i * width + 26
    const far = left + (i + 1) * width - 26
    const { names = {} } = player.scenario.value.parameters['scheme'] as { names?: Record<string, string> }
    const done = player.recording.value?.measureAt(i === 0 ? 'todaysRoundTrips' : 'roundTrips', player.readout.value)
    return {
      client,
      near,
      far,
      keys: `${names[scheme] ?? scheme}, ${exchange}`,
      caption: done == null ? '' : `${Number(done.toFixed(1))} round trips`,
    }
  })
})

const arrows = computed(() => {
  const now = player.playhead.value
  return flights.value
    .filter(({ sent }) => sent <= now)
    .flatMap(({ from, sent, arrives, packets, bytes }, key) => {
      const pair = pairs.value.find(({ client }) => client === from - (from % 2))
      if (pair === undefined || yOf(sent) >= size.value.height - bottom) return []
      const [x1, x2] = from % 2 === 0 ? [pair.near, pair.far] : [pair.far, pair.near]
      const isLost = arrives === null
      const share = Math.min((now - sent) / (rtt.value / 2), isLost ? 0.5 : 1)
      const end = sent + share * (rtt.value / 2)
      return {
        key,
        from,
        line: { x1, y1: yOf(sent), x2: x1 + share * (x2 - x1), y2: yOf(end) },
        width: packets === 0 ? 2 : 3 + 1.6 * packets,
        isLost,
        hasKeys: packets > 0,
        middle: { x: x1 + 0.62 * (x2 - x1), y: yOf(sent + rtt.value / 4) },
        caption:
          bytes === 0 || share < 0.5
            ? ''
            : `${bytes.toLocaleString('en')} bytes${bytes === history.value?.windowBytes ? ': window full' : ''}`,
      }
    })
})
const label = computed(() => describeView(pairs.value.map(({ keys, caption }) => `${keys}: ${caption}`)))
</script>

<template>
  <div ref="box" class="demo-view handshake-view">
    <svg
      v-if="history && size.width > 0"
      class="figure view-figure"
      :width="size.width"
      :height="size.height"
      role="img"
      :aria-label="label"
    >
      <g v-for="trip of roundTrips" :key="trip">
        <line
          class="trip"
          :x1="left - 8"
          :x2="size.width - 14"
          :y1="yOf(begun + trip * rtt)"
          :y2="yOf(begun + trip * rtt)"
        />
        <text class="soft-text" x="6" :y="yOf(begun + trip * rtt) + 6">{{ trip }} RTT</text>
      </g>
      <g v-for="pair of pairs" :key="pair.client">
        <text class="keys" :x="(pair.near + pair.far) / 2" y="60" text-anchor="middle">{{ pair.keys }}</text>
        <text class="done" :x="(pair.near + pair.far) / 2" y="108" text-anchor="middle">
          {{ pair.caption }}
        </text>
        <line
          v-for="(x, i) of [pair.near, pair.far]"
          :key="i"
          class="axis"
          :x1="x"
          :x2="x"
          :y1="top - 8"
          :y2="size.height - bottom"
        />
        <text class="soft-text" :x="pair.near - 10" :y="top - 14">client</text>
        <text class="soft-text" :x="pair.far + 10" :y="top - 14" text-anchor="end">server</text>
      </g>
      <g v-for="arrow of arrows" :key="arrow.key">
        <line
          v-bind="arrow.line"
          :class="['flight', { keys: arrow.hasKeys, lost: arrow.isLost }]"
          :stroke-width="arrow.width"
          @click="player.perform('lose', { node: arrow.from })"
        />
      </g>
      <g v-for="{ key, middle, caption, width } of arrows.filter(({ caption }) => caption !== '')" :key="key">
        <text class="bytes" :x="middle.x" :y="middle.y - 8 - width / 2" text-anchor="middle">{{ caption }}</text>
      </g>
    </svg>
  </div>
</template>

<style scoped>
.figure .keys {
  font-weight: 700;
}
.figure .done {
  font-family: var(--font-heading);
  font-size: calc(2 * var(--view-font, 18px));
  fill: var(--tone-good);
  font-weight: 700;
}
.trip {
  stroke: var(--idle);
  stroke-dasharray: 3 6;
  stroke-width: 2;
}
.flight {
  stroke: var(--idle);
}
.flight.keys {
  stroke: var(--tone-good);
}
.flight.lost {
  stroke: var(--tone-bad);
  stroke-dasharray: 8 6;
}
.figure .bytes {
  font-weight: 700;
  paint-order: stroke;
  stroke: var(--paper);
  stroke-linejoin: round;
  stroke-width: 8px;
}
</style>
