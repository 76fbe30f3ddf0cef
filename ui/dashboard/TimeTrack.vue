<!-- One row's share of the time axis. It draws the crosshair and the events, and handles pointing, dragging, and keys. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { applyKey, cursorStep, percentAt, snap, zoomTo, type BoardView, type Timeline } from './board-view.ts'

const { timeline, view } = defineProps<{ timeline: Timeline; view: BoardView }>()
const emit = defineEmits<{ change: [change: BoardView] }>()

const minDragPx = 8
const dragStart = ref<{ readonly time: number; readonly clientX: number }>()
const cursor = computed(() => cursorStep(timeline, view)?.[1])

function span(from: number, to = from): Record<string, string> {
  const a = percentAt(timeline, from)
  const b = percentAt(timeline, to)
  return { left: `${Math.min(a, b)}%`, width: `${Math.abs(a - b)}%` }
}

function timeAt({ currentTarget, clientX }: PointerEvent): number {
  const { left, width } = (currentTarget as HTMLElement).getBoundingClientRect()
  const [from, to] = timeline.range
  return from + (to - from) * Math.min(Math.max((clientX - left) / width, 0), 1)
}

function onPointerDown(event: PointerEvent): void {
  // A finger scrubs the crosshair instead of zooming, because it can't hover.
  if (event.button !== 0 || event.pointerType === 'touch') return
  ;(event.currentTarget as HTMLElement).setPointerCapture(event.pointerId)
  dragStart.value = { time: timeAt(event), clientX: event.clientX }
}

function onPointerMove(event: PointerEvent): void {
  const hoveredTime = snap(timeline, timeAt(event))
  if (hoveredTime !== view.hoveredTime) emit('change', { hoveredTime })
}

function onPointerUp(event: PointerEvent): void {
  const start = dragStart.value
  dragStart.value = undefined
  if (start !== undefined && Math.abs(event.clientX - start.clientX) >= minDragPx)
    emit('change', { zoom: zoomTo(timeline, start.time, timeAt(event)) })
  else if (event.button === 0) emit('change', { pinnedTime: snap(timeline, timeAt(event)) })
}

function onKey(event: KeyboardEvent): void {
  const change = event.ctrlKey || event.metaKey || event.altKey ? undefined : applyKey(timeline, view, event.key)
  if (change === undefined) return
  event.preventDefault()
  event.stopPropagation()
  emit('change', change)
}
</script>

<template>
  <div
    class="time-track"
    role="slider"
    tabindex="0"
    :aria-valuemin="timeline.range[0]"
    :aria-valuemax="timeline.range[1]"
    :aria-valuenow="cursor ?? timeline.range[0]"
    @pointerdown="onPointerDown"
    @pointermove="onPointerMove"
    @pointerup="onPointerUp"
    @pointercancel="dragStart = undefined"
    @pointerleave="emit('change', { hoveredTime: undefined })"
    @keydown="onKey"
  >
    <i v-for="({ from, to }, i) of timeline.downtimes" :key="i" class="band" :style="span(from, to)" />
    <i
      v-for="({ time, isAlert }, i) of timeline.markers"
      :key="i"
      class="event-line"
      :class="{ 'is-alert': isAlert }"
      :style="span(time)"
    />
    <i class="now-line" :style="span(timeline.now)" />
    <i v-if="dragStart" class="band" :style="span(dragStart.time, cursor)" />
    <i v-if="cursor" class="crosshair" :style="span(cursor)" />
    <slot />
  </div>
</template>
