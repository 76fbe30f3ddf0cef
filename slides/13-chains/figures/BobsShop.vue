<!-- The merchant, between the branches of a fork. His arrow points at the tip of the chain that he follows. -->
<script setup lang="ts">
import { PictureIcon } from '@peerlab/ui/components'
import { computed } from 'vue'
import { branchY, middleY, type ForkBlock } from './fork.ts'

const { x, tip, blockHeight } = defineProps<{ x: number; tip: ForkBlock; blockHeight: number; says: string }>()

const arrow = computed(() => {
  const sign = tip.branch === 'yours' ? -1 : 1
  const end = branchY[tip.branch] - sign * (blockHeight / 2 + 4)
  return `M${x} ${middleY + 32 * sign}v${7 * sign}H${tip.x}V${end}m-6 ${-7 * sign}l6 ${7 * sign}l6 ${-7 * sign}`
})
</script>

<template>
  <g>
    <path :d="arrow" fill="none" stroke="var(--tone-second)" stroke-width="2.5" stroke-linejoin="round" />
    <PictureIcon shape="shop" tone="second" :x :y="middleY - 10" :scale="1.25">Bob</PictureIcon>
    <text class="bold-text fill-second" :x="x - 30" :y="middleY + 2" text-anchor="end">“{{ says }}”</text>
  </g>
</template>
