<!-- A handle between two panes of its parent. The model is the first pane's share of the parent, in percent. -->
<script setup lang="ts">
const { orientation, initial } = defineProps<{
  /** A vertical divider separates a left pane from a right pane. */
  orientation: 'vertical' | 'horizontal'
  /** The share that a double click restores. */
  initial: number
}>()
const share = defineModel<number>({ required: true })

const minShare = 20
const maxShare = 80
const keyStep = 4

function resize(next: number): void {
  share.value = Math.min(maxShare, Math.max(minShare, next))
}

function startDrag({ currentTarget, pointerId }: PointerEvent): void {
  const divider = currentTarget as HTMLElement
  divider.setPointerCapture(pointerId)
}

function drag({ currentTarget, pointerId, clientX, clientY }: PointerEvent): void {
  const divider = currentTarget as HTMLElement
  if (!divider.hasPointerCapture(pointerId)) return
  const { left, top, width, height } = divider.parentElement!.getBoundingClientRect()
  resize(100 * (orientation === 'vertical' ? (clientX - left) / width : (clientY - top) / height))
}

function onKey(event: KeyboardEvent): void {
  const shrink = orientation === 'vertical' ? 'ArrowLeft' : 'ArrowUp'
  const grow = orientation === 'vertical' ? 'ArrowRight' : 'ArrowDown'
  const step = { [shrink]: -keyStep, [grow]: keyStep, Home: -100, End: 100 }[event.key]
  if (step === undefined) return
  event.preventDefault()
  resize(share.value + step)
}
</script>

<template>
  <div
    class="pane-divider"
    role="separator"
    tabindex="0"
    :aria-orientation="orientation"
    :aria-valuenow="Math.round(share)"
    :aria-valuemin="minShare"
    :aria-valuemax="maxShare"
    @pointerdown.left.prevent="startDrag"
    @pointermove="drag"
    @dblclick="resize(initial)"
    @keydown="onKey"
  ></div>
</template>

<style scoped>
.pane-divider {
  display: grid;
  border-radius: 4px;
  cursor: col-resize;
  place-items: center;
  touch-action: none;
}
.pane-divider::before {
  width: 3px;
  height: 32px;
  border-radius: 2px;
  background: var(--soft);
  content: '';
  opacity: 0.5;
}
.pane-divider:hover::before {
  background: var(--tone-good);
  opacity: 1;
}
.pane-divider[aria-orientation='horizontal'] {
  cursor: row-resize;
}
.pane-divider[aria-orientation='horizontal']::before {
  width: 32px;
  height: 3px;
}
/* Panes are stacked at their natural height here. */
@media print, (max-width: 900px) {
  .pane-divider {
    display: none;
  }
}
</style>
