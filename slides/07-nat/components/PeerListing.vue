<!-- A terminal that lists your peers, with each line joined to the connection that it describes. -->
<script setup lang="ts">
import { FigureArrow, PeerBust, SlideFigure } from '@peerlab/ui/components'

const peers = ['Bob', 'Carol', 'Dave'].map((name, i) => ({ name, y: 150 + 130 * i, isInbound: name === 'Dave' }))
</script>

<template>
  <SlideFigure label="“ipfs swarm peers --direction” lists two outbound peers, and one inbound peer that dialed you.">
    <rect class="idle" x="2" y="2" width="640" height="486" rx="14" />
    <text class="soft-text" x="28" y="42" text-anchor="start">your node</text>
    <text class="big-text mono-text" x="28" y="88" text-anchor="start">$ ipfs swarm peers --direction</text>
    <g v-for="{ name, y, isInbound } of peers" :key="name" :transform="`translate(0 ${y})`">
      <text class="mono-text" x="28" y="8" text-anchor="start">&lt;public address&gt;</text>
      <template v-if="isInbound">
        <rect class="fill-good" x="350" y="-42" width="270" height="84" rx="14" />
        <text class="huge-text inverse-text" x="485" y="16">inbound</text>
        <FigureArrow :x1="1060" :x2="648" :y1="0" :y2="0" :gap="0" />
        <text class="big-text fill-good" x="860" y="-20">he dialed you</text>
        <text class="big-text fill-good" x="860" y="42">without a relay</text>
      </template>
      <template v-else>
        <text class="mono-text" x="485" y="8">outbound</text>
        <path class="axis" d="M642 0H1060m-16-10l16 10-16 10" />
        <text class="soft-text" x="860" y="-16">you dialed</text>
      </template>
      <PeerBust :x="1112" :y="-8" :scale="2" :name />
    </g>
  </SlideFigure>
</template>
