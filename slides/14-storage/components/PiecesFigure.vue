<!-- A file stored as two replicas and as 16 pieces. It survives losing one replica or six pieces. -->
<script setup lang="ts">
const gone = [1, 4, 5, 9, 12, 14]
const x = (piece: number): number => 4 + 73 * piece
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="400"
    viewBox="0 0 1168 400"
    role="img"
    aria-label="With one of two replicas lost, the next failure destroys the file. With six of 16 pieces lost, the file can survive two more failures."
  >
    <text class="big-text" x="4" y="36">2 replicas on 2 disks</text>
    <rect class="fill-good" x="4" y="56" width="572" height="64" rx="6" />
    <rect class="gone" x="590" y="56" width="572" height="64" rx="6" />
    <text class="soft-text" x="4" y="156">One replica is lost. The next failure destroys the file.</text>
    <text class="big-text" x="4" y="246">16 pieces on 16 disks</text>
    <rect
      v-for="(_, piece) of 16"
      :key="piece"
      :class="gone.includes(piece) ? 'gone' : 'fill-good'"
      :x="x(piece)"
      y="266"
      width="62"
      height="64"
      rx="6"
    />
    <text class="soft-text" x="4" y="366">Six pieces are lost. The file can survive two more failures.</text>
  </svg>
</template>

<style scoped>
.figure text:not(.big-text) {
  font-size: 24px;
}
.gone {
  fill: none;
  stroke: var(--idle);
  stroke-dasharray: 8 7;
  stroke-width: 3;
}
</style>
