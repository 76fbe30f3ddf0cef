<!-- A double spend across the network's chain and the fork that an eclipsed node is shown. -->
<script setup lang="ts">
const blocks = { common: 2, network: 6, shown: 3 }
const edge = 76
const step = 122
const from = 0
const x = (block: number): number => from + block * step
const rows = [
  {
    y: 60,
    tone: 'good',
    title: 'the network',
    first: blocks.common,
    last: blocks.common + blocks.network,
    word: 'the coin goes back to the attacker',
  },
  {
    y: 300,
    tone: 'bad',
    title: 'the eclipsed store',
    first: blocks.common,
    last: blocks.common + blocks.shown,
    word: 'the coin goes to the store',
  },
]
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="440"
    viewBox="0 0 1168 440"
    role="img"
    aria-label="After two shared blocks, the network has six blocks that pay the attacker, while the store is shown three blocks that pay the store."
  >
    <rect
      v-for="block of blocks.common"
      :key="block"
      class="idle"
      :x="x(block - 1)"
      :y="180"
      :width="edge"
      :height="edge"
      rx="8"
    />
    <line class="link" :x1="x(0) + edge" :x2="x(1)" y1="218" y2="218" />
    <g v-for="row of rows" :key="row.title">
      <path class="link" :d="`M${x(1) + edge} 218L${x(2)} ${row.y + edge / 2}`" />
      <template v-for="block of row.last - row.first" :key="block">
        <line
          v-if="block > 1"
          class="link"
          :x1="x(row.first + block - 2) + edge"
          :x2="x(row.first + block - 1)"
          :y1="row.y + edge / 2"
          :y2="row.y + edge / 2"
        />
        <rect
          :class="`outline-${row.tone}`"
          :x="x(row.first + block - 1)"
          :y="row.y"
          :width="edge"
          :height="edge"
          rx="8"
        />
      </template>
      <text class="big-text" :x="x(row.first) + edge / 2" :y="row.y + 48" text-anchor="middle">tx</text>
      <text :x="x(row.first)" :y="row.tone === 'good' ? row.y - 16 : row.y + edge + 30">{{ row.word }}</text>
      <text :x="x(row.last) + 6" :y="row.y + 48" class="big-text">{{ row.title }}</text>
    </g>
  </svg>
</template>

<style scoped>
.outline-good,
.outline-bad {
  fill: var(--panel);
  stroke: var(--tone-good);
  stroke-width: 3.5;
}
.outline-bad {
  stroke: var(--tone-bad);
  stroke-dasharray: 9 6;
}
</style>
