<!-- Every copy of the block that a typical home staker downloads. -->
<script setup lang="ts">
import type { SlotHistory } from '@peerlab/engine/scenarios'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import CopyBar from '../components/CopyBar.vue'
import SlotAxis from '../components/SlotAxis.vue'
import { slotMs, timeScale, type TimeScale } from '../components/time-scale.ts'
import { typicalCopies } from './slot-run.ts'
import SlotCanvas from './SlotCanvas.vue'

const { player } = defineProps<{ player: Player }>()

const history = useHistory<SlotHistory>(player)
const all = computed(() =>
  (history.value ? typicalCopies(history.value) : []).map(({ sent, arrived }) => ({
    sent,
    arrived: arrived ?? slotMs,
  })),
)
const bars = computed(() =>
  all.value.map(({ sent, arrived }) => ({ sent, arrived: Math.max(sent, Math.min(arrived, player.readout.value)) })),
)
const duplicates = computed(() => bars.value.slice(1).filter(({ sent, arrived }) => arrived > sent).length)
const scaleFor = (width: number): TimeScale =>
  timeScale(1500, Math.max(8000, all.value.at(-1)?.arrived ?? 0), 10, width - 30)
const pitchFor = (height: number): number => (height - 125) / Math.max(9, all.value.length - 1)
</script>

<template>
  <SlotCanvas v-slot="{ width, height }" :label="`A typical home staker downloads ${duplicates} duplicates.`">
    <text class="soft-text" x="10" y="26">Downloads of a typical home staker</text>
    <SlotAxis :scale="scaleFor(width)" :bottom="height - 42" />
    <CopyBar
      v-for="(bar, row) of bars"
      :key="row"
      v-bind="bar"
      :scale="scaleFor(width)"
      :y="54 + (row === 0 ? 0 : 10 + row * pitchFor(height))"
      :height="Math.max(1, 0.7 * pitchFor(height))"
      :tone="row === 0 ? 'good' : 'bad'"
    />
    <text
      v-if="bars[0]"
      class="bold-text fill-good"
      :x="Math.min(width - 120, scaleFor(width).x(bars[0].arrived) + 10)"
      y="62"
      >first copy</text
    >
    <text class="bold-text fill-bad halo-text" :x="width - 20" y="98" text-anchor="end"
      >{{ duplicates }} {{ duplicates === 1 ? 'duplicate' : 'duplicates' }}</text
    >
  </SlotCanvas>
</template>
