<!-- The reader switches machines on and off, and the users fill with pieces that show where they came from. -->
<script setup lang="ts">
import { groupBy } from '@peerlab/engine'
import { LiveFigure, TapTarget } from '@peerlab/ui/components'
import { between, colorOf, grid, listOf, polyline, ring, useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import RingAndChart from './RingAndChart.vue'
import { names, pieceCount, server, SongSwarm } from './song-swarm.ts'
import SongPiece from './SongPiece.vue'

const { usersUpload } = defineProps<{ usersUpload?: boolean }>()

const center = { x: 175, y: 175 }
const places = [center, ...ring(names.length - 1, center, 141, 0.5)]
const cells = grid(pieceCount, 4, { x: -27.75, y: 1 }, 18.5)

const { model, act, reset } = useLive(() => {
  const swarm = new SongSwarm(usersUpload)
  for (const node of usersUpload ? [1, 4, 7] : [1]) swarm.toggle(node)
  swarm.settle()
  return swarm
})

const isUp = (node: number): boolean => model.value.simulation.isUp(node)
const senderOf = (node: number, piece: number): number | undefined =>
  node === server ? server : model.value.users[node - 1]!.pieces.get(piece)?.from
const isNew = (node: number): boolean => !isUp(node) && model.value.users[node - 1]?.waitMs === 0
const moving = computed(() => model.value.uploads.filter(({ progress }) => progress >= 0))
const queued = computed(
  () => model.value.uploads.filter(({ from, progress }) => from === server && progress < 0).length,
)
const supplyLines = computed(() =>
  model.value.users.flatMap(({ node, pieces }) =>
    Array.from(
      groupBy(pieces.values(), ({ from }) => from),
      ([from, sent]) => ({
        d: polyline([places[from]!, places[node]!]),
        stroke: colorOf(from === server ? 'special' : 'good'),
        'stroke-width': 1.5 * sent.length,
      }),
    ),
  ),
)
const longestWaitMs = computed(() => Math.max(...model.value.users.map(({ waitMs }) => waitMs)))
const barWidth = (waitMs: number): number => (225 * waitMs) / Math.max(20_000, longestWaitMs.value)

const status = computed(() => {
  const { users, waiting, isIdle } = model.value
  if (waiting.length > 0 && isIdle) return 'Stuck. No machine that’s on will send the missing pieces.'
  if (!isUp(server))
    return usersUpload
      ? 'The server is off. Whatever the users have, they can still share.'
      : 'The server is off, and so is the service.'
  if (usersUpload) {
    const pieces = users.flatMap((user) => [...user.pieces.values()])
    const shared = pieces.filter(({ from }) => from !== server).length
    return `Users have uploaded ${shared} of the ${pieces.length} pieces. A letter says who sent each one.`
  }
  if (waiting.length > 1) return `${waiting.length} users are taking turns on one uplink.`
  return waiting.length === 1
    ? `${names[waiting[0]!.node]} has the whole uplink.`
    : 'The server is idle. Tap any machine to switch it on or off.'
})

function stateOf(node: number): string {
  if (node === server) return 'has the song'
  const senders = [...model.value.users[node - 1]!.pieces.values()].map(({ from }) => names[from]!)
  return `${senders.length} of ${pieceCount} pieces; sources: ${listOf(new Set(senders))}`
}
</script>

<template>
  <LiveFigure
    :goal="usersUpload ? 'Finish a download with the server off' : 'Make a user wait 12 s'"
    :status
    :is-done="usersUpload ? model.hasFinishedWithoutServer : longestWaitMs >= 12_000"
    @reset="reset"
  >
    <template #default="layout">
      <RingAndChart
        v-bind="layout"
        :chart-height="195"
        label="Eight users around a server, and how long each has waited"
      >
        <path v-for="line of supplyLines" :key="line.d" v-bind="line" opacity="0.25" />
        <path
          v-for="{ id, from, to } of moving"
          :key="id"
          :class="from === server ? 'publisher-ring' : 'way'"
          :d="polyline([places[from]!, places[to]!])"
          opacity="0.5"
        />
        <TapTarget
          v-for="({ x, y }, node) of places"
          :key="node"
          :transform="`translate(${x} ${y})`"
          :label="`Switch ${names[node]} ${isUp(node) ? 'off' : 'on'}`"
          :state="stateOf(node)"
          @press="act((swarm) => swarm.toggle(node))"
        >
          <rect class="machine" :class="{ 'is-off': !isUp(node) }" x="-41" y="-33" width="82" height="66" rx="9" />
          <text
            :class="isUp(node) ? ['bold-text', node === server ? 'fill-special' : 'fill-good'] : 'soft-text'"
            y="-14"
            text-anchor="middle"
          >
            {{ names[node] }}{{ isUp(node) || isNew(node) ? '' : ' off' }}
          </text>
          <text v-if="isNew(node)" class="bold-text" y="15" text-anchor="middle">+ join</text>
          <g v-else :opacity="isUp(node) ? 1 : 0.25">
            <SongPiece v-for="(cell, piece) of cells" :key="piece" v-bind="cell" :from="senderOf(node, piece)" />
          </g>
        </TapTarget>
        <text
          v-if="queued > 0"
          class="bold-text halo-text fill-bad"
          :x="center.x"
          :y="center.y + 52"
          text-anchor="middle"
          >{{ queued }} in line</text
        >
        <SongPiece
          v-for="{ id, from, to, progress } of moving"
          :key="id"
          v-bind="between(places[from]!, places[to]!, 0.2 + 0.7 * progress)"
          :from
        />
        <template #chart>
          <text class="bold-text" y="14">Wait for the song</text>
          <g v-for="{ node, pieces, waitMs } of model.users" :key="node" :transform="`translate(42 ${4 + 21 * node})`">
            <text class="soft-text" x="-42" y="13">{{ names[node] }}</text>
            <rect class="area" :width="Math.max(2, barWidth(waitMs))" height="16" />
            <rect
              v-for="[piece, arrival] of pieces"
              :key="piece"
              :class="arrival.from === server ? 'fill-special' : 'fill-good'"
              :x="barWidth(arrival.waitMs) - 4"
              width="4"
              height="16"
            />
            <text v-if="waitMs > 0" :x="barWidth(waitMs) + 6" y="13">{{ (waitMs / 1000).toFixed(1) }} s</text>
          </g>
        </template>
      </RingAndChart>
    </template>
  </LiveFigure>
</template>

<style scoped>
.machine {
  fill: var(--panel);
  stroke: var(--soft);
  stroke-width: 1.5;
}
.is-off {
  stroke-dasharray: 4 4;
}
</style>
