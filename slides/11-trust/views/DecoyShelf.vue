<!-- Shows every copy of a song, and reveals which are decoys. To users, they all look the same. -->
<script setup lang="ts">
import type { PollutionOverview } from '@peerlab/engine/scenarios'
import { ViewFrame } from '@peerlab/ui/components'
import { useOverview, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import MarkGroups, { type MarkGroup } from './MarkGroups.vue'

const { player } = defineProps<{ player: Player }>()

const { now, last } = useOverview<PollutionOverview>(player, { copies: '', first: 0 })
const countDecoys = (copies: string): number => copies.split('d').length - 1
const countReal = (copies: string): number => copies.split('r').length - 1
const groups = computed((): MarkGroup[] => {
  const { copies, first } = now.value
  return [
    { text: 'decoys from the attacker', count: countDecoys(copies.slice(0, first)), tone: 'bad' },
    { text: 'decoys reshared by users', count: countDecoys(copies.slice(first)), tone: 'bad' },
    { text: 'real copies', count: countReal(copies), tone: 'good' },
  ]
})
</script>

<template>
  <ViewFrame v-slot="{ width, height }" :label="groups.map(({ count, text }) => `${count} ${text}`).join(', ')">
    <MarkGroups
      :groups="groups"
      :total="countDecoys(last.copies) + countReal(last.copies)"
      :width="width"
      :height="height"
    />
  </ViewFrame>
</template>
