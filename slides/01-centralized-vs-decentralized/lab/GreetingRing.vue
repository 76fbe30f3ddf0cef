<!-- The greeter and its neighbors, with an arrow for each hello and each welcome. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, ViewArea } from '@peerlab/ui/components'
import { ring } from '@peerlab/ui/figures'
import type { PictureRun } from '@peerlab/ui/pictures'

const { run } = defineProps<{ run: PictureRun }>()
defineEmits<{ why: [node: number] }>()

const hasReplied = (node: number): boolean => run.packets('welcome', node).some(({ to }) => to === 0)

/** The student's node is on the right, so that its arrows are level and can carry the labels. */
function layout(width: number, height: number) {
  const count = run.recording.data.size - 1
  return ring(count, { x: 0, y: 0 }, 1, count / 4).map((direction, i) => {
    const x = direction.x * (width / 2 - 42)
    const y = direction.y * (height / 2 - 20)
    return { node: i + 1, x, y, length: Math.hypot(x, y), degrees: (180 * Math.atan2(y, x)) / Math.PI }
  })
}
</script>

<template>
  <ViewArea
    v-slot="{ width, height, plan }"
    :label="`Your node ${hasReplied(1) ? 'welcomes' : 'doesn’t welcome'} the greeter.`"
    :layout
  >
    <g :transform="`translate(${width / 2} ${height / 2})`" text-anchor="middle">
      <g
        v-for="{ node, x, y, length, degrees } of plan"
        :key="node"
        :opacity="node === 1 ? 1 : 0.45"
        @click="$emit('why', node)"
      >
        <g :transform="`rotate(${degrees})`">
          <FigureArrow :x1="14" :y1="-9" :x2="length" :y2="-9" kind="question" />
          <FigureArrow v-if="hasReplied(node)" :x1="length" :y1="9" :x2="14" :y2="9" />
          <path v-else class="formula" :d="`M38 9H${length - 24}`" />
        </g>
        <FigureNode :x :y :r="17" :tone="hasReplied(node) ? 'good' : 'idle'" />
      </g>
      <text class="bold-text" :x="plan[0]!.x" y="-32">your node</text>
      <text class="bold-text of-special" :x="plan[0]!.x / 2" y="-20">hello</text>
      <text class="bold-text" :class="hasReplied(1) ? 'of-good' : 'of-bad'" :x="plan[0]!.x / 2 + 6" y="34">{{
        hasReplied(1) ? 'welcome' : 'no welcome'
      }}</text>
      <FigureNode :x="0" :y="0" :r="17" tone="special" />
      <text class="bold-text of-special" x="-56" dy="0.35em" text-anchor="end">greeter</text>
    </g>
  </ViewArea>
</template>
