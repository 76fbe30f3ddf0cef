<!--
  Shows each client's circuit, its latest cell with one ring per layer, and which ends the attacker sees. Clicking a
  relay compromises it, and clicking a client builds a new circuit.
-->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import type { OnionHistory } from '@peerlab/engine/scenarios'
import { FigureNode, ViewFrame } from '@peerlab/ui/components'
import { parameterOf, useHistory, useStates, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { journeyAt, packetAt } from './onion-path.ts'

const { player, hidesAttacker } = defineProps<{
  player: Player
  /** Omits the column that says what the attacker sees. */
  hidesAttacker?: boolean
}>()

const describeColumns = (hops: number): string[] => [
  'client',
  ...(hops === 1 ? ['relay'] : ['entry', ...Array.from({ length: hops - 2 }, () => 'middle'), 'exit']),
  'site',
]

const maxRows = 8
const headerHeight = 40
const verdictWidth = 165

const history = useHistory<OnionHistory>(player)
const states = useStates(player)
const hops = computed(() => parameterOf(player, 'hops'))

function toneOf(relay: number): Tone {
  const state = states.value[relay]?.id
  return state === 'owned' ? 'bad' : state === 'down' ? 'dead' : 'good'
}
const isMonitored = (relay: number | undefined): boolean =>
  relay !== undefined && (valueOf(player, 'listens') === true || toneOf(relay) === 'bad')

const rows = computed(() =>
  Array.from({ length: Math.min(maxRows, parameterOf(player, 'clients')) }, (_, client) => {
    const sent = history.value?.journeys.filter((each) => each.client === client && each.asked <= player.readout.value)
    // A request that's lost, or cut off by the end of the run, reveals only part of the circuit.
    const complete = sent?.findLast(({ legs }) => legs.length > hops.value)
    const relays = (complete ?? sent?.at(-1))?.relays.slice(0, hops.value) ?? []
    const seesClient = isMonitored(relays[0])
    const seesSite = isMonitored(complete?.relays.at(-1))
    return {
      relays,
      reach: complete ? hops.value + 1 : relays.length,
      isExposed: seesClient && seesSite,
      ends: seesClient && seesSite ? 'both ends' : seesClient ? 'the client' : seesSite ? 'the site' : 'neither end',
    }
  }),
)
const cells = computed(() =>
  rows.value.flatMap(({ reach }, client) => {
    const journey = history.value && journeyAt(history.value, client, player.playhead.value)
    const packet = journey && packetAt(journey, player.playhead.value)
    if (packet === undefined || player.playhead.value >= player.end.value) return []
    // A cell that doesn't get through still has a layer for each relay that it never reaches.
    return {
      client,
      at: Math.min(packet.at, reach),
      layers: Math.max(0, packet.layers + hops.value - journey!.relays.length),
    }
  }),
)

function layout(width: number, height: number) {
  const row = Math.max(1, Math.min(90, (height - headerHeight) / rows.value.length))
  return {
    row,
    r: Math.min(17, 0.3 * row),
    x: (position: number): number =>
      ((position + 0.5) * (hidesAttacker ? width : width - verdictWidth)) / (hops.value + 2),
    y: (client: number): number => headerHeight + (client + 0.38) * row,
  }
}
</script>

<template>
  <ViewFrame
    v-slot="{ width, plan: { row, r, x, y } }"
    :label="`In each client’s circuit, the attacker sees: ${rows.map(({ ends }) => ends).join(', ')}.`"
    :layout="layout"
  >
    <text v-for="(name, i) of describeColumns(hops)" :key="i" class="bold-text" :x="x(i)" y="26" text-anchor="middle">
      {{ name }}
    </text>
    <text v-if="!hidesAttacker" class="bold-text" :x="width - verdictWidth" y="26">attacker sees</text>
    <g
      v-for="({ relays, reach, isExposed, ends }, client) of rows"
      :key="client"
      :transform="`translate(0 ${y(client)})`"
    >
      <rect v-if="isExposed" class="attack-area" :y="-0.36 * row" :width="width" :height="0.98 * row" rx="14" />
      <path v-if="reach <= hops" class="formula" :d="`M${x(reach)} 0H${x(hops + 1)}`" />
      <path :class="isExposed ? 'attack' : 'way'" :d="`M${x(0)} 0H${x(reach)}`" />
      <FigureNode
        class="client"
        :x="x(0)"
        :y="0"
        :r="0.8 * r"
        tone="special"
        @click="player.perform('renew', { node: client })"
      />
      <g v-for="(node, i) of relays" :key="i" class="relay" @click="player.perform('own', { node })">
        <FigureNode :x="x(i + 1)" :y="0" :r="r" :tone="toneOf(node)" />
        <text
          v-if="toneOf(node) === 'bad' && row > 56"
          class="of-bad"
          :x="x(i + 1)"
          :y="r"
          dy="1em"
          text-anchor="middle"
        >
          malicious
        </text>
      </g>
      <FigureNode v-for="i of hops - relays.length" :key="`unreached ${i}`" :x="x(relays.length + i)" :y="0" :r="r" />
      <FigureNode :x="x(hops + 1)" :y="0" :r="r" tone="second" />
      <text
        v-if="!hidesAttacker"
        :class="isExposed ? 'of-bad bold-text' : 'soft-text'"
        :x="width - verdictWidth"
        dy="0.35em"
        >{{ ends }}</text
      >
    </g>
    <g v-for="{ client, at, layers } of cells" :key="`cell ${client}`" :transform="`translate(${x(at)} ${y(client)})`">
      <circle v-for="layer of layers" :key="layer" class="axis" :r="8 + 5 * layer" />
      <rect class="fill-idle" x="-7" y="-5" width="14" height="10" rx="2" />
    </g>
  </ViewFrame>
</template>

<style scoped>
.client,
.relay {
  cursor: pointer;
}
</style>
