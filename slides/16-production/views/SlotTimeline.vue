<!-- One row per run, with the block's publication and then a mark for each validator that's ready to vote. -->
<script setup lang="ts">
import { useBeatRuns, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import SlotAxis from '../components/SlotAxis.vue'
import { deadlineMs, seconds, timeScale, type TimeScale } from '../components/time-scale.ts'
import VoteDots from '../components/VoteDots.vue'
import { readyTimes } from './slot-run.ts'
import SlotCanvas from './SlotCanvas.vue'

const { player, rowCount = 1 } = defineProps<{
  player: Player
  /** Reserves room for this many runs, so that the rows stay put as beats are added. */
  rowCount?: number
}>()

const runs = useBeatRuns(player)
const rows = computed(() =>
  runs.value.map((run) => {
    const times = readyTimes(run)
    return {
      published: run.parameter('publishAt') as number,
      last: times.findLast(Number.isFinite) ?? 0,
      times: times.filter((time) => time <= run.time),
      late:
        run.time < deadlineMs
          ? undefined
          : Math.round((100 * times.filter((time) => time > deadlineMs).length) / times.length),
    }
  }),
)
const scaleFor = (width: number): TimeScale =>
  timeScale(1500, Math.max(4500, ...rows.value.map(({ last }) => last)), 30, width - 135)
const pitchFor = (height: number): number => (height - 90) / Math.max(rowCount, rows.value.length)
</script>

<template>
  <SlotCanvas
    v-slot="{ width, height }"
    :label="`A timeline of the slot. ${rows.at(-1)?.late ?? 0}% of the validators are late.`"
  >
    <SlotAxis :scale="scaleFor(width)" :top="40" :bottom="height - 50" />
    <g
      v-for="({ published, times, late }, row) of rows"
      :key="row"
      :transform="`translate(0 ${40 + (row + 0.5) * pitchFor(height)})`"
    >
      <path class="link" :d="`M30 ${pitchFor(height) / 2}H${width - 135}`" />
      <VoteDots
        :times="times"
        :scale="scaleFor(width)"
        :top="-0.4 * pitchFor(height)"
        :height="0.8 * pitchFor(height)"
        :r="width > 600 ? 7 : 4"
      />
      <rect class="fill-special" :x="scaleFor(width).x(published) - 12" y="-24" width="24" height="24" rx="5" />
      <text
        class="bold-text fill-special halo-text"
        :x="Math.max(55, scaleFor(width).x(published))"
        dy="1.2em"
        text-anchor="middle"
        >block at {{ seconds(published) }}</text
      >
      <text
        v-if="row === 0 && width > 900 && times.length > 0 && times.at(-1)! < 3000"
        class="bold-text fill-good"
        :x="scaleFor(width).x(times.at(-1)!) + 20"
        y="8"
        >validators, ready to vote</text
      >
      <template v-if="late !== undefined">
        <text class="huge-text" :class="{ 'fill-bad': late > 0 }" :x="width - 120">{{ late }}%</text>
        <text :class="{ 'fill-bad': late > 0 }" :x="width - 120" dy="1.2em">too late</text>
      </template>
    </g>
  </SlotCanvas>
</template>
