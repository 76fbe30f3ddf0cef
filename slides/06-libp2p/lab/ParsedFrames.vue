<!-- The chapter's picture, with the run's cuts and the student's parser. -->
<script setup lang="ts">
import { useSize } from '@peerlab/ui/figures'
import type { PictureRun } from '@peerlab/ui/pictures'
import { computed, useTemplateRef, type Ref } from 'vue'
import CutFrames from '../components/CutFrames.vue'
import { findWhole, recordedFrames } from '../components/cut-frames.ts'
import { sentChunks } from './wire-lanes.ts'

const { run } = defineProps<{ run: PictureRun }>()

const size = useSize(useTemplateRef('frame') as Ref<HTMLElement | undefined>)
const cuts = computed(() => {
  const lengths = sentChunks(run, 'peer').map(({ length }) => length)
  return lengths.slice(1).map((_, i) => lengths.slice(0, i + 1).reduce((sum, length) => sum + length))
})
const isInHeader = (cut: number): boolean => recordedFrames.some(({ from, bodyFrom }) => from < cut && cut < bodyFrom)
const whole = computed(() => findWhole(run.reports('frame').map(({ detail }) => detail)))
</script>

<template>
  <div ref="frame" class="parsed-frames">
    <CutFrames
      v-if="size.width > 0"
      :cuts
      :focus="cuts.find(isInHeader) ?? cuts[0]"
      :whole
      :width="size.width"
      :height="Math.max(170, Math.min(440, size.height))"
    />
  </div>
</template>

<style scoped>
.parsed-frames > svg {
  width: 100%;
  height: 100%;
  margin: 0;
}
</style>
