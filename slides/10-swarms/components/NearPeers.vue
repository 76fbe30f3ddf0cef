<!-- Two ISPs, with cheap internal traffic and paid transit between them. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

const groups = [95, 405].map((x) => ({
  x,
  peers: [
    { x: x - 45, y: 80 },
    { x: x + 45, y: 110 },
    { x: x - 30, y: 205 },
  ],
}))
const [here, there] = groups as [Group, Group]

type Group = (typeof groups)[number]
</script>

<template>
  <svg
    class="figure"
    width="500"
    height="300"
    viewBox="0 0 500 300"
    role="img"
    aria-label="Peers at two ISPs. Traffic within one ISP is cheap, but traffic between them incurs transit costs."
  >
    <g v-for="{ x, peers } of groups" :key="x">
      <ellipse class="provider" :cx="x" cy="142" rx="93" ry="122" />
      <FigureArrow :x1="peers[0]!.x" :y1="peers[0]!.y" :x2="peers[2]!.x" :y2="peers[2]!.y" />
      <FigureArrow :x1="peers[2]!.x" :y1="peers[2]!.y" :x2="peers[1]!.x" :y2="peers[1]!.y" />
    </g>
    <FigureArrow
      kind="attack"
      :x1="here.peers[1]!.x"
      :y1="here.peers[1]!.y"
      :x2="there.peers[0]!.x"
      :y2="there.peers[0]!.y"
    />
    <template v-for="{ x, peers } of groups" :key="`peers ${x}`">
      <FigureNode v-for="peer of peers" :key="peer.x" tone="good" v-bind="peer" />
    </template>
    <text x="250" y="72" text-anchor="middle">transit</text>
    <text class="soft-text" x="95" y="292" text-anchor="middle">your ISP</text>
    <text class="soft-text" x="405" y="292" text-anchor="middle">another ISP</text>
  </svg>
</template>

<style scoped>
.provider {
  fill: none;
  stroke: var(--hairline);
  stroke-width: 3;
}
</style>
