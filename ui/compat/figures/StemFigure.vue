<!-- Illustrates Dandelion: a transaction is relayed along a single path, and then broadcast far from its origin. -->
<script setup lang="ts">
import FigureArrow from '../../figures/FigureArrow.vue'
import FigureNode from '../../figures/FigureNode.vue'

const centerY = 190
/** The originator, two relays, and the peer that starts the broadcast. */
const stem = [
  { x: 90, y: centerY },
  { x: 310, y: centerY - 50 },
  { x: 540, y: centerY + 40 },
  { x: 780, y: centerY },
]
const last = stem.at(-1)!
const fluff = [-62, -31, 0, 31, 62].map((degrees) => {
  const angle = (degrees / 180) * Math.PI
  return { x: last.x + 280 * Math.cos(angle), y: last.y + 185 * Math.sin(angle) }
})
const spy = fluff[2]!
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="420"
    viewBox="0 0 1168 420"
    role="img"
    aria-label="A transaction travels from its originator through two peers to a third, one hop at a time. The third peer broadcasts it, so a spy mistakes that peer for the originator."
  >
    <FigureArrow
      v-for="({ x, y }, i) in stem.slice(1)"
      :key="`s${i}`"
      kind="question"
      :x1="stem[i]!.x"
      :y1="stem[i]!.y"
      :x2="x"
      :y2="y"
    />
    <FigureArrow v-for="({ x, y }, i) in fluff" :key="`f${i}`" :x1="last.x" :y1="last.y" :x2="x" :y2="y" />
    <FigureNode v-for="({ x, y }, i) in stem" :key="`p${i}`" tone="good" :x="x" :y="y" />
    <circle class="publisher-ring" r="27" :cx="stem[0]!.x" :cy="stem[0]!.y" />
    <FigureNode v-for="({ x, y }, i) in fluff" :key="`q${i}`" :tone="i === 2 ? 'bad' : 'good'" :x="x" :y="y" />
    <circle class="attack" r="27" :cx="last.x" :cy="last.y" />
    <text class="big-text fill-special" x="90" :y="centerY + 66" text-anchor="middle">originator</text>
    <text class="huge-text fill-bad" :x="last.x + 10" :y="centerY - 96" text-anchor="end">wrongly blamed</text>
    <path class="attack" :d="`M${last.x - 30} ${centerY - 84}l21 58`" />
    <text class="big-text fill-bad" :x="spy.x + 30" :y="spy.y + 8">spy</text>
    <text class="bold-text fill-special" x="390" y="410" text-anchor="middle">stem: one peer at a time</text>
    <text class="bold-text fill-good" x="910" y="410" text-anchor="middle">fluff: broadcast</text>
  </svg>
</template>
