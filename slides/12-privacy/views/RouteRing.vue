<!-- Draws Freenet nodes on a circle. The links start as a ring and change as nodes learn routes from responses. -->
<script setup lang="ts">
import { DemoNetwork } from '@peerlab/ui/components'
import type { Player } from '@peerlab/ui/player'
import { maxDots, placesIn, type Places } from '../../../ui/views/network/places.ts'
import type { RecordingData } from '../../../recording/recording.ts'

defineProps<{ player: Player; active: boolean }>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const top = 56
const bottom = 50

function onCircle(data: RecordingData, width: number, height: number): Places {
  const defaultPlaces = placesIn(data, width, height)
  if (data.size > maxDots) return defaultPlaces
  const ringRadius = (height - top - bottom) / 2
  const angle = (node: number): number => (2 * Math.PI * node) / data.size - Math.PI / 2
  return {
    ...defaultPlaces,
    radius: Math.min(defaultPlaces.radius, 9),
    x: defaultPlaces.x.map((_, node) => width / 2 + Math.min(1.5 * ringRadius, width / 2 - 30) * Math.cos(angle(node))),
    y: defaultPlaces.y.map((_, node) => top + ringRadius + ringRadius * Math.sin(angle(node))),
  }
}
</script>

<template>
  <DemoNetwork
    :player="player"
    :active="active"
    :place="onCircle"
    @why="(node, byKeyboard) => $emit('why', node, byKeyboard)"
  >
    <template #default="{ width, height }">
      <svg class="figure view-figure" :width="width" :height="height" aria-hidden="true">
        <text class="soft-text" x="14" y="34">Lines show each node’s two most recent routes</text>
      </svg>
    </template>
  </DemoNetwork>
</template>

<style scoped>
svg {
  pointer-events: none;
}
</style>
