<!-- The topology for the transfer exercise: each node connects to the three that joined just before it. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'

const players = [1, 2, 3, 4, 5, 6, 7]
const rowY = 390
const xOf = (player: number): number => 84 * player - 36
/** How far a link bends for each distance, which keeps the three kinds of link apart. */
const bends = [0, -130, 210]
const links = players.flatMap((player) =>
  bends.slice(0, player - 1).map((bend, i) => {
    const from = xOf(player)
    const to = xOf(player - i - 1)
    return `M${from} ${rowY}Q${(from + to) / 2} ${rowY + bend} ${to} ${rowY}`
  }),
)
</script>

<template>
  <SlideFigure
    :width="600"
    :height="580"
    label="Seven players are each linked to the previous three. The server tells the eighth to dial 5, 6, and 7."
  >
    <text class="big-text" x="90" y="46">server</text>
    <FigureNode :x="90" :y="110" :r="42" tone="second" />
    <FigureArrow :x1="90" :y1="110" :x2="xOf(6)" :y2="110" :gap="42" kind="names" />
    <text class="bold-text fill-second" x="274" y="92">“dial 5, 6, and 7”</text>
    <text class="big-text" :x="xOf(6)" y="46">new player</text>
    <FigureNode :x="xOf(6)" :y="110" :r="30" tone="good" />
    <text class="inverse-text" :x="xOf(6)" y="118">8</text>
    <path class="axis" :d="links.join('')" />
    <g v-for="player of players" :key="player">
      <FigureArrow v-if="player > 4" :x1="xOf(6)" :y1="110" :x2="xOf(player)" :y2="rowY" :gap="30" />
      <FigureNode :x="xOf(player)" :y="rowY" :r="25" />
      <text :x="xOf(player)" :y="rowY + 8">{{ player }}</text>
    </g>
    <text x="300" y="550">players in order of arrival</text>
  </SlideFigure>
</template>
