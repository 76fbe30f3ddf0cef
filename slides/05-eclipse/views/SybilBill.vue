<!-- Draws the victim's routing table, with one column per bucket, beside the hosts that the attacker rents. -->
<script setup lang="ts">
import { gethLimits } from '@peerlab/engine/protocols'
import type { SybilTable } from '@peerlab/engine/scenarios'
import { FigureArrow, ViewArea } from '@peerlab/ui/components'
import { formatCount, packGrid } from '@peerlab/ui/figures'
import { parameterOf, useStates, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import BucketGrid from '../components/BucketGrid.vue'
import { owners, victim } from './victim.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const table = computed(
  () => player.recording.value?.inspectionAt(victim, player.readout.value) as Partial<SybilTable> | undefined,
)
const buckets = computed(() => table.value?.buckets?.map(({ nodes }) => nodes.map(({ is }) => owners[is])) ?? [])
const slots = computed(() => table.value?.bucketSize ?? 0)
const metric = (name: string): number => player.recording.value?.measureAt(name, player.readout.value) ?? 0
const states = useStates(player)
const nextHost = computed(() => states.value.findIndex(({ id }) => id === 'offered'))
const hasLimits = computed(() => valueOf(player, 'limits') === true)

function layOut(width: number, height: number) {
  const middle = (height + 32) / 2
  const { points, step } = packGrid(metric('subnets'), { x: 0.13 * width, y: middle }, 0.26 * width, height - 40)
  return {
    middle,
    reach: 0.21 * (height - 40),
    subnets: points,
    edge: Math.min(150, 0.9 * step),
    gateX: 0.44 * width,
    tableX: 0.6 * width,
  }
}
</script>

<template>
  <ViewArea
    :layout="layOut"
    :label="`The routing table: one attacker holds ${metric('places')} of its ${buckets.length * slots} slots.`"
  >
    <template #default="{ width, height, plan: { middle, reach, subnets, edge, gateX, tableX } }">
      <text v-if="subnets.length > 0" class="of-bad bold-text" y="22"
        >the attacker rents {{ formatCount(subnets.length, 'subnet') }}</text
      >
      <g text-anchor="middle">
        <g v-for="({ x, y }, i) of subnets" :key="i">
          <rect class="fill-bad" :x="x - edge / 2" :y="y - edge / 2" :width="edge" :height="edge" rx="14" />
          <text class="inverse-text" :class="{ 'huge-text': edge > 80 }" :x :y dy="0.33em">
            ${{ parameterOf(player, 'subnetPrice') }}
          </text>
        </g>
        <template v-if="metric('keys') > 0">
          <FigureArrow
            v-for="offset of [-3, -2, -1, 0, 1, 2, 3].map((i) => (i * reach) / 3)"
            :key="offset"
            kind="attack"
            :x1="0.265 * width"
            :x2="hasLimits && offset !== 0 ? gateX : tableX"
            :y1="middle + offset"
            :y2="middle + offset"
            :gap="10"
          />
          <text class="of-bad bold-text" :x="0.35 * width" :y="middle - reach - 20">{{
            formatCount(metric('keys'), 'free key')
          }}</text>
          <text class="of-bad bold-text" :x="0.52 * width" :y="middle - reach - 20">{{ metric('places') }} get in</text>
        </template>
        <path
          v-if="hasLimits"
          :d="`M${gateX} ${middle - reach - 8}v${reach}m0 16v${reach}`"
          stroke="var(--ink)"
          stroke-width="14"
        />
        <text class="bold-text" :x="gateX" :y="middle + reach + 40">
          {{ hasLimits ? `at most ${gethLimits.perSubnetInTable} slots per subnet` : 'any key can take a slot' }}
        </text>
      </g>
      <text :x="tableX" y="22">your routing table</text>
      <text class="of-good bold-text" :x="width" y="22" text-anchor="end">{{ metric('honestPlaces') }} honest</text>
      <BucketGrid
        :transform="`translate(${tableX} 32)`"
        v-bind="{ buckets, slots }"
        :columns="buckets.length"
        :width="width - tableX"
        :height="height - 32"
      />
    </template>
    <template #actions>
      <button type="button" :disabled="nextHost < 0" @click="player.perform('rent', { node: nextHost })">
        rent host
      </button>
    </template>
  </ViewArea>
</template>
