<!-- A timeline of what the application receives on each stream, over TCP (top) and QUIC (bottom). -->
<script setup lang="ts">
import type { MultiplexingHistory } from '@peerlab/engine/scenarios'
import { createScale } from '@peerlab/ui/charts'
import { useSize } from '@peerlab/ui/figures'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import { framesAt, senders } from './stream-lanes.ts'

const { player } = defineProps<{
  player: Player
  active: boolean
  /** Hides the button that drops a frame. */
  isPlain?: boolean
}>()

const transports = [
  { name: 'TCP', sender: senders.tcp, metric: 'tcpStalled' },
  { name: 'QUIC', sender: senders.quic, metric: 'quicStalled' },
]
const headingHeight = 70
const axisHeight = 40
const box = ref<HTMLElement>()
const size = useSize(box)
const isWide = computed(() => size.value.width > 1000)
const history = useHistory<MultiplexingHistory>(player)
const streams = computed(() => history.value?.streams ?? 1)
const sectionHeight = computed(() => (size.value.height - axisHeight) / 2)
const lane = computed(() => (sectionHeight.value - headingHeight) / streams.value)
const hasLabels = computed(() => lane.value >= 22 && size.value.width > 600)
const scale = computed(() => {
  const end = history.value?.frames.reduce((last, { delivered, sent }) => Math.max(last, delivered ?? sent), 1) ?? 1
  return createScale({ domain: [0, end] }, [], size.value.width / 200)
})
const left = computed(() => (hasLabels.value ? 110 : 28))
const x = (time: number): number => left.value + scale.value.share(time) * (size.value.width - left.value - 46)

const connections = computed(() => {
  const timeline = history.value
  const now = player.playhead.value
  if (timeline === undefined) return []
  const frameWidth = 0.7 * (x(timeline.interval * timeline.streams) - x(0))
  return transports.map(({ name, sender, metric }) => {
    const frames = framesAt(timeline, sender, now)
    return {
      name,
      result: `${player.recording.value?.measureAt(metric, now) ?? 0} of ${timeline.streams} streams stalled`,
      // There can be hundreds of frames, so they share one path.
      delivered: frames
        .filter(({ fate }) => fate === 'delivered')
        .map(
          ({ stream, until }) =>
            `M${x(until)} ${stream * lane.value}h${frameWidth}v${0.84 * lane.value}h${-frameWidth}z`,
        )
        .join(''),
      stalls: frames
        .filter(({ stall }) => stall > 0)
        .map(({ stream, stall, until, fate, isRepeated }) => ({
          bar: { x: x(until - stall), y: stream * lane.value, width: x(stall) - x(0), height: 0.84 * lane.value },
          isLost: isRepeated || fate === 'lost',
        })),
    }
  })
})
</script>

<template>
  <div ref="box" class="demo-view">
    <svg
      v-if="size.width > 0"
      class="figure view-figure"
      v-bind="size"
      role="img"
      :aria-label="connections.map(({ name, result }) => `${name}: ${result}.`).join(' ')"
    >
      <g
        v-for="({ name, result, delivered, stalls }, i) of connections"
        :key="name"
        :transform="`translate(0 ${headingHeight + i * sectionHeight})`"
      >
        <text :class="isWide ? 'huge-text' : 'bold-text'" x="10" y="-14">
          {{ name }}: <tspan :class="{ 'fill-bad': stalls.length > 0 }">{{ result }}</tspan>
        </text>
        <text v-if="hasLabels && delivered" class="fill-good" :x="size.width - 14" y="-12" text-anchor="end">
          frames delivered to the app
        </text>
        <text
          v-for="stream of hasLabels ? streams : 0"
          :key="stream"
          class="soft-text"
          x="10"
          :y="(stream - 0.58) * lane + 8"
        >
          stream {{ stream }}
        </text>
        <path class="fill-good" :d="delivered" opacity="0.55" />
        <g v-for="({ bar, isLost }, key) of stalls" :key>
          <rect class="fill-bad" v-bind="bar" />
          <text
            v-if="hasLabels && bar.width > (isWide ? 140 : 100)"
            class="inverse-text"
            :x="bar.x + bar.width - 8"
            :y="bar.y + bar.height / 2 + 7"
            text-anchor="end"
          >
            {{ isLost ? 'packet lost' : 'blocked' }}
          </text>
        </g>
      </g>
      <g :transform="`translate(0 ${size.height - axisHeight + 4})`" text-anchor="middle">
        <path
          class="axis"
          :d="`M${x(0)} 0H${size.width - 10}${scale.ticks.map(({ value }) => `M${x(value)} 0v7`).join('')}`"
        />
        <text v-for="{ value, text } of scale.ticks" :key="value" class="soft-text" :x="x(value)" y="29">
          {{ text }} ms
        </text>
      </g>
    </svg>
    <div v-if="!isPlain" class="view-actions">
      <button type="button" @click="player.perform('lose', { node: 0 })">Drop the next frame</button>
    </div>
  </div>
</template>

<style scoped>
.view-actions {
  inset: auto 10px 44px auto;
}
</style>
