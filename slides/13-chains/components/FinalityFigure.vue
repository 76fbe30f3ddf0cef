<!-- Four epochs of 32 slots. A transaction in the first is finalized after two consecutive supermajority votes. -->
<script setup lang="ts">
const width = 270
const epochs = [
  { name: 'your transaction', tone: 'fill-good' },
  { name: 'first 2/3 stake vote', tone: 'fill-second' },
  { name: 'second 2/3 stake vote', tone: 'fill-second' },
  { name: 'finalized', tone: 'fill-special' },
]
const slots = Array.from({ length: 32 }, (_, slot) => slot)
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="380"
    viewBox="0 0 1168 380"
    role="img"
    aria-label="A transaction is finalized once two-thirds of the stake has voted in each of the next two epochs. An epoch has 32 slots and lasts 6.4 minutes."
  >
    <g v-for="({ name, tone }, i) of epochs" :key="name" :transform="`translate(${i * 292} 0)`">
      <text x="0" y="88">{{ name }}</text>
      <rect class="epoch" x="0" y="120" :width="width" height="90" rx="6" />
      <rect v-for="slot of slots" :key="slot" class="slot" :x="9 + slot * 7.9" y="150" width="5" height="30" />
      <path v-if="i > 0" class="checkpoint" d="M0 106v118" />
      <rect v-if="i === 0" :class="tone" :x="9 + 12 * 7.9 - 4" y="140" width="13" height="50" />
      <rect v-else :class="tone" x="-7" y="100" width="14" height="130" rx="3" />
    </g>
    <path class="axis" d="M100 262v22H876v-22" />
    <text x="488" y="326" text-anchor="middle">12.8 to 19 minutes</text>
  </svg>
</template>

<style scoped>
.figure text {
  font-size: 25px;
}
.epoch {
  fill: var(--panel);
  stroke: var(--idle);
  stroke-width: 3;
}
.slot {
  fill: var(--idle);
}
.checkpoint {
  stroke: var(--ink);
  stroke-width: 3;
}
</style>
