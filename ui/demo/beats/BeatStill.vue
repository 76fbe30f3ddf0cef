<!-- The last frame of an earlier beat. -->
<script setup lang="ts">
import { computed, provide, ref, toRef } from 'vue'
import { beatRunsKey, type BeatRun } from '../../player/beat-runs.ts'
import type { Player } from '../../player/use-player.ts'
import DemoPicture from '../DemoPicture.vue'

const { player, run } = defineProps<{ player: Player; run: BeatRun }>()

const time = toRef(() => run.time)
const paused = {
  ...player,
  spec: toRef(() => run.spec),
  recording: toRef(() => run.recording),
  original: computed(() => run.recording),
  end: computed(() => run.recording.data.end),
  isCurrent: computed(() => true),
  isPlaying: ref(false),
  playhead: time,
  readout: time,
  seek: () => {},
} as Player
provide(
  beatRunsKey,
  computed(() => [run]),
)
</script>

<template>
  <DemoPicture :player="paused" :active="player.isActive.value" inert />
</template>
