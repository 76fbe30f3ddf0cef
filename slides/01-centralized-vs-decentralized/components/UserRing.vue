<!-- The module's main picture: a ring of users, with whatever they depend on in the middle. It goes in an `svg.figure`. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { CornerLabel, FigureNode } from '@peerlab/ui/components'
import { failureMark, polyline, toneName, type Point } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { keyByToneName } from '../../../recording/tones.ts'
import type { UserRingLayout } from './user-ring.ts'

const {
  layout,
  tones,
  labels = {},
} = defineProps<{
  layout: UserRingLayout
  /** Each node's state. Tone `bad` is a node that's failing. */
  tones: readonly Tone[]
  /** The label in the middle of the ring. */
  middle?: string | undefined
  /** Labels that each point to one node of their tone. */
  labels?: { readonly [tone in Tone]?: string } | undefined
}>()

const corners = { dead: 'top-left', good: 'top-right', bad: 'bottom-left', idle: 'bottom-right' } as const

const pointOf = (node: number): Point => ({ x: layout.x[node]!, y: layout.y[node]! })
const pointsOf = (tone: Tone): Point[] =>
  [...tones.keys()].filter((node) => toneName(tones[node]!) === tone).map(pointOf)
const isHub = (node: number): boolean => node < layout.hubs || node === layout.center
const hasOneHub = computed(() => layout.hubs === 1 || layout.center !== undefined)
/** A line from the corner to a hub would cross the ring, so a hub that's down is labeled in place. */
const deadHub = computed(() => tones.findLastIndex((tone, node) => tone === 'dead' && isHub(node)))
const hubRadius = computed(() => layout.radiusOf(layout.center ?? 0))
const linksWhere = (isBroken: boolean): string =>
  layout.links
    .filter((link) => link.some((node) => tones[node] === 'dead') === isBroken)
    .map((link) => polyline(link.map(pointOf)))
    .join('')
</script>

<template>
  <g class="user-ring" :class="{ 'has-center': layout.center !== undefined }">
    <path class="link" :d="linksWhere(false)" />
    <path class="link" :d="linksWhere(true)" stroke-dasharray="2 7" />
    <CornerLabel
      v-for="(corner, tone) in corners"
      :key="tone"
      v-bind="{ corner, tone }"
      :box="layout"
      :points="pointsOf(tone)"
      :obstacles="[...tones.keys()].filter((node) => toneName(tones[node]!) !== tone).map(pointOf)"
      :text="tone === 'dead' && deadHub >= 0 ? undefined : keyByToneName(labels)[tone]"
    />
    <g v-for="(tone, node) of tones" :key="node" :class="{ hub: isHub(node) }">
      <circle v-if="isHub(node)" class="ground" :cx="layout.x[node]" :cy="layout.y[node]" :r="1.25 * hubRadius" />
      <path
        v-if="toneName(tone) === 'bad'"
        class="attack"
        :d="failureMark(layout.x[node]!, layout.y[node]!, layout.radiusOf(node))"
      />
      <FigureNode v-else v-bind="pointOf(node)" :tone="tone" :r="layout.radiusOf(node)" />
    </g>
    <text
      v-if="labels.dead && deadHub >= 0"
      class="halo-text"
      v-bind="pointOf(deadHub)"
      :dy="-1.25 * hubRadius - 4"
      text-anchor="middle"
      >{{ labels.dead }}</text
    >
    <g
      v-if="middle"
      :transform="`translate(${layout.width / 2} ${layout.height / 2 + (hasOneHub ? 1.25 * hubRadius + 20 : 0)})`"
    >
      <rect class="ground" :x="-6 * middle.length - 10" y="-16" :width="12 * middle.length + 20" height="32" rx="14" />
      <text dy="0.3em" text-anchor="middle">{{ middle }}</text>
    </g>
  </g>
</template>

<style scoped>
text {
  font-weight: 700;
}
.ground {
  fill: var(--panel);
}
.user-ring.has-center .link {
  stroke: var(--soft);
  stroke-width: 4;
}
.hub :deep(.dead) {
  stroke: var(--ink);
  stroke-width: 7;
}
</style>
