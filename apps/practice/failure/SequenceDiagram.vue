<!-- Draws a failure as a message sequence diagram, with a time handle that selects an event. -->
<script setup lang="ts">
import type { SequenceFigure } from '@peerlab/engine/judging'
import { computed, useTemplateRef, watchPostEffect, type Ref } from 'vue'
import { narrowWidth } from '../../../course/failures/failure-html.ts'
import { axisWidth, headHeight, layOutSequence } from '../../../course/failures/sequence-layout.ts'
import { headingSvg, sequenceSvg } from '../../../course/failures/sequence-svg.ts'
import { formatTime } from '../../../course/failures/strings.ts'
import { useSize } from '../../../ui/page/use-size.ts'
import { strings } from './strings.ts'

const { figure, line } = defineProps<{ figure: SequenceFigure; line: number | undefined }>()
defineEmits<{ node: [node: number] }>()
const selected = defineModel<number>({ required: true })

const frame = useTemplateRef('frame')
const handle = useTemplateRef('handle')
const size = useSize(frame as Ref<HTMLElement | undefined>)
const width = computed(() => Math.max(narrowWidth, size.value.width))
/** In pixels. A taller diagram scrolls, so that it doesn't push the event's state off the screen. */
const maxReservedHeight = 290
const minReservedHeight = 200
const shortest = computed(() => layOutSequence(figure, width.value, minReservedHeight, line))
const minHeight = computed(() => Math.min(maxReservedHeight, shortest.value.height + 1))
/** Stretching can make labels collide, and the layout then outgrows the frame to separate them. */
const layout = computed(() => {
  const stretched = layOutSequence(figure, width.value, size.value.height - 1, line)
  return stretched.height > size.value.height ? shortest.value : stretched
})
const current = computed(() => layout.value.rows[selected.value]!)

function selectNearest({ clientY }: MouseEvent): void {
  const y = clientY - frame.value!.getBoundingClientRect().top + frame.value!.scrollTop
  const distances = layout.value.rows.slice(0, figure.events.length).map((row) => Math.abs(row.y - y))
  selected.value = distances.indexOf(Math.min(...distances))
  handle.value!.focus({ preventScroll: true })
}

// If the diagram is taller than its frame, keep the selected row and what follows it in view.
watchPostEffect(() => frame.value?.scrollTo(0, current.value.y - 2 * headHeight))
</script>

<template>
  <div ref="frame" class="sequence-diagram failure-figure" :style="{ minHeight: `${minHeight}px` }">
    <div :style="{ width: `${width}px` }">
      <div class="node-names">
        <div v-html="headingSvg(figure, layout).text"></div>
        <button
          v-for="({ node, label, isScripted }, i) of figure.nodes"
          :key="node"
          type="button"
          class="quiet node"
          :disabled="node < 0 || isScripted"
          :style="{ left: `${layout.lanes[i]}px` }"
          @click="$emit('node', node)"
        >
          <span class="unseen">{{ label }}</span>
        </button>
      </div>
      <div @click="selectNearest" v-html="sequenceSvg(figure, layout, selected).text"></div>
    </div>
    <div
      ref="handle"
      class="handle"
      role="slider"
      tabindex="0"
      aria-orientation="vertical"
      aria-valuemin="1"
      :aria-label="strings.handle"
      :aria-valuemax="figure.events.length"
      :aria-valuenow="selected + 1"
      :aria-valuetext="`${formatTime(current.time)} ${current.label}`"
      :style="{ top: `${current.y}px`, minWidth: `${axisWidth}px` }"
      @pointerdown="handle!.setPointerCapture($event.pointerId)"
      @pointermove="$event.buttons === 1 && selectNearest($event)"
    >
      <svg width="10" height="16" aria-hidden="true"><path d="M0 6l5 -6l5 6zM0 10l5 6l5 -6z" /></svg>
      <span>{{ formatTime(current.time) }}</span>
    </div>
  </div>
</template>

<style scoped>
.sequence-diagram {
  position: relative;
  overflow: hidden auto;
}
.sequence-diagram > * {
  position: absolute;
}
/* The names stay in view when a tall diagram scrolls. */
.node-names {
  position: sticky;
  z-index: 1;
  top: 0;
  background: var(--paper);
}
.node {
  position: absolute;
  top: 3px;
  height: 38px;
  width: 80px;
  transform: translateX(-50%);
}
.handle {
  display: flex;
  height: 32px;
  align-items: center;
  padding: 0 8px;
  border: 2px solid;
  border-radius: 16px;
  background: var(--panel);
  cursor: ns-resize;
  fill: currentColor;
  font-weight: 700;
  gap: 6px;
  outline-offset: -3px;
  touch-action: none;
  transform: translateY(-50%);
  user-select: none;
}
</style>
