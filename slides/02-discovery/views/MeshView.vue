<!-- Every connection of a run, with the bootnodes beside the mesh. Links that are new since the previous beat stand out. -->
<script setup lang="ts">
import { topologyFromEdges } from '@peerlab/engine'
import { FigureCallout, FigureNode, NodeTags, ViewArea } from '@peerlab/ui/components'
import { between, calloutTo, polyline, type Point } from '@peerlab/ui/figures'
import { parameterOf, useBeatRuns, useStates, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { layOut } from '../../../recording/layout.ts'
import { connectionsAt, type Connection } from './connections.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const bootnodeX = 70
const maxRadius = 24

const states = useStates(player)
const runs = useBeatRuns(player)
const bootnodeCount = computed(() => parameterOf(player, 'bootnodes'))
const joinsPeers = ({ from, to }: Connection): boolean => Math.min(from, to) >= bootnodeCount.value
const keyOf = ({ from, to }: Connection): string => `${Math.min(from, to)}-${Math.max(from, to)}`

/** We lay out the links at the end of the run, so that no node moves while it plays. */
const positions = computed(() => {
  const recording = player.original.value
  if (!recording) return []
  const first = bootnodeCount.value
  const edges = connectionsAt(recording, recording.data.end)
    .filter(joinsPeers)
    .map(({ from, to }): [number, number] => [from - first, to - first])
  return layOut(topologyFromEdges(recording.data.size - first, edges), 'random')
})

const links = computed(() => {
  const all = player.recording.value ? connectionsAt(player.recording.value, player.readout.value) : []
  const live = all.filter(({ isMutual }) => isMutual)
  const previous = runs.value.at(-2)
  const isSameRun =
    previous !== undefined && previous.recording.data.fingerprint === player.recording.value?.data.fingerprint
  const earlier = new Set((isSameRun ? connectionsAt(previous.recording, previous.time) : live).map(keyOf))
  return {
    toBootnodes: live.filter((link) => !joinsPeers(link)),
    kept: live.filter((link) => joinsPeers(link) && earlier.has(keyOf(link))),
    added: live.filter((link) => joinsPeers(link) && !earlier.has(keyOf(link))),
  }
})
const isBootnodeUp = computed(() => states.value.some(({ id }) => id === 'bootnode'))
const label = computed(() => {
  const { kept, added } = links.value
  return `The bootnode is ${isBootnodeUp.value ? 'up' : 'down'}. The other nodes have ${kept.length + added.length} links to each other, and ${added.length} of those are new.`
})

function layout(width: number, height: number) {
  const radius = Math.min(maxRadius, Math.sqrt((width * height) / states.value.length) / 6)
  const left = Math.max(2 * bootnodeX, 0.24 * width)
  function pointOf(node: number): Point {
    const peer = node - bootnodeCount.value
    if (peer < 0) return { x: bootnodeX, y: (height * (node + 0.5)) / bootnodeCount.value }
    return {
      x: left + positions.value[2 * peer]! * (width - left - radius),
      y: radius + positions.value[2 * peer + 1]! * (height - 2 * radius),
    }
  }
  const pathOf = (connections: readonly Connection[]): string =>
    connections.map(({ from, to }) => polyline([pointOf(from), pointOf(to)])).join('')
  const middleOf = ({ from, to }: Connection): Point => between(pointOf(from), pointOf(to), 0.5)
  const { kept, added } = links.value
  const callouts = [
    ...calloutTo(kept.map(middleOf), { x: left, y: 0.16 * height, tone: 'good' as const, text: 'old links stay' }),
    ...calloutTo(added.map(middleOf), { x: left - 100, y: height - 8, tone: 'second' as const, text: 'new links' }),
  ]
  const points = states.value.map((_, node) => pointOf(node))
  const places = {
    width,
    height,
    radius,
    radiusOf: (node: number) => (node < bootnodeCount.value ? 1.5 : 1) * radius,
    x: Float32Array.from(points, ({ x }) => x),
    y: Float32Array.from(points, ({ y }) => y),
  }
  return { radius, places, pointOf, pathOf, callouts: added.length > 0 ? callouts : [] }
}
</script>

<template>
  <ViewArea :label :layout>
    <template #default="{ plan: { radius, pointOf, pathOf, callouts } }">
      <path :d="pathOf(links.toBootnodes)" stroke="var(--tone-special)" :stroke-width="radius / 12" opacity="0.55" />
      <path :d="pathOf(links.kept)" stroke="var(--tone-good)" :stroke-width="radius / 4" />
      <path :d="pathOf(links.added)" stroke="var(--tone-second)" :stroke-width="radius / 6" stroke-dasharray="14 6" />
      <g v-for="({ id, tone }, node) of states" :key="node" @click="$emit('why', node, false)">
        <template v-if="node < bootnodeCount">
          <circle :cx="bootnodeX" :cy="pointOf(node).y" :r="1.8 * radius" fill="var(--paper)" />
          <FigureNode class="bootnode" v-bind="pointOf(node)" :r="1.5 * radius" :tone />
          <g class="labels" text-anchor="middle" :transform="`translate(0 ${1.8 * radius})`">
            <text class="halo-text" :class="{ 'fill-special': id !== 'down' }" v-bind="pointOf(node)" dy="1.2em"
              >bootnode</text
            >
            <text v-if="id === 'down'" v-bind="pointOf(node)" dy="2.4em">is down</text>
          </g>
        </template>
        <FigureNode v-else v-bind="pointOf(node)" :r="radius" :tone="tone === 'second' ? 'idle' : tone" />
      </g>
      <g class="labels">
        <FigureCallout v-for="{ text, ...callout } of callouts" :key="text" v-bind="callout">{{ text }}</FigureCallout>
      </g>
    </template>
    <template #overlay="{ plan }"><NodeTags :places="plan.places" /></template>
  </ViewArea>
</template>

<style scoped>
.labels {
  font-weight: 700;
}
.beat-stage .labels {
  --view-font: 30px;
}
.bootnode :deep(.dead) {
  stroke-width: 9;
}
</style>
