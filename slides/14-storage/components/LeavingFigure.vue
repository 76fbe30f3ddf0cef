<!-- Sixteen untrusted nodes. Three have the file, and two of those are leaving. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

/** Set `isCover` on the cover slide, where the figure fills the available space. */
defineProps<{ isCover?: boolean }>()

const nodes = Array.from({ length: 16 }, (_, i) => ({ x: 95 + 130 * (i % 4), y: 95 + 130 * Math.floor(i / 4) }))
const holders = [3, 6, 12]
const leaving = [
  { node: 3, x: 560, y: 20 },
  { node: 12, x: 20, y: 560 },
]
</script>

<template>
  <svg
    class="figure"
    :class="{ 'cover-figure': isCover }"
    width="580"
    height="580"
    viewBox="0 0 580 580"
    role="img"
    aria-label="Three of sixteen computers have the file, and two of those three are leaving the network."
  >
    <FigureNode
      v-for="({ x, y }, i) of nodes"
      :key="i"
      :x="x"
      :y="y"
      :tone="holders.includes(i) ? 'good' : 'idle'"
      :r="26"
    />
    <FigureArrow
      v-for="{ node, x, y } of leaving"
      :key="node"
      :x1="nodes[node]!.x"
      :y1="nodes[node]!.y"
      :x2="x"
      :y2="y"
      kind="attack"
      :gap="34"
    />
  </svg>
</template>

<style scoped>
.cover-figure {
  position: absolute;
  top: 70px;
  right: 40px;
  width: 580px;
}
</style>
