<!-- How much of a block one peer pushes to another in four chains. The sizes are illustrative. -->
<script setup lang="ts">
import { SlideFigure } from '@peerlab/ui/components'

const left = 180
const blockWidth = 988
const chains = [
  { name: 'Ethereum', width: blockWidth, pushed: 'the whole block', rest: '' },
  { name: 'Solana', width: 330, pushed: 'some shreds (pieces)', rest: 'the others come down their own Turbine trees' },
  { name: 'Bitcoin', width: 250, pushed: 'header + short IDs', rest: 'you rebuild the rest from your mempool' },
  { name: 'Substrate', width: 120, pushed: 'header', rest: 'you request the body' },
]
</script>

<template>
  <SlideFigure
    label="Ethereum pushes the whole block, Solana some shreds, Bitcoin the header and short IDs, and Substrate the header."
  >
    <text class="bold-text fill-good" :x="left" y="22" text-anchor="start">what one peer pushes to you</text>
    <g
      v-for="({ name, width, pushed, rest }, row) of chains"
      :key="name"
      :transform="`translate(${left} ${40 + 104 * row})`"
    >
      <text class="big-text" x="-24" y="52" text-anchor="end">{{ name }}</text>
      <rect class="area" :width="blockWidth" height="84" rx="14" />
      <rect class="fill-good" :width height="84" rx="14" />
      <text class="inverse-text" :class="{ 'huge-text': !rest }" :x="width / 2" y="42" dy="0.33em">{{ pushed }}</text>
      <text :x="width + 24" y="50" text-anchor="start">{{ rest }}</text>
    </g>
    <path class="axis" :d="`M${left} 448v12h${blockWidth}v-12`" />
    <text class="soft-text" :x="left + blockWidth / 2" y="490">one block (parts not to scale)</text>
  </SlideFigure>
</template>
