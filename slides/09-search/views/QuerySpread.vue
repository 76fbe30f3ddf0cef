<!-- One search as a tree that grows outward from the requester. Nodes that it hasn't reached wait on the rim. -->
<script setup lang="ts">
import type { SearchHistory } from '@peerlab/engine/scenarios'
import { FigureCallout, FigureNode } from '@peerlab/ui/components'
import { calloutTo, mark, type Point } from '@peerlab/ui/figures'
import { useStates, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { maxQueries, queriesOf, queryTree, type Branch } from './query-tree.ts'

const { player, search, width, height } = defineProps<{
  player: Player
  search: SearchHistory[number]
  width: number
  height: number
}>()

const indexLabels = { index: 'index', supernodes: 'supernode' } as { readonly [way: string]: string }

const maxOnRim = 400
const labelHeight = 40

const states = useStates(player)
const way = computed(() => String(valueOf(player, 'way')))
const data = computed(() => player.recording.value!.data)
const queries = computed(() => queriesOf(data.value, search))
const tree = computed(() => queryTree(data.value, search.node, queries.value))
/** Floods share a scale, so that a higher TTL visibly reaches farther. */
const rimHops = computed(() => 0.7 + Math.max(way.value in indexLabels ? 1 : 5, ...tree.value.map(({ hops }) => hops)))
const r = computed(() => (data.value.size > 100 && width < 640 ? 3 : 5))
const hasSong = ({ node }: { readonly node: number }): boolean => states.value[node]?.id === 'holder'
/** Turns the picture so that a node with the song is at the top right, next to its label. An index stays on top. */
const rotation = computed(() => {
  if (way.value in indexLabels) return 0
  const onRim = states.value.findIndex(({ id }) => id === 'holder') / Math.min(data.value.size, maxOnRim)
  return 5 / 8 - (tree.value.find(hasSong)?.turn ?? onRim)
})

function place({ hops, turn }: Pick<Branch, 'hops' | 'turn'>): Point {
  const reach = (hops / rimHops.value) ** 0.75
  const angle = 2 * Math.PI * (turn + rotation.value)
  return {
    x: width / 2 - reach * (width / 2 - 12) * Math.sin(angle),
    y: height / 2 + reach * (height / 2 - labelHeight) * Math.cos(angle),
  }
}

const picture = computed(() => {
  const hasArrived = (time: number): boolean => time <= player.readout.value
  const reached = tree.value
    .filter(({ arrivals }) => hasArrived(arrivals[0]!))
    .map((branch) => ({ ...branch, ...place(branch) }))
  const reachedNodes = new Set(reached.map(({ node }) => node))
  const rimCount = queries.value.length < maxQueries ? Math.min(data.value.size, maxOnRim) : 0
  const rim = Array.from({ length: rimCount }, (_, node) => ({
    node,
    ...place({ hops: rimHops.value, turn: node / rimCount }),
  })).filter(({ node }) => !reachedNodes.has(node))
  const queried = reached.slice(1)
  return {
    lines: queried.map(({ x, y, parent }) => `M${x} ${y}L${place(parent!).x} ${place(parent!).y}`).join(''),
    queried: queried.filter((each) => !hasSong(each)),
    skipped: rim.filter((each) => !hasSong(each)),
    holders: [...reached, ...rim].filter(hasSong),
    duplicates: reached.flatMap(({ x, y, arrivals }) =>
      arrivals
        .slice(1)
        .filter(hasArrived)
        .map((_, i) => ({ x: x + 2.3 * r.value * Math.sin(i), y: y - 2.3 * r.value * Math.cos(i) })),
    ),
  }
})

/** Each corner names one kind of mark, and points at the nearest one. */
const callouts = computed(() => {
  const { holders, queried, skipped, duplicates } = picture.value
  const corners = [
    { marks: holders, text: 'has the song', tone: 'good', x: width, y: 30, anchor: 'end' },
    { marks: queried, text: indexLabels[way.value] ?? 'queried', tone: 'second', x: 0, y: 30, anchor: 'start' },
    { marks: skipped, text: 'not queried', tone: 'idle', x: 0, y: height, anchor: 'start' },
    { marks: duplicates, text: 'duplicate', tone: 'bad', x: width, y: height, anchor: 'end' },
  ] as const
  // A line to a small mark beside a holder would seem to point at the holder.
  const isClear = ({ x, y }: Point): boolean =>
    holders.every((each) => Math.hypot(each.x - x, each.y - y) > 4.5 * r.value)
  return corners.flatMap(({ marks, ...corner }) =>
    calloutTo(marks.some(isClear) ? marks.filter(isClear) : marks, corner),
  )
})
const marksOf = (points: readonly Point[], tone: 'good' | 'bad', radius: number): string =>
  points.map(({ x, y }) => mark(tone, x, y, radius)).join('')
</script>

<template>
  <path class="queries" :d="picture.lines" :stroke-width="r / 2" />
  <path class="link" :d="marksOf(picture.skipped, 'good', r - 1)" />
  <path
    class="queries"
    :d="picture.queried.map(({ x, y }) => `M${x} ${y}h0`).join('')"
    :stroke-width="way in indexLabels ? 20 : 2 * r"
  />
  <path class="fill-bad" :d="marksOf(picture.duplicates, 'bad', r)" />
  <path class="fill-good" :d="marksOf(picture.holders, 'good', 2 * r + 2)" />
  <!-- Drawn over the marks, so that a line doesn't seem to end at the first mark that it crosses. -->
  <FigureCallout v-for="{ text, ...callout } of callouts" :key="text" v-bind="callout"
    ><tspan>{{ text }}</tspan></FigureCallout
  >
  <FigureNode tone="special" :x="width / 2" :y="height / 2" :r="9" />
  <text class="of-special bold-text requester" :x="width / 2" :y="height / 2 + 30" text-anchor="middle">you</text>
  <text v-if="queries.length === maxQueries" class="soft-text" :y="height"
    >first {{ maxQueries.toLocaleString('en') }} queries</text
  >
</template>

<style scoped>
.queries {
  stroke: var(--tone-second);
  stroke-linecap: square;
}
.requester {
  paint-order: stroke;
  stroke: var(--paper);
  stroke-linejoin: round;
  stroke-width: 6px;
}
</style>
