<!-- The reader cuts bytes that were recorded from js-libp2p, and chooses the parser that has to find the frames. -->
<script setup lang="ts">
import { wire } from '@peerlab/engine/protocols'
import { FigureChoice, LiveFigure } from '@peerlab/ui/components'
import { useSlide } from '@peerlab/ui/figures'
import { computed, ref, watch } from 'vue'
import CutFrames from '../components/CutFrames.vue'
import { findWhole, parseEachChunk, parseWithQueue, recordedBytes, recordedFrames } from '../components/cut-frames.ts'

const boundaries = recordedFrames.slice(1).map(({ from }) => from)
const awkwardCuts = [38, 57, 113]
const parsers = [
  ['chunk', 'Per chunk'],
  ['queue', 'With a queue'],
] as const

const { clicks, renderContext } = useSlide()
const cuts = ref(boundaries)
const lastMoved = ref(0)
const parser = ref<'chunk' | 'queue'>('chunk')

/** On a slide, the first click moves the cuts, and the second changes the parser. */
function showStep(step: number): void {
  cuts.value = step >= 1 ? awkwardCuts : boundaries
  parser.value = step >= 2 ? 'queue' : 'chunk'
  lastMoved.value = 0
}
watch(clicks, showStep, { immediate: true })

function move(index: number, offset: number): void {
  cuts.value = cuts.value.with(index, offset)
  lastMoved.value = index
}

const chunks = computed(() =>
  wire.cutBytes(
    recordedBytes,
    cuts.value.toSorted((a, b) => a - b),
  ),
)
const naive = computed(() => findWhole(parseEachChunk(chunks.value)))
const whole = computed(() => (parser.value === 'chunk' ? naive.value : findWhole(parseWithQueue(chunks.value))))
const status = computed(() => {
  const lost = whole.value.filter((isWhole) => !isWhole).length
  if (lost > 0) return `Every byte arrived, but taking each chunk for a frame loses ${lost} of 4 frames.`
  if (parser.value === 'queue') return 'Waiting for the length in each header finds all 4 frames.'
  return 'Each chunk happens to be one frame, so the naive parser works.'
})
</script>

<template>
  <p v-if="renderContext !== 'page'">{{ status }}</p>
  <LiveFigure
    goal="Drag the scissors until all four frames are lost"
    :status
    :is-done="!naive.includes(true)"
    @reset="showStep(0)"
  >
    <template #default="{ width, isNarrow }">
      <CutFrames
        :cuts
        :focus="cuts[lastMoved]"
        :whole
        :width
        :height="renderContext === 'page' ? 360 : 300"
        :font-size="isNarrow ? 14 : 17"
        @move="move"
      />
    </template>
    <template #controls>
      <FigureChoice v-model="parser" label="Parser" :options="parsers" />
    </template>
  </LiveFigure>
</template>
