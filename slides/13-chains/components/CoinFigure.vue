<!-- A double-spent coin and twelve nodes, evenly split on which transaction they saw first. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

/** Use `cover` on the cover slide, where the figure fills the available space. */
const { kind = 'plain' } = defineProps<{ kind?: 'plain' | 'cover' }>()

const count = 12
const nodes = Array.from({ length: count }, (_, i) => {
  const angle = (2 * Math.PI * (i + 0.5)) / count - Math.PI / 2
  return { i, x: 290 + 230 * Math.cos(angle), y: 290 + 230 * Math.sin(angle), isRight: i < count / 2 }
})
</script>

<template>
  <svg
    class="figure"
    :class="{ 'cover-figure': kind === 'cover' }"
    width="580"
    height="580"
    viewBox="0 0 580 580"
    role="img"
    aria-label="Twelve nodes surround one coin. Six believe that Bob owns it, and the other six believe that Carol does."
  >
    <FigureArrow
      v-for="{ i, x, y, isRight } of nodes"
      :key="i"
      :x1="290"
      :y1="290"
      :x2="x"
      :y2="y"
      :kind="isRight ? 'names' : 'way'"
      :gap="58"
    />
    <circle class="coin" cx="290" cy="290" r="46" />
    <text class="big-text" x="290" y="301" text-anchor="middle">1</text>
    <FigureNode
      v-for="{ i, x, y, isRight } of nodes"
      :key="i"
      :x="x"
      :y="y"
      :tone="isRight ? 'second' : 'good'"
      :r="26"
    />
    <template v-if="kind === 'plain'">
      <text x="60" y="60" text-anchor="middle">“Bob has it”</text>
      <text x="508" y="60" text-anchor="middle">“Carol has it”</text>
    </template>
  </svg>
</template>

<style scoped>
.cover-figure {
  position: absolute;
  top: 70px;
  right: 40px;
  width: 580px;
}
.coin {
  fill: var(--panel);
  stroke: var(--ink);
  stroke-width: 5;
}
.figure text:not(.big-text) {
  font-size: 26px;
}
</style>
