<!-- A cell as nested layers, with what each relay finds in its own. -->
<script setup lang="ts">
import { ViewArea } from '@peerlab/ui/components'
import type { PictureRun } from '@peerlab/ui/pictures'
import { computed } from 'vue'
import { fieldsOf } from '../../../recording/transcript.ts'
import { formatLayer, layersIn, names } from './layers.ts'

const { run } = defineProps<{ run: PictureRun; index: number }>()

const tones = ['good', 'second', 'special']
const request = computed(() => {
  const { inside } = fieldsOf(layersIn(run).at(-1))
  return inside instanceof Uint8Array ? `“${String.fromCharCode(...inside.subarray(0, 16).filter(Boolean))}”` : ''
})
</script>

<template>
  <ViewArea v-slot="{ width, height }" label="The three layers of a cell.">
    <g v-for="(layer, i) of layersIn(run)" :key="i" :transform="`translate(${2 + 28 * i} ${8 + 0.21 * height * i})`">
      <rect
        :width="width - 4 - 56 * i"
        :height="height * (0.9 - 0.28 * i)"
        rx="14"
        :fill="layer ? 'var(--panel)' : 'none'"
        :stroke="layer ? `var(--tone-${tones[i]})` : 'var(--idle)'"
        :stroke-dasharray="layer ? 'none' : '7 6'"
        stroke-width="3"
      />
      <text :class="layer ? `bold-text of-${tones[i]}` : 'soft-text'" x="16" y="30"
        >{{ names[i] }} relay: {{ formatLayer(layer) }}</text
      >
    </g>
    <text class="big-text" :x="width / 2" :y="0.7 * height" text-anchor="middle">{{ request }}</text>
  </ViewArea>
</template>
