<!-- The transfer exercise: a school with one internet connection, where laptops close as soon as they finish. -->
<script setup lang="ts">
const laptops = Array.from({ length: 24 }, (_, index) => ({
  x: 55 + 98 * (index % 6),
  y: 230 + 84 * Math.floor(index / 6),
  isClosed: index % 5 === 1,
}))
</script>

<template>
  <svg
    class="figure"
    width="620"
    height="560"
    viewBox="0 0 620 560"
    role="img"
    aria-label="A school has one internet connection. Many laptops are sharing an update, and some are already closed."
  >
    <path class="way" d="M300 12v86" />
    <text class="soft-text" x="318" y="50">one internet connection</text>
    <rect class="fill-second" x="270" y="100" width="60" height="34" rx="4" />
    <path class="axis" d="M55 178h490M300 134v44" />
    <g v-for="({ x, y, isClosed }, index) of laptops" :key="index" :transform="`translate(${x} ${y})`">
      <path class="idle" d="M-30 16h60" />
      <rect v-if="!isClosed" class="open" x="-22" y="-22" width="44" height="34" rx="3" />
    </g>
  </svg>
</template>

<style scoped>
.open {
  fill: var(--tone-good);
}
.figure .idle {
  stroke-width: 6;
}
</style>
