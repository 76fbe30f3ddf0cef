<!-- Shows the honest social graph on the left, the Sybil identities on the right, and the attack edges between them. -->
<script setup lang="ts">
import type { SocialSybilsOverview } from '@peerlab/engine/scenarios'
import { FigureCallout, FigureNode, ViewFrame } from '@peerlab/ui/components'
import { formatCount, mark, type Point } from '@peerlab/ui/figures'
import { parameterOf, useOverview, useStates, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const describeView = (honest: number, accepted: number, all: number, friends: number): string =>
  `The verifier has accepted ${honest} honest nodes and ${accepted} of ${all} Sybils. Attack edges: ${friends}.`

/** Spreads points evenly over a disc, like the seeds of a sunflower (Vogel 1979). */
const goldenAngle = Math.PI * (3 - Math.sqrt(5))
/** If we drew more Sybils, they'd be too small to see. */
const maxSybilsShown = 2000

const { now } = useOverview<SocialSybilsOverview>(player, { accepted: [], friends: [] })
const states = useStates(player)
const sybils = computed(() => parameterOf(player, 'sybils'))
const accepted = computed(() => now.value.accepted.length)
const honest = computed(() => states.value.filter(({ id }) => id === 'accepted').length)

function sunflower(count: number, x: number, y: number, radius: number): Point[] {
  return Array.from({ length: count }, (_, i) => {
    const distance = radius * Math.sqrt(i / count)
    return { x: x + distance * Math.cos(i * goldenAngle), y: y + distance * Math.sin(i * goldenAngle) }
  })
}

/** Lays out two discs with a caption under each. */
function layout(width: number, height: number) {
  const y = height / 2 - 15
  const radius = Math.max(1, Math.min(height / 2 - 55, 0.21 * width))
  const left = 0.23 * width
  const right = 0.77 * width
  const people = moveFriendsRight(sunflower(Math.max(states.value.length - 1, 0), left, y, radius))
  const gate = { x: right - radius, y }
  // The accepted Sybils come first, so they gather where the attack edges end.
  const distance = (at: Point): number => Math.hypot(at.x - gate.x, at.y - gate.y)
  const identities = sunflower(Math.min(sybils.value, maxSybilsShown), right, y, radius).sort(
    (a, b) => distance(a) - distance(b),
  )
  const size = Math.min(radius / Math.sqrt(identities.length), 12)
  const marks = identities.map((at) => mark('bad', at.x, at.y, size))
  return {
    left,
    right,
    gate,
    top: y - radius - 20,
    captions: y + radius + 38,
    people,
    r: (0.55 * radius) / Math.sqrt(people.length),
    verifier: people[states.value.findIndex(({ tone }) => tone === 'second')],
    attackEdges: now.value.friends
      .map((friend) => `M${people[friend]!.x} ${people[friend]!.y}L${gate.x} ${gate.y}`)
      .join(''),
    accepted: marks.slice(0, accepted.value).join(''),
    others: marks.slice(accepted.value).join(''),
  }
}

/**
 * Moves the attacker's honest neighbors to the side that faces the attacker, so that attack edges don't cross other
 * nodes.
 */
function moveFriendsRight(places: Point[]): readonly Point[] {
  const fromRight = places.toSorted((a, b) => b.x - a.x)
  now.value.friends.forEach((friend, i) => {
    const own = places[friend]!
    const wanted = fromRight[i]!
    places[places.indexOf(wanted)] = own
    places[friend] = wanted
  })
  return places
}
</script>

<template>
  <ViewFrame v-slot="{ plan }" :label="describeView(honest, accepted, sybils, now.friends.length)" :layout="layout">
    <path class="attack-edges" :d="plan.attackEdges" />
    <FigureNode
      v-for="({ x, y }, node) of plan.people"
      :key="node"
      :x="x"
      :y="y"
      :r="plan.r"
      :tone="states[node]!.tone"
    />
    <path class="identities" :d="plan.others" />
    <path class="identities accepted" :d="plan.accepted" />
    <FigureCallout v-if="plan.verifier" tone="second" :x="0" :y="plan.top" :to="plan.verifier">verifier</FigureCallout>
    <FigureCallout tone="bad" :x="plan.gate.x - 70" :y="plan.top" :to="{ x: plan.gate.x - 30, y: plan.gate.y }"
      ><tspan>{{ now.friends.length }} attack {{ now.friends.length === 1 ? 'edge' : 'edges' }}</tspan></FigureCallout
    >
    <g text-anchor="middle" :transform="`translate(0 ${plan.captions})`">
      <text :x="plan.left">honest nodes</text>
      <text class="of-good bold-text" :x="plan.left" dy="1.2em">{{ honest }} accepted</text>
      <text :x="plan.right">{{ formatCount(sybils, 'Sybil') }}</text>
      <text class="of-bad bold-text" :x="plan.right" dy="1.2em">{{ accepted }} accepted</text>
    </g>
  </ViewFrame>
</template>

<style scoped>
.attack-edges {
  stroke: var(--tone-bad);
  stroke-width: 5;
}
.identities {
  fill: var(--hairline);
}
.identities.accepted {
  fill: var(--tone-bad);
  stroke: var(--tone-bad);
}
</style>
