<!-- A seat, with a customer in it once it's sold. The origin is the middle of its top edge. -->
<script setup lang="ts">
import { colorOf } from '@peerlab/ui/figures'
import { shops, sideTones } from './cable-network.ts'

defineProps<{
  name: string
  seller: number | undefined
  /** Adds a second customer, who has a ticket but is left standing. */
  hasLostSale: boolean
}>()
</script>

<template>
  <g text-anchor="middle">
    <g fill="var(--panel)" :stroke="colorOf(seller === undefined ? 'idle' : sideTones[seller]!)" stroke-width="2">
      <rect x="-19" y="4" width="38" height="46" rx="11" />
      <path d="M-26 34a4 4 0 0 1 8 0V47H18V34a4 4 0 0 1 8 0V56H-26zM-18 56v8M18 56v8" stroke-linejoin="round" />
    </g>
    <g v-if="seller !== undefined" :class="`fill-${sideTones[seller]}`">
      <circle cy="9" r="11" stroke="var(--panel)" stroke-width="2" />
      <path d="M-14 46V33q0-12 14-12t14 12V46h-3V64h-8V48h-6V64h-8V46z" />
    </g>
    <text :class="seller === undefined ? 'bold-text' : 'inverse-text'" y="40">{{ name }}</text>
    <g v-if="hasLostSale" class="fill-bad" transform="translate(38 0)">
      <circle cy="6" r="8" />
      <path d="M-10 44V26q0-10 10-10t10 10V44h-2V64h-6V46h-4V64h-6V44z" />
      <text class="inverse-text" y="37">{{ name }}</text>
    </g>
    <text v-if="seller === undefined" class="soft-text" y="81">for sale</text>
    <text v-else class="bold-text" :class="`fill-${sideTones[seller]}`" y="81">by {{ shops[seller] }}</text>
  </g>
</template>
