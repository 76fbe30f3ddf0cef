<!-- A search network as a ring of users. The network view on top adds packets, name tags, and clicks. -->
<script setup lang="ts">
import { groupBy, type Tone } from '@peerlab/engine'
import { DemoNetwork, FigureArrow } from '@peerlab/ui/components'
import { between, packGrid, useSize } from '@peerlab/ui/figures'
import { valueOf, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import { countUpTo } from '../../../recording/recording.ts'
import { layOutUsers, type Link } from '../components/user-ring.ts'
import UserRing from '../components/UserRing.vue'
import { arrangeAround, countReceived } from './busiest-peer.ts'

const { player, focus, showsUserLinks } = defineProps<{
  player: Player
  active: boolean
  /** Shows only each user's last search, each node's traffic, or the messages of a search. Defaults to the first two. */
  focus?: 'outcomes' | 'load' | 'messages'
  /** In a network of equal peers, puts the busiest one in the middle with its links, and draws how one search starts. */
  showsUserLinks?: boolean
}>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const middleLabels = { directory: 'server', supernodes: 'supernodes', flat: 'no index', structured: 'shared index' }

const frame = ref<HTMLElement>()
const box = useSize(frame)
const data = computed(() => player.recording.value?.data)
const toneOf = (state: number): Tone => player.scenario.value.states[state]!.tone
const middle = computed(() => middleLabels[valueOf(player, 'architecture') as keyof typeof middleLabels])

const allLinks = computed(() => {
  const ends = data.value?.links ?? []
  return Array.from({ length: ends.length / 2 }, (_, i): Link => [ends[2 * i]!, ends[2 * i + 1]!])
})
const nodesEver = (tone: Tone): number[] => {
  const changes = player.original.value?.data.changes
  return [...(changes?.node.filter((_, i) => toneOf(changes.state[i]!) === tone) ?? [])]
}
const hubs = computed(() => 1 + Math.max(-1, ...nodesEver('special')))
const arrangement = computed(() => {
  if (!showsUserLinks || !data.value || hubs.value > 0) return undefined
  const counts = countReceived(player.original.value!.data, valueOf(player, 'killAt') as number)
  return arrangeAround(counts.indexOf(Math.max(...counts)), allLinks.value, new Set(nodesEver('dead')))
})
const layout = computed(() => {
  const isInMiddle = (node: number): boolean => node < hubs.value || node === arrangement.value?.center
  // Random links between users would only be a tangle, and the packets already show them.
  const links = allLinks.value.filter((link) => link.some(isInMiddle))
  const network = { size: data.value?.size ?? 0, hubs: hubs.value, links, ...arrangement.value }
  return layOutUsers(network, box.value.width, box.value.height)
})

/** A user keeps the outcome of its last completed search, unless it has since lost every node that it searches through. */
const tones = computed(() => {
  const { size, changes } = data.value!
  const showsOutcomes = focus === undefined || focus === 'outcomes'
  const latest = new Array<Tone>(size).fill('idle')
  for (const [i, node] of changes.node.subarray(0, countUpTo(changes.time, player.readout.value)).entries()) {
    const tone = toneOf(changes.state[i]!)
    if (tone !== 'second') latest[node] = tone
  }
  for (const [user, links] of groupBy(layout.value.links, (link) => Math.max(...link))) {
    const isCutOff =
      user >= layout.value.hubs &&
      links.every((link) => Math.min(...link) < layout.value.hubs && latest[Math.min(...link)] === 'dead')
    if (isCutOff && latest[user] !== 'dead') latest[user] = 'bad'
  }
  return latest.map((tone) => (showsOutcomes || tone === 'special' || tone === 'dead' ? tone : 'good'))
})

const pointOf = (node: number) => ({ x: layout.value.x[node]!, y: layout.value.y[node]! })
/** A user may have crashed a node on the search's path. */
const intact = computed(() =>
  arrangement.value?.search.flat().every((node) => tones.value[node] !== 'dead') ? arrangement.value : undefined,
)
const searchArrows = computed(() =>
  (intact.value?.search ?? []).map((link) => {
    const [from, to] = link.map(pointOf)
    return { x1: from!.x, y1: from!.y, x2: to!.x, y2: to!.y, gap: layout.value.radius + 2 }
  }),
)
const searchLabel = computed(() => {
  const link = intact.value?.labeledLink
  return link && between(pointOf(link[0]), pointOf(link[1]), 0.7)
})

/** Labels the leftmost link of the node in the middle, once that node is down. */
const lostLinksLabel = computed(() => {
  const center = arrangement.value?.center ?? 0
  if (!showsUserLinks || hubs.value > 1 || tones.value[center] !== 'dead') return undefined
  const [leftmost] = layout.value.links
    .flat()
    .map(pointOf)
    .sort((a, b) => a.x - b.x)
  return leftmost && between(pointOf(center), leftmost, 0.62)
})

/** The only user that hasn't finished a search is labeled in place. */
const loneIdleLabel = computed(() => {
  const idle = [...tones.value.keys()].filter((node) => tones.value[node] === 'idle')
  if (focus !== 'outcomes' || idle.length !== 1) return undefined
  const point = pointOf(idle[0]!)
  const isLeft = point.x < box.value.width / 2
  return { ...point, dx: isLeft ? 20 : -20, dy: 8, 'text-anchor': isLeft ? 'start' : 'end' }
})

/** A rare outcome is usually far from the label's corner, where the label would seem to name the wrong users. */
const outcomeLabels = computed(() => {
  const isRare = (tone: Tone): boolean => tones.value.filter((each) => each === tone).length < tones.value.length / 10
  return {
    good: 'search works',
    bad: isRare('bad') ? '' : 'search fails',
    dead: 'down',
    idle: isRare('idle') ? '' : 'no search yet',
  }
})

/** The area of each node's disc is proportional to its share of all received messages. */
const discs = computed(() => {
  const { x, y, width, height } = layout.value
  const counts = countReceived(data.value!, player.readout.value)
  const total = counts.reduce((sum, count) => sum + count, 0)
  return counts.map((count, node) => ({
    cx: x[node],
    cy: y[node],
    r: 0.3 * Math.min(width, height) * Math.sqrt(count / (total || 1)),
  }))
})

/** One envelope for each message of an average search. They shrink only when they no longer fit in the ring. */
const envelopes = computed(() => {
  const count = Math.round(player.recording.value!.measureAt('perSearch', player.readout.value) ?? 0)
  const { width, height } = box.value
  const side = Math.min(0.6 * Math.min(width, height), 24 * Math.ceil(Math.sqrt(count)))
  const { points, step } = packGrid(count, { x: width / 2, y: height / 2 + 8 }, 1.15 * side, 0.9 * side)
  const w = 0.4 * step
  const h = 0.3 * step
  const path = points.map(({ x, y }) => `M${x - w} ${y - h}H${x + w}V${y + h}H${x - w}zL${x} ${y}L${x + w} ${y - h}`)
  return { path: path.join(''), top: (points[0]?.y ?? height / 2) - 20 }
})
</script>

<template>
  <div ref="frame" class="search-load">
    <DemoNetwork
      v-bind="{ player, active }"
      :place="() => layout"
      is-overlay
      @why="(node, byKeyboard) => $emit('why', node, byKeyboard)"
    >
      <svg v-if="data && box.width > 0" class="figure view-figure" v-bind="box" aria-hidden="true">
        <g v-if="focus === undefined || focus === 'load'" :class="focus ? 'fill-bad' : 'fill-idle'" opacity="0.35">
          <circle v-for="(disc, node) of discs" :key="node" v-bind="disc" />
        </g>
        <FigureArrow v-for="(arrow, i) of searchArrows" :key="i" v-bind="arrow" />
        <text v-if="searchLabel" class="bold-text fill-good" v-bind="searchLabel" dy="-16" text-anchor="middle">
          one search
        </text>
        <text v-if="loneIdleLabel" class="soft-text halo-text" v-bind="loneIdleLabel">no search yet</text>
        <UserRing
          :layout="layout"
          :tones="tones"
          :middle="focus === 'messages' ? undefined : arrangement ? 'busiest peer' : middle"
          :labels="focus === 'outcomes' || (!focus && box.width > 480) ? outcomeLabels : {}"
        />
        <text v-if="lostLinksLabel" class="halo-text" v-bind="lostLinksLabel" dy="-18" text-anchor="middle">
          lost links
        </text>
        <text
          v-if="focus === 'load' && layout.hubs === 1"
          class="bold-text"
          :x="box.width / 2"
          :y="box.height / 2 - 46"
          text-anchor="middle"
        >
          traffic
        </text>
        <g v-if="focus === 'messages'">
          <path class="envelopes" :d="envelopes.path" />
          <text class="bold-text fill-bad" :x="box.width / 2" :y="envelopes.top" text-anchor="middle">one search</text>
        </g>
      </svg>
    </DemoNetwork>
  </div>
</template>

<style scoped>
.search-load {
  display: grid;
}
.envelopes {
  fill: none;
  stroke: var(--tone-bad);
  stroke-linejoin: round;
  stroke-width: 1.8;
}
</style>
