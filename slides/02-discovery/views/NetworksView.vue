<!-- The nodes in order of arrival, below the bootnode that each one dialed, and the networks that they form. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { spreadLabels } from '@peerlab/ui/charts'
import { NodeTags } from '@peerlab/ui/components'
import { colorOf, mark, useSize } from '@peerlab/ui/figures'
import { parameterOf, useStates, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import NodeRow from '../components/NodeRow.vue'
import { levelsOf, networksAt, untangle } from './networks.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()

const box = ref<HTMLElement>()
const size = useSize(box)
const isWide = computed(() => size.value.width > 800)
const width = computed(() => size.value.width - 16)
const rowY = computed(() => 80 + 0.16 * size.value.height)
const maxDepth = computed(() => size.value.height - rowY.value - (isWide.value ? 104 : 124))
const states = useStates(player)
const bootnodeCount = computed(() => parameterOf(player, 'bootnodes'))
const x = (node: number): number =>
  (width.value * (node - bootnodeCount.value + 0.5)) / (states.value.length - bootnodeCount.value)
/** The bootnodes are the band at the top, so their tags go on its left end. */
const places = computed(() => ({
  ...size.value,
  radius: 17,
  x: Float32Array.from(states.value, (_, node) => (node < bootnodeCount.value ? 70 + 130 * node : 8 + x(node))),
  y: Float32Array.from(states.value, (_, node) => (node < bootnodeCount.value ? 43 : rowY.value)),
}))

const networks = computed(() => networksAt(player.recording.value!, player.scenario.value, player.readout.value))

/** The first crash of a bootnode so far. */
const firstCrash = computed(() =>
  player.spec.value.actions?.find(
    ({ time, input }) =>
      time < player.readout.value && input.action === 'crash' && Number(input.with?.['node']) < bootnodeCount.value,
  ),
)

/** The oldest network, any later ones, and the isolated nodes. */
const groups = computed(() => {
  const { components } = networks.value
  const [first = [], ...later] = components.filter(({ length }) => length > 1)
  const isJoining = !firstCrash.value && player.readout.value < player.end.value
  const all: { nodes: readonly number[]; tone: Tone; text: string }[] = [
    { nodes: first, tone: 'good', text: later.length > 0 ? 'in one network' : 'connected' },
    { nodes: later.flat(), tone: 'second', text: later.length > 1 ? `in ${later.length} others` : 'in another' },
    {
      nodes: components.filter(({ length }) => length === 1).flat(),
      tone: isJoining ? 'idle' : 'bad',
      text: isJoining ? 'joining' : 'isolated',
    },
  ]
  const shown = all.filter(({ nodes }) => nodes.length > 0)
  const room = isWide.value ? 330 : 116
  const centers = spreadLabels(
    shown.map(({ nodes }) => Math.max(room / 2, x((nodes[0]! + nodes.at(-1)!) / 2))),
    room,
    width.value - room / 2,
  )
  return shown.map((group, i) => ({ ...group, x: centers[i]! }))
})

const nodeTones = computed(() => {
  // Orange means isolated here, so an attacker gets the cross of a node that's no use as a peer.
  const tones = states.value.map(({ tone }): Tone => (tone === 'bad' ? 'dead' : tone))
  for (const { nodes, tone } of groups.value) for (const node of nodes) tones[node] = tone
  return tones
})

const isSplit = computed(() => firstCrash.value && groups.value.some(({ tone }) => tone === 'second'))

/** A longer link is a deeper arc, so that it clears those inside it. Links of one tone share a path. */
const links = computed(() => {
  const pairs = isSplit.value ? untangle(networks.value) : networks.value.links
  const levels = levelsOf(pairs)
  const deepest = Math.max(5, ...levels)
  const paths = new Map<Tone, string>()
  for (const [i, link] of pairs.entries()) {
    const left = x(Math.min(...link))
    const span = x(Math.max(...link)) - left
    const depth = 28 + ((maxDepth.value - 28) * (levels[i]! - 1)) / (deepest - 1)
    const tone = nodeTones.value[link[0]]!
    paths.set(tone, `${paths.get(tone) ?? ''}M${left} 0a${span / 2} ${depth} 0 0 0 ${span} 0`)
  }
  return [...paths]
})

/** One band for the nodes that had joined when a bootnode first crashed, and another for the rest. */
const bands = computed(() => {
  const first = bootnodeCount.value
  const end = states.value.length
  const crash = firstCrash.value
  if (crash === undefined) return [bandOf(first, end, first > 1 ? `${first} bootnodes` : 'one bootnode', true)]
  const lastJoined = player.recording
    .value!.statesAt(crash.time)
    .findLastIndex((state) => player.scenario.value.states[state]!.id === 'connected')
  const split = Math.max(first, lastJoined + 1)
  const upCount = states.value.filter(({ id }) => id === 'bootnode').length
  const status =
    upCount === 0
      ? 'bootnode crashed'
      : upCount === first
        ? isWide.value
          ? 'restarted with an empty list'
          : 'bootnode restarted'
        : `${upCount} of ${first} still up`
  if (split === first || split === end) return [bandOf(first, end, status, upCount > 0)]
  return [bandOf(first, split, 'bootnode up', true), bandOf(split, end, status, upCount > 0)]
})

function bandOf(from: number, to: number, text: string, isUp: boolean) {
  const recording = player.recording.value!
  const dialers = networks.value.components.flat().filter((node) => node >= from && node < to)
  const hasLink = (node: number): boolean => (recording.connected?.at(node, player.readout.value).length ?? 0) > 0
  const lines = dialers.filter(hasLink).map((node) => `M${x(node)} 100V${rowY.value}`)
  const failures = dialers
    .filter((node) => !isUp && nodeTones.value[node] === 'bad')
    .map((node) => `M${x(node)} ${rowY.value - 16}V124${mark('dead', x(node), 112, 12)}`)
  return {
    failures,
    failedWidth: x(from + failures.length) - x(from),
    left: x(from - 0.5) + 2,
    width: x(to) - x(from) - 4,
    text,
    isUp,
    lines: isUp ? lines.join('') : '',
  }
}
</script>

<template>
  <div ref="box" class="demo-view">
    <svg
      v-if="size.width > 0 && states.length > bootnodeCount"
      class="figure view-figure"
      v-bind="size"
      role="img"
      :aria-label="`Nodes in order of arrival: ${groups.map(({ nodes, text }) => `${nodes.length} ${text}`).join(', ')}`"
    >
      <g transform="translate(8 0)" text-anchor="middle">
        <text class="soft-text" y="30" text-anchor="start">
          {{ isSplit ? 'each network as a tree' : 'nodes in order of arrival →' }}
        </text>
        <g v-for="band of bands" :key="band.left">
          <path :d="band.lines" stroke="var(--tone-special)" stroke-width="1.5" />
          <path :d="band.failures.join('')" stroke="var(--tone-bad)" stroke-width="2.5" />
          <text
            v-if="band.failedWidth > 560"
            class="big-text fill-bad"
            :x="band.left + band.failedWidth / 2"
            :y="rowY + 120"
          >
            the only address they know is dead
          </text>
          <rect
            :class="band.isUp ? 'fill-special' : 'formula'"
            :x="band.left"
            y="46"
            :width="band.width"
            height="54"
            rx="10"
          />
          <text :class="{ 'inverse-text': band.isUp, 'big-text': isWide }" :x="band.left + band.width / 2" y="82">
            {{ band.text }}
          </text>
        </g>
        <rect
          v-for="{ nodes, tone } of groups.filter((group) => group.tone !== 'idle')"
          :key="`area ${tone}`"
          :class="`fill-${tone}`"
          :x="x(nodes[0]! - 0.45)"
          :y="rowY - 22"
          :width="x(Math.max(...nodes) + 0.9) - x(nodes[0]!)"
          :height="Math.max(0, maxDepth + 32)"
          rx="10"
          opacity="0.1"
        />
        <NodeRow
          marks-isolated
          :tones="nodeTones.slice(bootnodeCount)"
          :width
          :depth="0"
          :transform="`translate(0 ${rowY})`"
        >
          <path v-for="[tone, d] of links" :key="tone" :d :stroke="colorOf(tone)" stroke-width="2.5" fill="none" />
        </NodeRow>
        <g
          v-for="group of groups"
          :key="group.tone"
          :transform="`translate(${group.x} ${size.height - (isWide ? 48 : 70)})`"
        >
          <text class="huge-text" :class="`fill-${group.tone}`">
            {{ group.nodes.length }} {{ isWide ? group.text : '' }}
          </text>
          <text v-if="!isWide" :class="`fill-${group.tone}`" y="26">{{ group.text }}</text>
        </g>
        <text v-if="links.length > 0" class="soft-text" :x="width" :y="size.height - 8" text-anchor="end">
          redundant links not drawn
        </text>
      </g>
    </svg>
    <NodeTags :places />
  </div>
</template>
