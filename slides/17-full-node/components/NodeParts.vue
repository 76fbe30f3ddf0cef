<!-- The parts of a full node: three from earlier labs, and the code that connects them. -->
<script setup lang="ts">
import { SlideFigure } from '@peerlab/ui/components'

const parts = [
  { name: 'Discovery', lab: 2, flaw: ['forgets the peers', 'that stop answering'], fix: 'Send feelers' },
  { name: 'Gossip', lab: 3, flaw: ['relays anything, and', 'only while it’s new'], fix: 'Validate, then sync' },
  { name: 'Address table', lab: 5, flaw: ['can’t tell which peers', 'deliver blocks'], fix: 'Keep anchors' },
]
</script>

<template>
  <SlideFigure :height="470" label="Discovery, gossip, and the address table each have a gap that the full node fills.">
    <rect class="fill-good" y="310" width="1168" height="150" rx="16" />
    <text class="inverse-text" x="584" y="434">Your full node</text>
    <g v-for="({ name, lab, flaw, fix }, i) of parts" :key="name" :transform="`translate(${184 + 400 * i} 0)`">
      <rect class="area" x="-184" y="20" width="368" height="270" rx="16" />
      <path class="fill-good" d="M-44 312V270a44 44 0 0 1 88 0V312z" stroke="var(--paper)" stroke-width="16" />
      <path class="fill-good" d="M-36 310V270a36 36 0 0 1 72 0V310H60V330H-60V310z" />
      <text class="soft-text" y="60">Lab {{ lab }}</text>
      <text class="big-text" y="104">{{ name }}</text>
      <text v-for="(line, row) of flaw" :key="line" class="fill-bad" :y="152 + 30 * row">{{ line }}</text>
      <text class="big-text inverse-text" y="372">{{ fix }}</text>
    </g>
  </SlideFigure>
</template>
