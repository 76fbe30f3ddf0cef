<!-- `SplitPicture` with packets on its cable, which the reader can cut. -->
<script setup lang="ts">
import { PacketTrail, TapTarget } from '@peerlab/ui/components'
import SplitPicture from '../components/SplitPicture.vue'
import type { Side } from '../components/sides.ts'
import { sideTones, type Crossing } from './cable-network.ts'

defineProps<{
  label: string
  near: Side
  far: Side
  isCut: boolean
  crossings: readonly Crossing[]
  /** The label for each type of message. */
  names: Readonly<Record<string, string>>
  width: number
}>()
defineEmits<{ toggle: [] }>()

const height = 380
const cableLength = 120
</script>

<template>
  <g>
    <SplitPicture role="group" x="10" v-bind="{ label, near, far, isCut, height, cableLength }" :width="width - 20" />
    <g :transform="`translate(${width / 2} ${height / 2})`">
      <g v-for="({ from, type, progress, isDropped }, i) of crossings" :key="i">
        <PacketTrail
          :from="{ x: from ? 20 : -20, y: (from - 0.5) * cableLength }"
          :to="{ x: from ? 20 : -20, y: (0.5 - from) * cableLength }"
          :tone="sideTones[from]!"
          :progress
          :is-dropped
        />
        <text
          class="bold-text halo-text"
          :class="`fill-${sideTones[from]}`"
          :x="from ? 34 : -34"
          :y="from ? 40 : -30"
          :text-anchor="from ? 'start' : 'end'"
        >
          {{ i === crossings.findLastIndex((each) => each.from === from) ? names[type] : '' }}
        </text>
      </g>
      <TapTarget :label="isCut ? 'Repair the cable' : 'Cut the cable'" @press="$emit('toggle')">
        <rect x="-165" y="-40" width="200" height="80" fill="transparent" />
        <rect x="-165" y="-18" width="126" height="36" rx="18" fill="var(--ink)" />
        <text class="inverse-text" x="-102" y="5" text-anchor="middle">{{
          isCut ? 'Repair it' : 'Cut the cable'
        }}</text>
      </TapTarget>
    </g>
  </g>
</template>
