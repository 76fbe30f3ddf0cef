<!-- Compares a single server, a federation, and a peer-to-peer network. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

const ring = (x: number, y: number, r: number, count: number, turn = 0) =>
  Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * (i + 0.5)) / count + turn
    return { x: x + r * Math.cos(angle), y: y + r * Math.sin(angle) }
  })

const one = ring(180, 170, 130, 12)
const servers = [
  { x: 510, y: 110, users: 6, r: 76, turn: 0 },
  { x: 668, y: 122, users: 4, r: 58, turn: 0 },
  // Rotated so that no user overlaps a link between servers.
  { x: 590, y: 268, users: 3, r: 52, turn: -Math.PI / 6 },
]
const peers = ring(990, 170, 130, 12)
const line = (a: { x: number; y: number }, b: { x: number; y: number }): string => `M${a.x} ${a.y}L${b.x} ${b.y}`
const names = [
  { x: 180, name: 'One server', text: 'takedown: stop one operator' },
  { x: 585, name: 'A federation', text: 'takedown: stop each operator' },
  { x: 990, name: 'Peers', text: 'takedown: find every peer' },
]
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="430"
    viewBox="0 0 1168 430"
    role="img"
    aria-label="Three networks: twelve users around one server, three linked servers that each have their own users, and twelve directly connected peers."
  >
    <path class="link" :d="one.map((user) => line(user, { x: 180, y: 170 })).join('')" />
    <path
      class="link"
      :d="
        servers.map((server, i) => line(server, servers[(i + 1) % 3]!)).join('') +
        servers
          .flatMap((server) =>
            ring(server.x, server.y, server.r, server.users, server.turn).map((user) => line(user, server)),
          )
          .join('')
      "
    />
    <path
      class="link"
      :d="peers.map((peer, i) => line(peer, peers[(i + 1) % 12]!) + line(peer, peers[(i + 5) % 12]!)).join('')"
    />
    <FigureNode v-for="({ x, y }, i) of one" :key="`o${i}`" :x="x" :y="y" :r="10" tone="good" />
    <FigureNode :x="180" :y="170" :r="22" tone="second" />
    <template v-for="{ x, y, r, users, turn } of servers" :key="x">
      <FigureNode
        v-for="(user, i) of ring(x, y, r, users, turn)"
        :key="i"
        :x="user.x"
        :y="user.y"
        :r="10"
        tone="good"
      />
      <FigureNode :x="x" :y="y" :r="18" tone="second" />
    </template>
    <FigureNode v-for="({ x, y }, i) of peers" :key="`p${i}`" :x="x" :y="y" :r="12" tone="good" />
    <g v-for="{ x, name, text } of names" :key="name">
      <text class="big-text" :x="x" y="376" text-anchor="middle">{{ name }}</text>
      <text class="soft-text" :x="x" y="412" text-anchor="middle">{{ text }}</text>
    </g>
  </svg>
</template>
