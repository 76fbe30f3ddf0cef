<!-- Plays a flood in the module's main picture. -->
<script setup lang="ts">
import { formatCount, useSize } from '@peerlab/ui/figures'
import { parameterOf, useStates, valueOf, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import type { Lane, Scene } from '../components/flood-scene.ts'
import FloodScene from '../components/FloodScene.vue'
import { bucketsOf, ratesAt, serverAt } from './flood-rates.ts'

const { player, isAveraged, hidesQueue, hidesInternals } = defineProps<{
  player: Player
  active: boolean
  /** True to show the mean rates since the flood started, instead of the current ones. */
  isAveraged?: boolean
  /** Leaves out the queue if there are buckets, for runs in which they keep it empty. */
  hidesQueue?: boolean
  /** Shows what goes unserved instead of the buckets and the queue, which we can't inspect in lab code. */
  hidesInternals?: boolean
}>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

interface RequestRates {
  readonly honest: number
  readonly flood: number
}

const describeView = (offered: RequestRates, served: RequestRates, waiting: number): string =>
  [
    `Each second, the server handles ${served.honest} of ${offered.honest} honest requests`,
    `and ${served.flood} of ${offered.flood} flood requests. Queue length: ${waiting}.`,
  ].join(' ')

const disguises: { readonly [source: string]: string } = {
  honest: 'forged honest IPs',
  'made-up': 'forged new IPs',
}

/** A longer queue is sampled. */
const maxSlots = 20
const minWidth = 540

const box = ref<HTMLElement>()
const boxSize = useSize(box)
/** The picture shrinks in a box that's too small for its labels. */
const size = computed(() => {
  const { width, height } = boxSize.value
  const scale = Math.min(1, width / minWidth, height / 320)
  return scale > 0 ? { width: width / scale, height: height / scale } : {}
})

const states = useStates(player)
const isFlooder = (node: number): boolean => states.value[node]?.id === 'flooder'
const parameter = (name: string): number => parameterOf(player, name)

const scene = computed((): Scene | undefined => {
  const recording = player.recording.value
  const time = player.readout.value
  const server = recording && serverAt(recording, time)
  if (!recording || !server) return undefined
  const { asked, served } = ratesAt(recording, time, isAveraged ? parameter('start') : undefined)
  const flooders = states.value.filter((_, node) => isFlooder(node)).length
  const fullRate = Math.max(
    parameter('flooders') * parameter('floodRate'),
    parameter('capacity'),
    asked.flood,
    asked.honest,
  )
  const source = flooders > 0 && valueOf(player, 'attack') === 'flood' ? String(valueOf(player, 'source')) : 'own'
  const hasOwnBuckets = server.limit === 'per-peer' && source !== 'honest'
  // An embed uses the system's font, in which the full labels may not fit beside the node.
  const isNarrow = boxSize.value.width > 0 && boxSize.value.width < minWidth
  const attackers = isNarrow ? 'attackers' : formatCount(flooders, 'attacker')
  const lane = (who: 'honest' | 'flood', name: string): Lane => ({
    name,
    note: `${isNarrow ? asked[who] : formatCount(asked[who], 'request')}/s`,
    tone: who === 'honest' ? 'good' : flooders > 0 ? 'bad' : 'idle',
    bucket: who === 'flood' && hasOwnBuckets ? 1 : 0,
    offered: asked[who] / fullRate,
    served: { share: served[who] / fullRate, note: `${served[who]}/s` },
    ...(hidesInternals && { unservedPerSec: Math.max(0, Number((asked[who] - served[who]).toFixed(1))) }),
  })
  const slotCount = Math.min(maxSlots, parameter('queue'))
  const slots = Array.from({ length: slotCount }, (_, i) => {
    const sender = server.queue[Math.floor((i * parameter('queue')) / slotCount)]
    return sender === undefined ? undefined : isFlooder(sender) ? 'bad' : 'good'
  })
  const queueLabel =
    (size.value.width ?? Infinity) < 600
      ? 'queue'
      : `queue ${Math.min(server.queue.length, parameter('queue'))}/${parameter('queue')}`
  const buckets = hidesInternals ? [] : bucketsOf(server, isFlooder)
  const showsQueue = !hidesInternals && !(hidesQueue && buckets.length > 0)
  return {
    ...size.value,
    label: describeView(asked, served, server.queue.length),
    lanes: [
      lane('honest', isNarrow ? 'honest' : 'honest peers'),
      lane('flood', ((size.value.width ?? 0) > 700 && disguises[source]) || attackers),
    ],
    buckets,
    ...(showsQueue && { queue: { label: queueLabel, slots } }),
  }
})
</script>

<template>
  <div class="demo-view flood-queues">
    <div ref="box" class="picture"><FloodScene v-if="scene" :scene="scene" /></div>
  </div>
</template>

<style scoped>
.picture {
  position: absolute;
  inset: 8px;
}
.picture > .figure {
  width: 100%;
  height: 100%;
}
</style>
