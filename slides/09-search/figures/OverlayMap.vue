<!-- The chapter's picture: 40 laptops, the songs that they store, and the path of a search. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { PictureIcon, TapTarget } from '@peerlab/ui/components'
import { between, facts, type MovingPacket, type Point } from '@peerlab/ui/figures'
import { isQuery, type Probe } from './blind-search.ts'
import { links, nodes, positionOf } from './overlay.ts'

const {
  isNarrow,
  requester,
  holders = [],
  rareHolders = [],
  probes = [],
} = defineProps<{
  isNarrow: boolean
  requester?: number
  holders?: readonly number[]
  /** The nodes that store a second song. */
  rareHolders?: readonly number[]
  probes?: readonly Probe[]
  packets?: readonly MovingPacket[]
  /** Turns the nodes into buttons with these names. */
  labelOf?: (node: number) => string
}>()
defineEmits<{ press: [node: number] }>()

const at = (node: number): Point => positionOf(node, isNarrow)
const line = (from: number, to: number): string => `M${at(from).x} ${at(from).y}L${at(to).x} ${at(to).y}`
const pathOf = (isDuplicate: boolean): string =>
  probes
    .filter((probe) => probe.isDuplicate === isDuplicate)
    .map(({ from, to }) => line(from, to))
    .join('')
const note = 'M2 3V-8l5 3M2 3a2.5 2 0 1 0 0 .1'
const star = 'M0-7l1.5 4H6L2.5 0l1 4L0 1.5-3.5 4l1-4L-6-3h4.5z'

function toneOf(node: number): Tone {
  if (holders.includes(node)) return 'good'
  if (node === requester || rareHolders.includes(node)) return 'special'
  return probes.some(({ to }) => to === node) ? 'second' : 'idle'
}

const stateOf = (node: number): string => facts(node === requester && 'you', toneOf(node) === 'second' && 'probed')
</script>

<template>
  <path class="link" opacity="0.5" :d="links.map((link) => line(...link)).join('')" />
  <path :d="pathOf(true)" stroke="var(--tone-bad)" stroke-width="2" stroke-dasharray="2 5" />
  <path class="names" :d="pathOf(false)" />

  <component
    :is="labelOf ? TapTarget : 'g'"
    v-for="node of nodes"
    :key="node"
    :label="labelOf?.(node)"
    :state="labelOf && stateOf(node)"
    :transform="`translate(${at(node).x} ${at(node).y})`"
    @press="$emit('press', node)"
  >
    <circle r="23" :fill="node === requester ? 'var(--tone-special)' : 'transparent'" opacity="0.2" />
    <PictureIcon
      shape="laptop"
      :tone="toneOf(node)"
      :is-filled="['good', 'special'].includes(toneOf(node))"
      :scale="['good', 'special'].includes(toneOf(node)) ? 1 : 0.75"
    />
    <path
      v-if="holders.includes(node) || rareHolders.includes(node)"
      :d="holders.includes(node) ? note : star"
      fill="var(--panel)"
      stroke="var(--panel)"
      stroke-width="1.5"
    />
  </component>
  <g pointer-events="none">
    <PictureIcon
      v-for="{ id, from, to, progress, message } of packets"
      :key="id"
      v-bind="between(at(from), at(to), progress)"
      shape="envelope"
      :scale="0.65"
      :tone="isQuery(message) ? 'second' : message.type === 'hit' ? 'good' : 'idle'"
    />
    <text
      v-if="requester !== undefined"
      class="bold-text halo-text fill-special"
      v-bind="at(requester)"
      dy="28"
      text-anchor="middle"
      >you</text
    >
  </g>
</template>
