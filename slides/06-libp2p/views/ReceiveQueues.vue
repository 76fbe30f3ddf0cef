<!-- The receiver's buffers after a loss. Frames queue behind a missing one: all of them in TCP, and one stream's in QUIC. -->
<script setup lang="ts">
import type { MultiplexingHistory } from '@peerlab/engine/scenarios'
import { FigureArrow, ViewArea } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { queuesAt } from './stream-lanes.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()

// How many frames fit on each side of the application's edge.
const maxQueued = 12
const maxDelivered = 5
const history = useHistory<MultiplexingHistory>(player)
const queues = computed(() => (history.value ? queuesAt(history.value, player.playhead.value) : []))
/** The audience predicts what a loss does, so the queues stay hidden until the first frame arrives. */
const hasFrames = computed(() => queues.value.some(({ queued, delivered }) => queued.length + delivered.length > 0))

function layOut(width: number, height: number) {
  const step = width / (maxQueued + maxDelivered + 2)
  const edge = (maxQueued + 0.5) * step
  const pitch = (height - 150) / Math.max(1, queues.value.length)
  const rows = queues.value.map(({ queued, delivered }, row) => ({
    y: row * pitch + (row === 0 ? 56 : 146),
    isBlocked: queued.length > 0,
    frames: [
      ...queued.slice(0, maxQueued).map((frame, i) => ({ ...frame, x: edge - (i + 1) * step })),
      ...delivered.slice(-maxDelivered).map((frame, i) => ({ ...frame, x: width - (i + 1) * step })),
    ],
  }))
  return { step, edge, pitch, rows: hasFrames.value ? rows : [] }
}
</script>

<template>
  <ViewArea
    v-slot="{ plan: { step, edge, pitch, rows }, width }"
    :layout="layOut"
    :label="`Frames in TCP’s one queue, and then in each of QUIC’s: ${queues.map(({ queued }) => queued.length).join(', ')}.`"
  >
    <text class="big-text" y="38">TCP{{ hasFrames ? ': all streams share one ordered queue' : '' }}</text>
    <text class="big-text" :y="pitch + 128">QUIC{{ hasFrames ? ': each stream has its own' : '' }}</text>
    <g v-for="y of hasFrames ? [] : [56, pitch + 146]" :key="y" :transform="`translate(0 ${y})`">
      <rect class="area" :width="edge" :height="0.88 * pitch" rx="8" />
      <text :x="edge / 2" :y="0.44 * pitch" dy="0.33em" text-anchor="middle"
        >{{ history?.streams }} streams, one connection</text
      >
      <FigureArrow :x1="edge" :x2="edge + 1.4 * step" :y1="0.44 * pitch" :y2="0.44 * pitch" :gap="12" />
    </g>
    <text class="of-good" :x="width" y="38" text-anchor="end">delivered to the app</text>
    <text v-if="rows[0]?.isBlocked" class="bold-text of-bad" :x="edge" :y="pitch + 76" text-anchor="end">
      frames wait behind the gap
    </text>
    <g v-for="{ y, isBlocked, frames } of rows" :key="y" :transform="`translate(0 ${y})`" text-anchor="middle">
      <rect class="area" :width="edge" :height="0.88 * pitch" rx="8" />
      <FigureArrow v-if="!isBlocked" :x1="0" :x2="edge + 1.4 * step" :y1="0.44 * pitch" :y2="0.44 * pitch" :gap="12" />
      <g v-for="{ x, stream, fate } of frames" :key="x">
        <rect
          :class="fate === 'delivered' ? 'fill-good' : fate === 'waiting' ? 'fill-bad' : 'formula'"
          :x
          :y="0.06 * pitch"
          :width="step - 6"
          :height="0.76 * pitch"
          rx="6"
        />
        <text
          :class="fate === 'lost' ? 'bold-text' : 'inverse-text'"
          :x="x + step / 2 - 3"
          :y="0.44 * pitch"
          dy="0.33em"
        >
          {{ fate === 'lost' ? 'lost' : stream + 1 }}
        </text>
      </g>
    </g>
  </ViewArea>
</template>
