<!-- Adds the reader's buttons and the chapter's labels to `NatPicture`. -->
<script setup lang="ts">
import type { Millis } from '@peerlab/engine'
import { PictureButton } from '@peerlab/ui/components'
import { colorOf } from '@peerlab/ui/figures'
import NatPicture from '../components/NatPicture.vue'
import MappingLabels from './MappingLabels.vue'
import { tones, type layOutNetwork } from './nat-layout.ts'
import type { Move } from './nat-network.ts'

defineProps<{ plan: ReturnType<typeof layOutNetwork>; isNarrow: boolean; timeout: Millis | undefined }>()
defineEmits<{ send: [move: Move] }>()
</script>

<template>
  <NatPicture :picture="plan.picture" role="group" aria-label="A NAT is a wall, with a hole for each mapping.">
    <template #behind>
      <MappingLabels v-for="wall of plan.walls" :key="wall.owner" :wall :is-narrow :timeout />
      <text v-for="{ x, y, ip } of plan.addresses" :key="ip" class="soft-text" :x :y="y + 55">{{ ip }}</text>
      <PictureButton
        v-for="({ move, text, x, y }, i) of plan.buttons"
        :key="i"
        :x
        :y
        :text
        :tone="tones[move.from]"
        :label="`${move.from} sends ${text}`"
        @press="$emit('send', move)"
      />
      <path v-if="plan.tag" :d="plan.tag.leader" :stroke="colorOf(plan.tag.tone)" opacity="0.4" pointer-events="none" />
    </template>
    <text v-for="({ label, drop }, i) of plan.drops" :key="i" class="bold-text halo-text fill-bad" v-bind="label">{{
      drop
    }}</text>
    <g v-if="plan.tag" :transform="`translate(${plan.tag.x} ${plan.tag.y})`">
      <rect
        x="-106"
        y="-13"
        width="212"
        :height="plan.tag.replaced ? 46 : 26"
        rx="6"
        fill="var(--panel)"
        :stroke="colorOf(plan.tag.tone)"
      />
      <text class="bold-text" :class="`fill-${plan.tag.tone}`" y="5">{{ plan.tag.text }}</text>
      <text class="soft-text" y="25" text-decoration="line-through">{{ plan.tag.replaced }}</text>
    </g>
  </NatPicture>
</template>
