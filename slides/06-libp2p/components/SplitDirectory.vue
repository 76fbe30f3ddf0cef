<!-- A directory of addresses that's split over four peers by the first bits of each key. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'
import PeerPerson from './PeerPerson.vue'

const wantedKey = '110110'
const slices = [
  { peer: '001011', keys: ['000110', '001101'], addresses: ['192.0.2.14', '192.0.2.80'] },
  { peer: '011100', keys: ['010001', '011110'], addresses: ['192.0.2.51', '192.0.2.23'] },
  { peer: '100001', keys: ['100100', '101011'], addresses: ['192.0.2.96', '192.0.2.37'] },
  { peer: '110100', keys: [wantedKey, '111001'], addresses: ['192.0.2.65', '192.0.2.42'] },
].map((slice) => ({ ...slice, hasKey: slice.keys.includes(wantedKey) }))
const table = { top: 316, width: 276, height: 176, step: 296, rowStep: 52, padding: 16 }
const peerY = 236
const requestY = 110
const holderX = table.step * slices.findIndex(({ hasKey }) => hasKey) + table.width / 2
</script>

<template>
  <SlideFigure
    :label="`Four peers each store the keys that start like their own ID. To find ${wantedKey}, you ask the peer whose ID also starts with 11.`"
  >
    <PeerPerson name="You" :transform="`translate(${table.width / 2} 150)`" />
    <text class="big-text" x="610" :y="requestY - 20">Where is Carol? Her key is {{ wantedKey }}.</text>
    <text class="fill-special" x="610" :y="requestY + 36">Ask the peer whose ID starts the same way.</text>
    <path class="question" :d="`M${table.width - 66} ${requestY}H${holderX}`" />
    <FigureArrow kind="question" :x1="holderX" :x2="holderX" :y1="requestY" :y2="peerY - 30" :gap="0" />
    <g
      v-for="({ peer, keys, addresses, hasKey }, i) of slices"
      :key="peer"
      :transform="`translate(${2 + i * table.step} 0)`"
    >
      <FigureNode :x="table.width / 2" :y="peerY" :r="24" :tone="hasKey ? 'good' : 'idle'" />
      <text class="big-text" :class="{ 'fill-good': hasKey }" :x="table.width / 2" :y="table.top - 18"
        >peer {{ peer }}</text
      >
      <rect class="area" :y="table.top" :width="table.width" :height="table.height" rx="14" />
      <text :x="table.width / 2" :y="table.top + 40">keys that start with {{ peer.slice(0, 2) }}</text>
      <g v-for="(key, row) of keys" :key :transform="`translate(0 ${table.top + 94 + row * table.rowStep})`">
        <rect v-if="key === wantedKey" class="fill-good" x="6" y="-31" :width="table.width - 12" height="46" rx="8" />
        <text
          class="mono-text bold-text"
          :class="{ 'inverse-text': key === wantedKey }"
          :x="table.padding"
          text-anchor="start"
        >
          {{ key }}
        </text>
        <text :class="{ 'inverse-text': key === wantedKey }" :x="table.width - table.padding" text-anchor="end">
          {{ addresses[row] }}
        </text>
      </g>
    </g>
  </SlideFigure>
</template>
