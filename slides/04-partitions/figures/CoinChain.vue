<!-- One side's chain, with the coin in the block that spends it. A discarded branch hangs below. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { ChainBlock } from '../components/sides.ts'
import CoinMark from './CoinMark.vue'

const { width, columns, discarded } = defineProps<{
  /** A block has a label if it spends the coin. */
  chain: readonly ChainBlock[]
  discarded: readonly ChainBlock[]
  columns: number
  width: number
}>()

const pitch = computed(() => Math.min(72, width / columns))
const scale = computed(() => Math.min(1, pitch.value / 44))
const x = (height: number): number => (height - 0.5) * pitch.value
const branch = computed(() => discarded.map(({ height }) => x(height)))
</script>

<template>
  <g text-anchor="middle">
    <path class="axis" :d="`M${x(1)} 0H${x(chain.length)}`" />
    <template v-if="discarded.length > 0">
      <path class="attack" :d="`M${branch[0]! - pitch} 0L${branch[0]} 44H${branch.at(-1)}`" />
      <text class="bold-text fill-bad" :x="branch[0]! - 24 * scale" y="54" text-anchor="end">stale</text>
    </template>
    <template v-for="(blocks, row) of [chain, discarded]" :key="row">
      <g v-for="({ height, tone, label }, i) of blocks" :key="i" :transform="`translate(${x(height)} ${44 * row})`">
        <g :transform="`scale(${scale})`">
          <rect :class="`fill-${row ? 'bad' : tone}`" x="-19" y="-19" width="38" height="38" rx="5" />
          <CoinMark v-if="label" />
          <text v-else class="inverse-text" y="5">{{ height }}</text>
        </g>
        <text v-if="label && discarded.length === 0" class="bold-text" :class="`fill-${tone}`" y="40">{{ label }}</text>
      </g>
    </template>
  </g>
</template>
