<!-- IDONTWANT removes a copy from an upload queue, but only if its upload hasn't started. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'

const peers = [
  { name: 'Alice', x: 60 },
  { name: 'Bob', x: 470 },
  { name: 'Carol', x: 950 },
]
const queue = [
  { peer: 'Dave', x: 500, status: 'uploading' },
  { peer: 'Erin', x: 710, status: 'waiting' },
]
</script>

<template>
  <SlideFigure
    label="Alice sends the block to Bob. Bob sends IDONTWANT to Carol, who drops the copy that she had queued for him."
  >
    <g v-for="{ name, x } of peers" :key="name">
      <FigureNode :x :y="100" :r="54" />
      <text class="big-text" :x y="110">{{ name }}</text>
    </g>
    <text class="bold-text fill-good" x="260" y="34">1. Bob gets the block</text>
    <FigureArrow :x1="60" :y1="100" :x2="470" :y2="100" :gap="62" />
    <rect class="fill-good" x="180" y="54" width="150" height="92" rx="10" />
    <text class="big-text inverse-text" x="255" y="110">1 MB</text>
    <text class="bold-text fill-second" x="710" y="34">2. He sends its ID to his mesh</text>
    <FigureArrow kind="names" :x1="470" :y1="100" :x2="950" :y2="100" :gap="62" />
    <rect class="fill-second" x="620" y="81" width="170" height="38" rx="19" />
    <text class="inverse-text" x="705" y="108">IDONTWANT</text>

    <rect class="area" x="390" y="230" width="778" height="260" rx="14" />
    <text class="bold-text" x="425" y="274" text-anchor="start">Carol’s upload queue</text>
    <g v-for="{ peer, x, status } of queue" :key="peer">
      <rect class="fill-good" :x="x - 75" y="304" width="150" height="92" rx="10" />
      <text class="inverse-text" :x y="358">for {{ peer }}</text>
      <text :x y="448">{{ status }}</text>
    </g>
    <FigureArrow :x1="425" :y1="350" :x2="122" :y2="350" :gap="0" />
    <FigureNode :x="60" :y="350" :r="54" />
    <text class="big-text" x="60" y="360">Dave</text>
    <FigureArrow kind="attack" :x1="950" :y1="156" :x2="950" :y2="302" :gap="6" />
    <text class="bold-text fill-bad" x="934" y="204" text-anchor="end">3. She drops his copy</text>
    <rect class="attack" x="875" y="304" width="150" height="92" rx="10" stroke-dasharray="9 7" />
    <path class="attack" d="M879 308l44 26m54 32l44 26M879 392l44 -26m54 -32l44 -26" />
    <text class="bold-text fill-bad" x="950" y="358">for Bob</text>
    <text class="huge-text fill-bad" x="950" y="454">never sent</text>
  </SlideFigure>
</template>
