<!-- A handle that hangs from a leaf of the ID tree, and moves from leaf to leaf. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { SliderHandle } from '@peerlab/ui/components'
import { colorOf, useDrag, type Point } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { bits, leaves } from './small-dht.ts'

const { x, stops = leaves } = defineProps<{
  x: (id: number) => number
  y: number
  text: string
  tone: Tone
  /** The leaves that the handle can stop at, in ascending order. */
  stops?: readonly number[]
  /** Also moves this handle when the reader presses the leaves themselves. */
  ownsLeaves?: boolean
}>()
const leaf = defineModel<number>({ required: true })

const stop = computed({ get: () => stops.indexOf(leaf.value), set: (index) => (leaf.value = stops[index]!) })
const center = computed(() => Math.max(x(0) + 26, Math.min(x(leaves.length - 1) - 26, x(leaf.value))))

function nearestStop(point: Point): number {
  const gaps = stops.map((id) => Math.abs(x(id) - point.x))
  return gaps.indexOf(Math.min(...gaps))
}
const drag = useDrag((point) => (stop.value = nearestStop(point)))
</script>

<template>
  <rect v-if="ownsLeaves" y="-22" width="100%" height="44" fill="transparent" cursor="pointer" v-on="drag" />
  <path :d="`M${x(leaf)} -10V${y}`" :stroke="colorOf(tone)" stroke-width="2" />
  <SliderHandle
    v-model="stop"
    :x="center"
    :y
    :text
    :aria-valuetext="`ID ${bits(leaf)}`"
    :tone
    :max="stops.length - 1"
    :value-at="nearestStop"
  />
</template>
