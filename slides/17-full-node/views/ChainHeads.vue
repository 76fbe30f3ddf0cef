<!-- Shows the full nodes in a ring, each with its height, and any attackers in a row above node 0. -->
<script setup lang="ts">
import type { FullNodeOverview } from '@peerlab/engine/scenarios'
import { ViewFrame } from '@peerlab/ui/components'
import { useOverview, type Player } from '@peerlab/ui/player'
import { fittingFont, type MapState } from '../components/chain-map.ts'
import ChainMap from '../components/ChainMap.vue'

const { player } = defineProps<{ player: Player }>()

const { now, last } = useOverview<FullNodeOverview>(player, {
  nodes: [],
  links: [],
  partitioned: [],
  height: 0,
  posts: [],
})
const names: Record<string, string> = { subject: 'You', validator: 'Validator', relay: 'Node' }

function layout(width: number, height: number) {
  const all = now.value.nodes.map((node, id) => ({
    ...node,
    id,
    name: names[node.role] ?? '',
    state: node.state as MapState,
  }))
  const withRole = (role: string) => all.filter((node) => node.role === role)
  // A partition takes the first validators and relays along with node 0, so those go next to it.
  const ring = [...withRole('subject'), ...withRole('validator'), ...withRole('relay').reverse()]
  const attackers = all.filter(({ state }) => state === 'attacker')
  const fontPx = fittingFont(ring, { width, height }, width < 480 ? 15 : 24)
  const top = fontPx * (last.value.nodes.some(({ state }) => state === 'attacker') ? 4 : 1)
  const nodes = [
    ...attackers.map((node, i) => ({
      ...node,
      x: 4 * fontPx + ((width - 5 * fontPx) * (i + 1)) / attackers.length,
      y: fontPx,
    })),
    ...ring.map((node, i) => ({
      ...node,
      x: width / 2 + (width / 2 - 4 * fontPx) * Math.sin((2 * Math.PI * i) / ring.length),
      y: top + ((height - top - fontPx) * 2 * Math.min(i, ring.length - i)) / ring.length,
    })),
  ]
  return { nodes, fontPx, hasAttackers: attackers.length > 0 }
}
</script>

<template>
  <ViewFrame
    v-slot="{ plan }"
    :layout
    :label="`Your node is at height ${now.nodes[0]?.height ?? 0}, and the best chain is at ${now.height}.`"
  >
    <text v-if="plan.hasAttackers" class="fill-bad" :y="1.3 * plan.fontPx" :style="{ fontSize: `${plan.fontPx}px` }"
      >attackers</text
    >
    <text v-else-if="now.partitioned.length > 0" class="bold-text" :y="1.3 * plan.fontPx">partitioned</text>
    <ChainMap :nodes="plan.nodes" :font-px="plan.fontPx" :links="now.links" />
  </ViewFrame>
</template>
