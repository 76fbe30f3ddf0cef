<!-- The cover figure: a block spreads out from its proposer, and reaches the outermost nodes after the deadline. -->
<script setup lang="ts">
import { FigureNode, FigureNodes } from '@peerlab/ui/components'
import { ring, spokes } from '@peerlab/ui/figures'

const center = { x: 300, y: 300 }
const onTime = [...ring(8, center, 70), ...ring(18, center, 130, 0.5), ...ring(28, center, 190)]
</script>

<template>
  <svg
    class="figure beside-words"
    viewBox="0 0 600 600"
    role="img"
    aria-label="A block spreads outward in rings. The outermost ring of nodes is beyond the attestation deadline."
  >
    <path class="link" :d="spokes(center, ring(8, center, 70))" />
    <circle class="formula" :cx="center.x" :cy="center.y" r="228" />
    <FigureNode v-bind="center" tone="special" :r="20" />
    <FigureNodes :points="onTime" tone="good" :r="13" />
    <FigureNodes :points="ring(36, center, 266).slice(2, -1)" tone="bad" :r="13" />
    <text class="big-text" x="300" y="56" text-anchor="middle">deadline</text>
  </svg>
</template>
