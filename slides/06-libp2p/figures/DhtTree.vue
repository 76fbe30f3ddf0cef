<!-- The ID tree at the chapter's scale. The slot draws below the leaves, where y is 0. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { computed } from 'vue'
import IdTree from '../components/IdTree.vue'
import { bits, idBits, leaves, peers } from './small-dht.ts'

const {
  width,
  marks,
  shaded = [],
} = defineProps<{
  width: number
  /** The height of the slot's drawing. */
  below: number
  label: string
  /** The leaves to highlight. Later marks override earlier ones. */
  marks: readonly (readonly [ids: readonly number[], tone: Tone])[]
  paths: readonly { readonly id: string; readonly tone: Tone }[]
  shaded?: readonly { readonly prefix: string; readonly tone: Tone; readonly bottom: number }[]
}>()

const margin = 8
const top = 14
const height = 164
const leafWidth = computed(() => (width - 2 * margin) / leaves.length)
const tones = computed(() => Object.fromEntries(marks.flatMap(([ids, tone]) => ids.map((id) => [bits(id), tone]))))
const ids = computed(() => leaves.filter((id) => peers.includes(id) || bits(id) in tones.value).map(bits))
const subtrees = computed(() => shaded.map((subtree) => ({ ...subtree, bottom: height + subtree.bottom })))
const x = (id: number): number => margin + leafWidth.value * (id + 0.5)
</script>

<template>
  <svg
    class="figure"
    :viewBox="`0 0 ${width} ${top + height + below}`"
    role="group"
    :aria-label="label"
    text-anchor="middle"
  >
    <IdTree
      :transform="`translate(${margin} ${top})`"
      :width="width - 2 * margin"
      :height
      :depth="idBits"
      :ids
      :tones
      :paths
      :subtrees
      :node-radius="Math.min(8, leafWidth / 2)"
      :bit-size="16"
      shows-bits
    >
      <g class="controls" :transform="`translate(${-margin} ${height})`"><slot :x /></g>
    </IdTree>
  </svg>
</template>

<style scoped>
.figure {
  pointer-events: none;
}
.controls {
  pointer-events: auto;
}
.figure :deep(:is(.idle, .publisher-ring, .dead)) {
  stroke-width: 2;
}
</style>
