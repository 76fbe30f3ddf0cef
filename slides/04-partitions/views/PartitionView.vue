<!-- Shows each side's ledger during a partition, and the result after it heals. -->
<script setup lang="ts">
import type { PartitionOverview } from '@peerlab/engine/scenarios'
import { ViewArea } from '@peerlab/ui/components'
import { useOverview, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import SplitPicture from '../components/SplitPicture.vue'
import { sideOf } from './partition.ts'

const { player, minBlocks = 1 } = defineProps<{
  player: Player
  active: boolean
  /** The number of blocks to make room for, so that several runs share a scale. */
  minBlocks?: number
}>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const describePayment = (to: string, near: number, far: number, hasVanished: boolean): string =>
  `The payment to ${to} is confirmed on ${near} nodes on the near side and ${far} on the far side` +
  (hasVanished ? '; it was reversed.' : '.')

const cardsIn = (width: number): number => Math.max(2, Math.floor(width / 240))
const { now: overview, last } = useOverview<PartitionOverview | undefined>(player, undefined)
const highest = computed(() => Math.max(minBlocks, ...(last.value?.blocks ?? []).map(({ height }) => height)))
const label = computed(() => {
  if (overview.value === undefined) return 'The state of each side of the network.'
  const { isCut, payments } = overview.value
  const descriptions = payments.map(({ to, near, far, hasVanished }) => describePayment(to, near, far, hasVanished))
  return [
    'The state of each side of the network.',
    isCut ? 'The network is partitioned.' : 'The network is connected.',
    ...descriptions,
  ].join(' ')
})
</script>

<template>
  <ViewArea v-slot="{ width, height }" :label="label">
    <SplitPicture
      v-if="overview"
      v-bind="{ label, width, height }"
      :near="sideOf(overview, 'near', cardsIn(width))"
      :far="sideOf(overview, 'far', cardsIn(width))"
      :is-cut="overview.isCut"
      :min-blocks="highest"
    />
  </ViewArea>
</template>
