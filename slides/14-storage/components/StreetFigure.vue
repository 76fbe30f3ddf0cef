<!-- Eight houses on one street, each storing a piece and all sharing one cable. -->
<script setup lang="ts">
const houses = Array.from({ length: 8 }, (_, i) => ({ x: 87 + 135 * (i % 4), y: i < 4 ? 60 : 300 }))
</script>

<template>
  <svg
    class="figure"
    width="580"
    height="460"
    viewBox="0 0 580 460"
    role="img"
    aria-label="Eight houses line a street. Each stores one piece of the photos, and they all depend on the same cable."
  >
    <path class="cable" d="M10 230H570" />
    <g v-for="({ x, y }, i) of houses" :key="i" :transform="`translate(${x} ${y})`">
      <path class="cable thin" :d="i < 4 ? 'M0 90V170' : 'M0 20V-70'" />
      <path class="house" d="M-44 90V34L0 0L44 34V90z" />
      <rect class="fill-good" x="-15" y="46" width="30" height="30" />
    </g>
  </svg>
</template>

<style scoped>
.house {
  fill: var(--panel);
  stroke: var(--ink);
  stroke-width: 3.5;
}
.cable {
  fill: none;
  stroke: var(--idle);
  stroke-width: 7;
}
.cable.thin {
  stroke-width: 3;
}
</style>
