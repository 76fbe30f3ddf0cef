<!-- The chapter's picture: a buyer, a seller, and whatever stands between them. The slot's `x` is 0 in the middle. -->
<script setup lang="ts">
import { PictureIcon } from '@peerlab/ui/components'
import { computed } from 'vue'

const { width, hasClique } = defineProps<{
  width: number
  height: number
  label: string
  /** Names what's in the middle. */
  middle?: string
  /** The reader plays a dishonest seller. */
  isYourShop?: boolean
  /** Widens the seller's area to hold its Sybils too. */
  hasClique?: boolean
}>()
const band = computed(() => Math.round(0.24 * width))
const edge = computed(() => (width - band.value) / 2 - 4)
const extraWidthOf = (side: number): number => (hasClique && side > 0 ? 0.17 * width : 0)
</script>

<template>
  <svg
    class="figure"
    :viewBox="`${-width / 2} 0 ${width} ${height}`"
    role="group"
    :aria-label="label"
    text-anchor="middle"
  >
    <rect
      v-for="side of [-1, 1]"
      :key="side"
      :class="isYourShop && side > 0 ? 'attack-area' : 'area'"
      opacity="0.6"
      :x="side * edge - band / 2 - extraWidthOf(side)"
      :width="band + extraWidthOf(side)"
      :height
      rx="14"
    />
    <PictureIcon shape="laptop" tone="good" :x="-edge" :y="30" :scale="1.4">buyer</PictureIcon>
    <PictureIcon shape="shop" :tone="isYourShop ? 'bad' : 'second'" :x="edge" :y="30" :scale="1.4">
      {{ hasClique ? 'clique' : 'seller' }}
    </PictureIcon>
    <text v-if="middle" class="soft-text" y="18">{{ middle }}</text>
    <slot :edge />
  </svg>
</template>
