<!-- The latest rumor as rings of hops. The network view on top adds packets, name tags, and clicks. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { DemoNetwork } from '@peerlab/ui/components'
import { between, formatCount, useSize, type Point } from '@peerlab/ui/figures'
import { parameterOf, useStates, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import HopRings from '../components/HopRings.vue'
import { layOutSpreading } from '../components/ring-layout.ts'
import { placeByArrival } from './arrival-order.ts'
import { hasRumor, publicationsOf, spreadOf } from './spread.ts'

const { player, hidesDuplicates, sendLineY, minRings } = defineProps<{
  player: Player
  active: boolean
  hidesDuplicates?: boolean
  /** Spells out the forwarding rule in a corner. */
  showsFanout?: boolean
  /** For a tree to the right of its code: how far down the view the line that calls `send()` is, in pixels. */
  sendLineY?: number
  /** Draws at least this many rings, so that runs side by side share a scale. */
  minRings?: number
}>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

/** A larger tree is too slow to animate as SVG, so we only sort its peers by arrival. */
const maxPeers = 2000

const frame = ref<HTMLElement>()
const box = useSize(frame)
const states = useStates(player)
const data = computed(() => {
  const recorded = player.recording.value?.data
  return recorded && recorded.size <= maxPeers ? recorded : undefined
})
const publications = computed(() => (data.value ? publicationsOf(data.value, player.scenario.value.states) : []))
const latest = computed(() =>
  Math.max(
    0,
    publications.value.findLastIndex(([time]) => time <= player.readout.value),
  ),
)
const spread = computed(() => data.value && spreadOf(data.value, player.scenario.value.states, latest.value))
const layOut = computed(() => {
  if (!spread.value) return undefined
  const { publisher, parents, deadEnds } = spread.value
  const tree = { publisher, parents: parents.map((parent, peer) => parent ?? deadEnds.get(peer)) }
  return layOutSpreading(tree, box.value.width, box.value.height, minRings)
})
const layout = computed(() =>
  layOut.value?.(
    (peer) => spread.value!.sentAt.get(peer)! < player.readout.value || hasRumor(states.value[peer]?.tone),
  ),
)
const place: typeof placeByArrival = (...args) => layout.value ?? placeByArrival(...args)

/** When a run's only duplicate is also its last packet, as with a fanout of 1, this traces the copy that ended it. */
const lastCopy = computed(() => {
  if (!data.value || !layout.value || hidesDuplicates || box.value.width < 600) return undefined
  const { from, to, arrival } = data.value.packets
  const [time, ...others] = spread.value!.duplicates.flat()
  if (time === undefined || others.length > 0 || time !== arrival.at(-1) || time > player.readout.value)
    return undefined
  const { x, y, radius } = layout.value
  const sender = from.at(-1)!
  const receiver = to.at(-1)!
  const bend = { x: (x[sender]! + x[receiver]!) / 2, y: y[receiver]! + 130 }
  return `M${x[sender]} ${y[sender]! + radius}Q${bend.x} ${bend.y} ${x[receiver]} ${y[receiver]! + 2.5 * radius}`
})

/** The middle of the leftmost delivery below the publisher, which a leader can reach without crossing the tree. */
const firstCopy = computed(() => {
  if (!sendLineY || !layout.value) return undefined
  const { x, y, tree, height } = layout.value
  const pointOf = (peer: number): Point => ({ x: x[peer]!, y: y[peer]! })
  return tree.parents
    .flatMap((parent, peer) =>
      parent !== undefined && hasRumor(states.value[peer]?.tone) ? [between(pointOf(parent), pointOf(peer), 0.5)] : [],
    )
    .filter((middle) => middle.y > height / 2)
    .sort((a, b) => a.x - b.x)[0]
})
const hasReachedAll = computed(() => states.value.every(({ tone }) => hasRumor(tone)))

const picture = computed(() => {
  if (!spread.value || !layout.value || box.value.width === 0) return undefined
  const { fetched, duplicates: arrivals } = spread.value
  const tones = states.value.map(({ tone }, peer): Tone => {
    // Here, a diamond is always a duplicate, so a peer without mesh links looks like any other that's waiting.
    if (tone === 'bad') return 'idle'
    return tone === 'good' && fetched.has(peer) ? 'second' : tone
  })
  const duplicates = hidesDuplicates
    ? []
    : arrivals.map((times) => times.filter((time) => time <= player.readout.value).length)
  const count = (tone: Tone): number => tones.filter((each) => each === tone).length
  const labels = {
    idle: `${count('idle')} ${box.value.width < 600 ? 'waiting' : 'unreached'}`,
    dead: `${count('dead')} crashed`,
    bad: lastCopy.value
      ? ''
      : formatCount(
          duplicates.reduce((sum, each) => sum + each, 0),
          'duplicate',
        ),
    second: `${count('second')} fetched it`,
    special: box.value.width < 500 && !sendLineY ? '' : 'publisher',
    // On a small ring, this label would cover the publisher or its name.
    ring:
      sendLineY || (layout.value.rings.at(-1)?.rx ?? 0) < (box.value.width < 500 ? 80 : 200)
        ? ''
        : `hop ${layout.value.rings.length}`,
  }
  return { layout: layout.value, tones, duplicates, labels }
})
</script>

<template>
  <div ref="frame" class="rumor-rings">
    <DemoNetwork
      v-bind="{ player, active, place }"
      :is-overlay="layout !== undefined"
      @why="(node, byKeyboard) => $emit('why', node, byKeyboard)"
    >
      <HopRings v-if="picture" class="view-figure" v-bind="picture" aria-hidden="true">
        <g v-if="lastCopy" text-anchor="middle">
          <path class="attack" :d="lastCopy" stroke-dasharray="4 8" />
          <text class="bold-text halo-text fill-bad" :y="box.height / 2 + 108">
            <tspan :x="0.6 * box.width">a duplicate isn’t forwarded,</tspan>
            <tspan :x="0.6 * box.width" dy="1.2em">so the rumor ends</tspan>
          </text>
        </g>
        <g v-if="firstCopy" class="view-finding">
          <path class="leader" :d="`M0 ${sendLineY}H120L${firstCopy.x} ${firstCopy.y}`" />
          <text class="bold-text halo-text fill-good" x="10" :y="sendLineY" dy="28">first copy</text>
          <text
            class="soft-text"
            :x="box.width / 2"
            :y="box.height / 2 - picture.layout.rings.at(-1)!.ry - 8"
            text-anchor="middle"
          >
            hop {{ picture.layout.rings.length }}
          </text>
        </g>
        <text
          v-if="sendLineY && hasReachedAll"
          class="huge-text fill-good"
          text-anchor="middle"
          x="50%"
          :y="box.height - 12"
        >
          all {{ states.length }} reached
        </text>
        <text v-if="showsFanout" y="22" text-anchor="end">
          <tspan :x="box.width">each peer tells {{ parameterOf(player, 'fanout') }}</tspan>
          <tspan :x="box.width" dy="1.1em">at random</tspan>
        </text>
      </HopRings>
    </DemoNetwork>
  </div>
</template>

<style scoped>
.rumor-rings {
  display: grid;
}
.leader {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2;
}
</style>
