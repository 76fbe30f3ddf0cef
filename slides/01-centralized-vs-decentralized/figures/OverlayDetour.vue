<!-- The reader rewires an overlay that spans three continents, and Ana's message crosses it after each move. -->
<script setup lang="ts">
import { FigureArrow, LiveFigure, TapTarget } from '@peerlab/ui/components'
import { between, polyline, ring, useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import RingAndChart from './RingAndChart.vue'
import { arbitraryPeers, directMs, nearestPeers, people, regions, WorldFlood } from './world-flood.ts'

const goalMs = 350
const center = { x: 175, y: 168 }
// Each continent's middle node sits farther out, so that the other two can link past it.
const seats = ring(12, center, 158).map((seat, i) => between(center, seat, i % 2 === 0 ? 1 : 0.76))
const places = [1, 2, 3, 11, 10, 9, 7, 5, 6].map((seat) => seats[seat]!)
const continents = [
  { corners: places.slice(0, 3), label: { x: 290, y: 22 } },
  { corners: places.slice(3, 6), label: { x: 66, y: 22 } },
  { corners: places.slice(6), label: { x: 290, y: 325 } },
]

const peers = ref(arbitraryPeers)
const selected = ref<number>()
const { model, reset: flood } = useLive(() => new WorldFlood(peers.value), 0.35)
model.value.simulation.run()

const slowestMs = computed(() => Math.max(...model.value.arrivals.values()))
const missed = computed(() => people.length - model.value.arrivals.size)
const barWidth = (millis: number): number => (215 * millis) / Math.max(700, slowestMs.value)
const status = computed(() => {
  if (selected.value !== undefined) return `Whom should ${people[selected.value]} dial instead? Tap the new peer.`
  if (!model.value.isIdle) return 'Ana’s message is on its way.'
  if (missed.value > 0) return `Partitioned. Every node has a peer, and yet ${missed.value} will never hear from Ana.`
  return `Ben, next door to Ana, waits ${model.value.arrivals.get(1)} ms. Tap a node, then a new peer for it.`
})

function press(node: number): void {
  if (selected.value === undefined) selected.value = node
  else rewire(selected.value === node ? peers.value : peers.value.with(selected.value, node))
}

function rewire(next: number[]): void {
  peers.value = next
  selected.value = undefined
  flood()
}

function startOver(): void {
  rewire(arbitraryPeers)
  model.value.simulation.run()
}

function stateOf(node: number): string {
  const region = regions[continents.findIndex(({ corners }) => corners.includes(places[node]!))]
  const delay = model.value.arrivals.get(node)
  return `in ${region}; ${delay === undefined ? 'not reached' : `reached after ${delay} ms`}`
}
</script>

<template>
  <LiveFigure
    :goal="`Reach all nine in ${goalMs} ms`"
    :status
    :is-done="missed === 0 && slowestMs <= goalMs"
    @reset="startOver"
  >
    <template #default="layout">
      <RingAndChart v-bind="layout" :chart-height="200" label="Nine nodes on three continents, and the delay to each">
        <g v-for="({ corners, label }, i) of continents" :key="i">
          <path class="continent" :d="`${polyline(corners)}z`" />
          <text class="soft-text" v-bind="label" text-anchor="middle">{{ regions[i] }}</text>
        </g>
        <FigureArrow
          v-for="(peer, node) of peers"
          :key="node"
          :x1="places[node]!.x"
          :y1="places[node]!.y"
          :x2="places[peer]!.x"
          :y2="places[peer]!.y"
          :gap="22"
          :kind="node === selected ? 'question' : 'way'"
          :opacity="node === selected || model.arrivals.has(node) ? 1 : 0.3"
        />
        <template v-for="(peer, node) of peers" :key="node">
          <text
            v-if="directMs(node, peer) > 100"
            class="halo-text"
            v-bind="between(places[node]!, places[peer]!, 0.5)"
            dy="5"
            text-anchor="middle"
            >{{ directMs(node, peer) }}</text
          >
        </template>
        <circle
          v-for="{ id, from, to, progress } of model.packets"
          :key="id"
          class="fill-special"
          :cx="between(places[from]!, places[to]!, progress).x"
          :cy="between(places[from]!, places[to]!, progress).y"
          r="8"
        />
        <TapTarget
          v-for="({ x, y }, node) of places"
          :key="node"
          :transform="`translate(${x} ${y})`"
          :label="`${people[node]}, who dials ${people[peers[node]!]}`"
          :state="stateOf(node)"
          :aria-pressed="node === selected"
          @press="press(node)"
        >
          <circle v-if="node === selected" class="publisher-ring" r="27" />
          <circle :class="node === 0 ? 'fill-special' : model.arrivals.has(node) ? 'fill-good' : 'idle'" r="22" />
          <text :class="{ 'inverse-text': model.arrivals.has(node) }" y="5" text-anchor="middle">{{
            people[node]
          }}</text>
        </TapTarget>
        <template #chart>
          <text class="bold-text" y="14"
            >Delay from Ana: <tspan class="fill-good">direct</tspan> + <tspan class="fill-bad">detour</tspan></text
          >
          <g v-for="node of people.length - 1" :key="node" :transform="`translate(42 ${4 + 21 * node})`">
            <text class="soft-text" x="-42" y="13">{{ people[node] }}</text>
            <template v-if="model.arrivals.has(node)">
              <rect class="fill-bad" y="4" :width="barWidth(model.arrivals.get(node)!)" height="8" />
              <rect class="fill-good" :width="barWidth(directMs(0, node))" height="16" />
              <text :x="barWidth(model.arrivals.get(node)!) + 6" y="13">{{ model.arrivals.get(node) }} ms</text>
            </template>
            <text v-else-if="model.isIdle" class="bold-text fill-bad" y="13">never</text>
          </g>
        </template>
      </RingAndChart>
    </template>
    <template #controls
      ><button type="button" class="button" @click="rewire(nearestPeers)">Everyone dials nearby</button></template
    >
  </LiveFigure>
</template>

<style scoped>
.continent {
  fill: var(--idle);
  opacity: 0.16;
  stroke: var(--idle);
  stroke-linejoin: round;
  stroke-width: 58;
}
</style>
