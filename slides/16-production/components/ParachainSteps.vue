<!-- How much of a parachain block each Polkadot validator downloads. The counts are schematic. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'

const backers = [0, 1, 2]
const checker = 14
const chunksNeeded = 5
const x = (validator: number): number => 38 + 78 * validator
const suppliers = [10, 11, 12, 13]
</script>

<template>
  <SlideFigure
    label="Three of fifteen validators get the whole block. The others keep one chunk each, and a random checker rebuilds the block from five chunks."
  >
    <rect class="idle" :x="x(1) - 80" y="20" width="160" height="54" rx="27" />
    <text class="bold-text" :x="x(1)" y="55">collator</text>
    <g v-for="(_, validator) in 15" :key="validator">
      <template v-if="backers.includes(validator)">
        <FigureArrow :x1="x(1) + 30 * (validator - 1)" :y1="74" :x2="x(validator)" :y2="164" :gap="6" />
        <rect class="fill-good" :x="x(validator) - 30" y="166" width="60" height="216" rx="6" />
      </template>
      <rect
        v-for="chunk in validator === checker ? chunksNeeded : 1"
        v-else
        :key="chunk"
        class="fill-second"
        :x="x(validator) - 30"
        :y="386 - 44 * chunk"
        width="60"
        height="40"
        rx="6"
      />
      <FigureNode :x="x(validator)" :y="412" :r="18" />
    </g>
    <g v-for="(validator, i) of suppliers" :key="validator">
      <path class="names" :d="`M${x(validator)} 342V${186 + 44 * i}h4`" />
      <FigureArrow
        kind="names"
        :x1="x(validator)"
        :y1="186 + 44 * i"
        :x2="x(checker) - 34"
        :y2="186 + 44 * i"
        :gap="0"
      />
    </g>
    <g text-anchor="start">
      <text class="huge-text fill-good" x="244" y="202">A few backers</text>
      <text class="bold-text fill-good" x="244" y="236">get the whole block, and check it</text>
      <text class="bold-text fill-second" x="244" y="326">Everyone keeps one erasure-coded chunk</text>
    </g>
    <g text-anchor="end">
      <text class="bold-text fill-second" x="1160" y="116">A random checker rebuilds it</text>
      <text x="1160" y="146">from about a third of the chunks</text>
    </g>
    <path class="axis" d="M8 438v10H1160v-10" />
    <text class="soft-text" x="584" y="480">the validators, and how much each one downloads</text>
  </SlideFigure>
</template>
