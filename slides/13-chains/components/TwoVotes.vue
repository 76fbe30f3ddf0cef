<!-- Two conflicting votes signed by one validator, and its remaining stake after slashing. -->
<script setup lang="ts">
const votes = ['Bob has the coin', 'Carol has the coin']
const bars = [
  { name: 'if Dan acted alone', left: 0.99 },
  { name: 'if a third of the stake equivocated', left: 0 },
]
const width = 540
</script>

<template>
  <svg
    class="figure"
    width="580"
    height="560"
    viewBox="0 0 580 560"
    role="img"
    aria-label="Dan has signed two conflicting votes, for Bob and for Carol. If he acted alone, he keeps almost all of his stake. If a third of the stake equivocated, he loses everything."
  >
    <g v-for="(vote, i) of votes" :key="vote" :transform="`translate(20 ${20 + i * 116})`">
      <rect class="vote" :width="width" height="92" rx="10" />
      <text class="big-text" x="24" y="56">{{ vote }}</text>
      <text class="signed" :x="width - 24" y="56" text-anchor="end">signed: Dan</text>
    </g>
    <text class="strong" x="20" y="304">Dan’s remaining stake</text>
    <g v-for="({ name, left }, i) of bars" :key="name" :transform="`translate(20 ${330 + i * 112})`">
      <rect class="fill-good" :width="width * left" height="44" rx="6" />
      <rect class="stake" :width="width" height="44" rx="6" />
      <text y="76">{{ name }}</text>
    </g>
  </svg>
</template>

<style scoped>
.figure text:not(.big-text) {
  font-size: 25px;
}
.strong {
  font-weight: 700;
}
.vote {
  fill: var(--panel);
  stroke: var(--tone-bad);
  stroke-width: 4;
}
.figure .signed {
  fill: var(--tone-bad);
  font-weight: 700;
}
.stake {
  fill: none;
  stroke: var(--idle);
  stroke-width: 3;
}
</style>
