<!-- GnuPG considers a key valid if it has one fully trusted signature or three marginally trusted ones. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

const cases = [
  { friends: 1, tone: 'good', trust: 'one fully trusted signer', accepted: true },
  { friends: 3, tone: 'second', trust: 'three marginal signers', accepted: true },
  { friends: 2, tone: 'second', trust: 'two marginal signers', accepted: false },
] as const
const middle = 180
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="430"
    viewBox="0 0 1168 430"
    role="img"
    aria-label="A key is accepted if it’s signed by one fully trusted person or three marginally trusted people. Two marginally trusted signers aren’t enough."
  >
    <g
      v-for="({ friends, tone, trust, accepted }, i) of cases"
      :key="friends"
      :transform="`translate(${i * 402 + 12} 0)`"
    >
      <template v-for="friend of friends" :key="friend">
        <FigureArrow
          :x1="30"
          :y1="middle"
          :x2="170"
          :y2="middle + (friend - (friends + 1) / 2) * 108"
          :gap="32"
          kind="question"
        />
        <FigureArrow
          :x1="170"
          :y1="middle + (friend - (friends + 1) / 2) * 108"
          :x2="310"
          :y2="middle"
          :gap="32"
          :kind="accepted ? 'way' : 'attack'"
        />
        <FigureNode :x="170" :y="middle + (friend - (friends + 1) / 2) * 108" :tone="tone" :r="19" />
      </template>
      <FigureNode :x="30" :y="middle" tone="special" :r="17">you</FigureNode>
      <FigureNode :x="310" :y="middle" :tone="accepted ? 'good' : 'idle'" :r="19">key</FigureNode>
      <text x="170" y="364" text-anchor="middle">{{ trust }}</text>
      <text class="big-text" x="170" y="408" text-anchor="middle">{{ accepted ? 'accepted' : 'not accepted' }}</text>
    </g>
  </svg>
</template>

<style scoped>
.figure text {
  font-size: 24px;
}
.figure .big-text {
  font-size: 30px;
}
</style>
