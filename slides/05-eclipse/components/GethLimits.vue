<!-- How much of go-ethereum's routing table an attacker in a single /24 subnet can occupy. -->
<script setup lang="ts">
import BucketGrid from './BucketGrid.vue'
import type { Owner } from './buckets.ts'

/** The attacker takes two slots in each of five buckets, and then reaches the limit for the whole table. */
const buckets = Array.from({ length: 17 }, (_, bucket) =>
  Array.from({ length: 16 }, (_, slot): Owner => (bucket < 5 && slot >= 14 ? 'bad' : 'good')),
)
</script>

<template>
  <svg class="figure" width="1168" height="480" role="img" aria-label="One subnet holds 10 of the table’s 272 slots.">
    <text class="big-text fill-bad total" y="50">10 of 272 slots</text>
    <text y="86">for one attacker’s subnet, and at most 2 per bucket</text>
    <path class="attack" d="M4 116v-12H340v12" />
    <text class="bold-text fill-good" x="1164" y="104" text-anchor="end">nodes in other subnets</text>
    <BucketGrid transform="translate(0 116)" :buckets="buckets" :columns="17" :width="1168" :height="326" />
    <text class="soft-text" y="472">routing table: 17 buckets with 16 slots each</text>
  </svg>
</template>

<style scoped>
.figure .total {
  font-size: 54px;
}
</style>
