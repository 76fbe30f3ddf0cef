<!-- Turns the pointer and the keyboard into edits. -->
<script setup lang="ts">
import type { DrawnNode } from '@peerlab/engine'
import { computed, nextTick, ref, shallowRef, useId, watch } from 'vue'
import type { Point } from '../figures/figure-points.ts'
import { vOneTabStop } from '../page/one-tab-stop.ts'
import { describeNode } from './describe.ts'
import DrawingPicture from './DrawingPicture.vue'
import { addNode, eraseNode, isSameLink, moveNodes, nodeNamed, publishFrom, toggleCrash, toggleLink } from './edits.ts'
import { distance, freePlaceNear, linkAt, nodeAt } from './geometry.ts'
import { strings } from './strings.ts'
import type { Editor } from './use-editor.ts'
import { useSurface } from './use-surface.ts'
import type { Positions } from './vis.ts'

const { editor, scrolls } = defineProps<{
  editor: Editor
  /** Whether the wheel scrolls the page. Zooming then takes Ctrl or a pinch. */
  scrolls?: boolean
}>()
const { run, step, tool, notice, player, apply } = editor

/** A node's rim spans these distances from its center, in radii. A tap anywhere within it counts as a hit. */
const rim = { inner: 0.8, outer: 1.4 }
const linkReachPixels = 14
const keyStep = 20
const directions: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -keyStep, y: 0 },
  ArrowRight: { x: keyStep, y: 0 },
  ArrowUp: { x: 0, y: -keyStep },
  ArrowDown: { x: 0, y: keyStep },
}

const paper = ref<HTMLElement>()
const targets = ref<SVGElement>()
const keysId = useId()
const dragged = shallowRef<Positions>()
const shown = computed(() => (dragged.value ? moveNodes(run.value, dragged.value).run : run.value))
/** The node that's waiting for a second node to be linked to. */
const picked = ref<string>()
/** The link that's being dragged out. */
const stretched = shallowRef<{ readonly from: DrawnNode; readonly to: Point }>()
const hovered = shallowRef<{ readonly node: DrawnNode; readonly startsLink: boolean }>()
const hasKeyboardFocus = ref(false)
// A key can erase a node in the middle of a gesture that refers to it.
watch([run, tool], () => {
  picked.value = undefined
  stretched.value = undefined
  hovered.value = undefined
})

/** A double click whose first half erased something mustn't add a node there. */
let tapsOnPaper = 0

const { size, view } = useSurface(
  paper,
  computed(() => run.value.nodes),
  {
    onDrag: (positions) => (dragged.value = positions),
    onDrop(positions) {
      dragged.value = undefined
      apply({ ...moveNodes(run.value, positions), newLink: step.value.newLink })
    },
    onTap,
    onDoubleTap: (point) => tapsOnPaper >= 2 && nodeNear(point) === undefined && apply(addNode(run.value, point)),
  },
)

const nodeNear = (point: Point): DrawnNode | undefined => nodeAt(run.value, point, rim.outer * view.value.radius)

function onTap(point: Point): void {
  const node = nodeNear(point)
  const link = tool.value === 'erase' ? linkAt(run.value, point, linkReachPixels / view.value.scale) : undefined
  tapsOnPaper = node || link ? 0 : tapsOnPaper + 1
  if (node) useToolOn(node.name)
  else if (link) apply(toggleLink(run.value, link))
  else if (tool.value === 'add') apply(addNode(run.value, point))
  else picked.value = undefined
}

function useToolOn(name: string): void {
  if (tool.value === 'crash') apply(toggleCrash(run.value, name))
  if (tool.value === 'erase') apply(eraseNode(run.value, name))
  if (tool.value === 'publish') apply(publishFrom(run.value, name))
  if (tool.value !== 'link') return
  if (picked.value !== undefined && picked.value !== name) apply(toggleLink(run.value, [picked.value, name]))
  else picked.value = picked.value === name ? undefined : name
}

function pointOf({ clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>): Point {
  const { left, top, width, height } = paper.value!.getBoundingClientRect()
  const { center, scale } = view.value
  return { x: center.x + (clientX - left - width / 2) / scale, y: center.y + (clientY - top - height / 2) / scale }
}

/** A finger is too wide to tell a node's rim from its center. */
function hover(event: PointerEvent): void {
  const point = pointOf(event)
  const node = nodeNear(point)
  const isOnRim = node && event.pointerType !== 'touch' && distance(node, point) > rim.inner * view.value.radius
  hovered.value = node && { node, startsLink: tool.value === 'link' || isOnRim === true }
}

/** vis-network's own mode for adding a link turns off dragging, so we take that gesture before it gets there. */
function onPointerDown(event: PointerEvent): void {
  hover(event)
  if (!hovered.value?.startsLink || event.button !== 0) return
  event.stopPropagation()
  paper.value!.setPointerCapture(event.pointerId)
  stretched.value = { from: hovered.value.node, to: hovered.value.node }
}

function onPointerMove(event: PointerEvent): void {
  hover(event)
  if (stretched.value) stretched.value = { ...stretched.value, to: hovered.value?.node ?? pointOf(event) }
}

function onPointerUp(event: PointerEvent): void {
  const from = stretched.value?.from.name
  const to = nodeNear(pointOf(event))?.name
  stretched.value = undefined
  if (from === undefined || to === undefined) return
  if (from === to) onTap(pointOf(event))
  else if (!run.value.links.some((link) => isSameLink(link, [from, to]))) apply(toggleLink(run.value, [from, to]))
}

/** A finger on the paper may scroll the page, but a finger on a node drags it. */
function onTouchStart(event: TouchEvent): void {
  if (event.touches.length > 1 || nodeNear(pointOf(event.touches[0]!))) event.preventDefault()
}

async function addByKeyboard(place: Point): Promise<void> {
  apply(addNode(run.value, place))
  await nextTick()
  targets.value!.querySelector<SVGElement>(':scope > :last-child')!.focus()
}

function press(node: DrawnNode): void {
  if (tool.value === 'add') void addByKeyboard(freePlaceNear(run.value, node))
  else useToolOn(node.name)
}

function onKey(event: KeyboardEvent, node: DrawnNode): void {
  const move = event.shiftKey ? directions[event.key] : undefined
  if (move) apply(moveNodes(run.value, new Map([[node.name, { x: node.x + move.x, y: node.y + move.y }]])))
  else if (event.key === 'Enter' || event.key === ' ') press(node)
  else if (event.key === 'Delete' || event.key === 'Backspace') apply(eraseNode(run.value, node.name))
  else return
  event.preventDefault()
  event.stopPropagation()
}

const ringed = computed(() => {
  const isLinking = !dragged.value && (hovered.value?.startsLink || stretched.value)
  return [nodeNamed(run.value, picked.value), isLinking && hovered.value?.node].flatMap((node) => node || [])
})
const keysHint = computed(() => (tool.value === 'link' ? strings.linkKeys : strings.keys))
const hint = computed(() => (hasKeyboardFocus.value ? keysHint.value : strings.tools[tool.value].hint))
const cursor = computed(() => {
  if (hovered.value === undefined) return tool.value === 'add' ? 'copy' : 'default'
  return hovered.value.startsLink ? 'crosshair' : tool.value === 'move' ? 'grab' : 'pointer'
})
</script>

<template>
  <div class="drawing-canvas">
    <div
      ref="paper"
      class="paper"
      aria-hidden="true"
      :style="{ cursor }"
      @pointerdown.capture="onPointerDown"
      @pointermove="onPointerMove"
      @pointerup="onPointerUp"
      @pointercancel="stretched = undefined"
      @pointerleave="hovered = undefined"
      @touchstart="onTouchStart"
      @wheel.capture.passive="scrolls && !$event.ctrlKey && $event.stopPropagation()"
    ></div>
    <DrawingPicture
      :run="shown"
      :outcome="player.outcome.value"
      :time="player.playhead.value"
      :new-link="step.newLink"
      :target="step.puzzle?.target"
      v-bind="{ view, size }"
      role="group"
      :aria-label="strings.canvas"
      :aria-describedby="keysId"
    >
      <g class="marks" :stroke-width="0.14 * view.radius">
        <path v-if="stretched" :d="`M${stretched.from.x} ${stretched.from.y}L${stretched.to.x} ${stretched.to.y}`" />
        <circle v-for="({ x, y }, i) of ringed" :key="i" :cx="x" :cy="y" :r="rim.outer * view.radius" />
        <g
          ref="targets"
          v-one-tab-stop
          tabindex="-1"
          @keydown="$event.defaultPrevented && $event.stopPropagation()"
          @focusin="hasKeyboardFocus = true"
          @focusout="hasKeyboardFocus = false"
        >
          <circle
            v-for="node of shown.nodes"
            :key="node.name"
            role="button"
            :aria-label="describeNode(run, node.name, player.outcome.value)"
            v-bind="{ cx: node.x, cy: node.y, r: 1.55 * view.radius }"
            @click="press(node)"
            @keydown="onKey($event, node)"
          />
        </g>
      </g>
    </DrawingPicture>
    <button v-if="run.nodes.length === 0" type="button" class="first" @click="addByKeyboard({ x: 0, y: 0 })">
      {{ strings.firstNode }}
    </button>
  </div>
  <p class="drawing-hint">
    <b role="status">{{ picked ? strings.linkFrom(picked) : notice }}</b>
    <span v-if="!picked && !notice">{{ hint }}</span>
    <small aria-hidden="true">
      <span class="first-copy">{{ strings.legend.first }}</span>
      <span class="duplicate">{{ strings.legend.duplicate }}</span>
    </small>
    <span :id="keysId" hidden>{{ keysHint }}</span>
  </p>
</template>

<style scoped>
.drawing-canvas {
  position: relative;
  min-height: 0;
  flex: 1;
  overflow: hidden;
  user-select: none;
}
.paper {
  position: absolute;
  inset: 0;
  opacity: 0;
}
/* This overrides vis-network's inline styles, so that a phone can still scroll past the drawing. */
.paper,
.paper :deep(*) {
  touch-action: pan-y !important;
}
.marks {
  fill: none;
  stroke: var(--ink);
  stroke-linecap: round;
}
[role='button'] {
  outline: none;
}
[role='button']:not(:focus-visible) {
  stroke: none;
}
.first {
  position: absolute;
  top: 50%;
  left: 50%;
  padding: 8px 18px;
  border: 1px dashed var(--soft);
  border-radius: 999px;
  translate: -50% -50%;
}
.drawing-hint {
  margin: 0;
  padding: 0 18px 10px;
  color: var(--soft);
}
.drawing-hint b {
  color: var(--ink);
}
.drawing-hint small {
  float: right;
  font-size: 15px;
}
.first-copy::before {
  color: var(--tone-good);
  content: '━ ';
}
.duplicate::before {
  margin-left: 12px;
  color: var(--tone-bad);
  content: '◆ ';
}
</style>
