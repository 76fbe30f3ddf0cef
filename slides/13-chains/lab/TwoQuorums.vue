<!-- Two quorums of the size that the student's code returns, with as few replicas in common as possible. -->
<script setup lang="ts">
import { FigureNode, ViewArea } from '@peerlab/ui/components'
import { range, resultOf, type PictureRun } from '@peerlab/ui/pictures'
import { computed } from 'vue'
import { fieldsOf } from '../../../recording/transcript.ts'

const { run, index } = defineProps<{ run: PictureRun; index: number }>()

const replicas = computed(() => Number(run.scene.calls![index]![1]))
function returned(field: string): number {
  const count = fieldsOf(resultOf(run.replies[index]))[field]
  return typeof count === 'number' && count > 0 ? Math.min(Math.ceil(count), replicas.value) : 0
}
const quorum = computed(() => returned('quorum'))
/** In the worst case, the Byzantine replicas are the ones in both quorums. */
const byzantine = computed(() => range(returned('faults'), (replicas.value - returned('faults')) >> 1))
const label = computed(
  () => `honest replicas in both: ${Math.max(0, 2 * quorum.value - replicas.value - byzantine.value.length)}`,
)
const layout = (width: number): number => (width - 4) / replicas.value
</script>

<template>
  <ViewArea v-slot="{ width, height, plan: step }" :label :layout>
    <g :transform="`translate(2 ${height / 2 - 14})`">
      <g fill="none" stroke-width="3">
        <rect y="-34" :width="quorum * step" height="68" rx="30" stroke="var(--tone-good)" />
        <rect
          :x="(replicas - quorum) * step"
          y="-44"
          :width="quorum * step"
          height="88"
          rx="34"
          stroke="var(--tone-second)"
          stroke-dasharray="10 6"
        />
      </g>
      <FigureNode
        v-for="node of range(replicas)"
        :key="node"
        :x="(node + 0.5) * step"
        :y="0"
        :tone="byzantine.includes(node) ? 'bad' : 'good'"
      />
      <text class="bold-text of-good" y="-58">one quorum</text>
      <text class="bold-text of-second" :x="width - 4" y="-58" text-anchor="end">another quorum</text>
      <text
        v-if="byzantine.length > 0"
        class="of-bad"
        :x="(byzantine[0]! + byzantine.length / 2) * step"
        y="68"
        text-anchor="middle"
        >Byzantine</text
      >
      <text class="bold-text" :x="width / 2" y="100" text-anchor="middle">{{ label }}</text>
    </g>
  </ViewArea>
</template>
