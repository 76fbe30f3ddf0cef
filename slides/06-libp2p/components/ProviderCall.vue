<!-- What one call to the DHT exchanges with the peers closest to a CID. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, PeerBust, SlideFigure } from '@peerlab/ui/components'
import { grid } from '@peerlab/ui/figures'

defineProps<{ call: 'provide' | 'find' }>()

const labels = {
  provide: 'Ann tells the closest peers that she has the file.',
  find: 'You ask the closest peers who has the file, and they name Ann.',
}
const closestPeers = grid(3, 1, { x: 430, y: 80 }, 70)
const wire = { left: 110, middle: 250, right: 390 }
</script>

<template>
  <SlideFigure :width="520" :height="340" :label="labels[call]">
    <PeerBust :x="50" :y="150" :scale="2.4" :name="call === 'provide' ? 'Ann' : 'You'" />
    <FigureNode v-for="peer of closestPeers" :key="peer.y" v-bind="peer" tone="second" :r="24" />
    <text class="bold-text fill-second" :x="closestPeers[0]!.x" y="280">closest peers</text>
    <template v-if="call === 'provide'">
      <text class="big-text" :x="wire.middle" y="132">I have this CID</text>
      <FigureArrow :x1="wire.left" :x2="wire.right" :y1="150" :y2="150" :gap="0" />
    </template>
    <template v-else>
      <text class="big-text" :x="wire.middle" y="102">Who has this CID?</text>
      <FigureArrow kind="question" :x1="wire.left" :x2="wire.right" :y1="120" :y2="120" :gap="0" />
      <text class="big-text" :x="wire.middle" y="182">Ann does</text>
      <FigureArrow kind="names" :x1="wire.right" :x2="wire.left" :y1="200" :y2="200" :gap="0" />
    </template>
  </SlideFigure>
</template>
