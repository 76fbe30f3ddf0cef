<!-- Follows ten consecutive requests to the token bucket that each one draws on. -->
<script setup lang="ts">
import { FigureNode, PacketTrail, ViewArea } from '@peerlab/ui/components'
import { useStates, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { bucketPath } from '../components/flood-scene.ts'
import { arrivalsOf, type Arrival } from './arrivals.ts'
import { serverAt } from './flood-rates.ts'

const { player, since = 0 } = defineProps<{
  player: Player
  active: boolean
  /** Leaves out the requests before this time, in ms. */
  since?: number
}>()

const rowCount = 10
const top = 40
const states = useStates(player)
const isFlooder = (node: number): boolean => states.value[node]?.id === 'flooder'
const nameOf = (node: number): string => `${isFlooder(node) ? 'attacker' : 'honest peer'} ${node}`
const limit = computed(() => valueOf(player, 'limit'))
/** The recording has no forged addresses, so we can't tell whose bucket a spoofed request used. */
const showsBuckets = computed(
  () => limit.value === 'overall' || (limit.value === 'per-peer' && valueOf(player, 'source') === 'own'),
)
const arrivals = computed(() => (player.recording.value ? arrivalsOf(player.recording.value.data) : []))
const shown = computed(() =>
  arrivals.value.filter(({ time }) => time >= since && time <= player.readout.value).slice(-rowCount),
)

function describeOutcome({ outcome }: Arrival): string {
  if (outcome === 'admitted') return limit.value === 'none' ? 'gets in' : 'takes a token'
  return outcome === 'refused' ? 'no token left' : 'queue is full'
}

/** Returns how full the bucket for a source address is, from 0 to 1. An unknown address gets a full one. */
function levelOf(source: number): number {
  const server = serverAt(player.recording.value!, player.readout.value)!
  const account = limit.value === 'overall' ? server : server.accounts.find(({ node }) => node === source)
  return Math.min(1, (account?.tokens ?? server.burst) / server.burst)
}

function layOut(width: number, height: number) {
  const pitch = (height - top) / rowCount
  const isShared = limit.value === 'overall'
  const size = isShared ? 0.2 * width : pitch
  const rowY = (row: number): number => top + (row + 0.5) * pitch
  return shown.value.map((arrival, row) => {
    const { sender } = arrival
    const firstUse = isShared ? 0 : shown.value.findIndex((each) => each.sender === sender)
    const to = { x: 0.68 * width, y: rowY(isShared ? 3.4 + row / 4 : firstUse) }
    const bucket = {
      transform: `translate(${to.x + 6 + size / 2} ${isShared ? rowY(4.5) : to.y}) scale(${size})`,
      size,
      level: levelOf(sender),
      name: isShared ? `one bucket: ${valueOf(player, 'allowed')} new tokens/s` : `${nameOf(sender)}’s bucket`,
      label: isShared ? { x: to.x, y: rowY(4.5) - size / 2 } : { x: to.x + size + 14, y: to.y },
    }
    const tone = isFlooder(sender) ? ('bad' as const) : ('good' as const)
    return { arrival, tone, y: rowY(row), to, bucket: firstUse === row && showsBuckets.value ? bucket : undefined }
  })
}
</script>

<template>
  <ViewArea
    v-slot="{ plan, width }"
    :layout="layOut"
    :label="`The latest requests. ${shown.map((each) => `${nameOf(each.sender)}: ${describeOutcome(each)}.`).join(' ')}`"
  >
    <text class="soft-text" y="22">requests, in the order that they arrive</text>
    <g v-for="{ arrival, tone, y, to, bucket } of plan" :key="y" dominant-baseline="central">
      <FigureNode :x="18" :y :tone />
      <text :class="`of-${tone}`" x="46" :y>
        {{ nameOf(arrival.sender) }}
      </text>
      <FigureNode :x="0.23 * width" :y :tone="arrival.outcome === 'admitted' ? 'second' : 'dead'" :r="13" />
      <text
        :class="
          arrival.outcome === 'admitted' ? 'bold-text of-second' : tone === 'good' ? 'bold-text of-good' : 'soft-text'
        "
        :x="0.23 * width + 24"
        :y
      >
        {{ describeOutcome(arrival) }}
      </text>
      <PacketTrail
        v-if="showsBuckets"
        :from="{ x: 0.4 * width, y }"
        :to
        :tone
        v-bind="arrival.outcome === 'refused' && tone === 'bad' ? { opacity: 0.35 } : { scale: 1.8 }"
      />
      <template v-if="bucket">
        <g :transform="bucket.transform">
          <path class="fill-second" :d="bucketPath(bucket.level)" />
          <path :d="bucketPath(1)" fill="none" stroke="var(--ink)" :stroke-width="3 / bucket.size" />
        </g>
        <text v-bind="bucket.label">{{ bucket.name }}</text>
      </template>
    </g>
  </ViewArea>
</template>
