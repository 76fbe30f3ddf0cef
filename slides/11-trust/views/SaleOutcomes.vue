<!-- Groups the settled sales by who released the money, and by whether that was a theft. -->
<script setup lang="ts">
import type { EscrowOverview } from '@peerlab/engine/scenarios'
import { ViewFrame } from '@peerlab/ui/components'
import { useOverview, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import MarkGroups, { type MarkGroup } from './MarkGroups.vue'

const { player } = defineProps<{ player: Player }>()

const custodianLabels = { stolen: 'stolen by the custodian alone', judged: 'settled fairly by the custodian' }
const escrowLabels = { stolen: 'stolen by arbiter and seller', judged: 'settled fairly by the arbiter' }

const thirdParty = 2

const { now } = useOverview<EscrowOverview>(player, { sales: [] })
const groups = computed((): MarkGroup[] => {
  const settled = now.value.sales.filter(({ to }) => to !== null)
  const fair = settled.filter(({ isRobbed }) => !isRobbed)
  const judged = fair.filter(({ signed }) => signed.includes(thirdParty))
  const texts = valueOf(player, 'way') === 'custodian' ? custodianLabels : escrowLabels
  return [
    { text: texts.stolen, count: settled.length - fair.length, tone: 'bad', isLost: true },
    { text: texts.judged, count: judged.length, tone: 'good' },
    { text: 'settled by buyer and seller', count: fair.length - judged.length, tone: 'good' },
  ]
})
</script>

<template>
  <ViewFrame v-slot="{ width, height }" :label="groups.map(({ count, text }) => `${count} ${text}`).join(', ')">
    <MarkGroups :groups="groups" :total="now.sales.length" :width="width" :height="height" />
  </ViewFrame>
</template>
