<!-- How Bitcoin relays a block as a list of short transaction IDs. The sizes are schematic. -->
<script setup lang="ts">
import { FigureArrow, SlideFigure } from '@peerlab/ui/components'

const transactions = ['A', 'B', 'C', 'D', 'E', 'F'].map((name, i) => ({
  name,
  y: 84 + 66 * i + (i === 5 ? 24 : 0),
  isMissing: i === 5,
}))
</script>

<template>
  <SlideFigure
    label="The sender lists six transactions by short ID. The receiver has five in its mempool, and requests only the sixth."
  >
    <text class="bold-text" x="130" y="30">sender’s block</text>
    <rect class="area" y="44" width="260" height="436" rx="14" />
    <text class="bold-text fill-second" x="440" y="30">short IDs, 6 bytes each</text>
    <text class="bold-text" x="750" y="30">receiver’s mempool</text>
    <rect class="area" x="620" y="44" width="260" height="436" rx="14" />
    <g v-for="{ name, y, isMissing } of transactions" :key="name" :transform="`translate(0 ${y})`">
      <rect :class="isMissing ? 'fill-bad' : 'fill-good'" x="16" y="-26" width="228" height="52" rx="8" />
      <text class="inverse-text" x="130" y="8">transaction {{ name }}</text>
      <FigureArrow kind="names" :x1="244" :y1="0" :x2="636" :y2="0" :gap="6" />
      <rect class="fill-second" x="422" y="-17" width="36" height="34" rx="6" />
      <text class="inverse-text" x="440" y="8">{{ name }}</text>
      <rect
        :class="isMissing ? 'attack' : 'fill-good'"
        x="636"
        y="-26"
        width="228"
        height="52"
        rx="8"
        stroke-dasharray="9 7"
      />
      <text :class="isMissing ? 'bold-text fill-bad' : 'inverse-text'" x="750" y="8">{{
        isMissing ? 'missing' : `transaction ${name}`
      }}</text>
    </g>
    <path class="way" d="M892 58h14V374h-14M906 216h14" />
    <g text-anchor="start">
      <text class="huge-text fill-good" x="932" y="216">not resent</text>
      <text x="932" y="252">already here</text>
      <text class="bold-text fill-bad" x="932" y="432">one more round trip</text>
      <text x="932" y="462">with getblocktxn</text>
    </g>
  </SlideFigure>
</template>
