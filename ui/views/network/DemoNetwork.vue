<script setup lang="ts">
import { useEventListener, useMediaQuery, useResizeObserver } from '@vueuse/core'
import { computed, inject, onBeforeUnmount, ref, shallowRef, watch, watchPostEffect } from 'vue'
import { useKeyHere } from '../../page/keys.ts'
import { drawLines } from './link-lines.ts'
import { linkOpacity } from './link-opacity.ts'
import { maxPackets, Painter } from './painter.ts'
import { cellsFor, maxDots, nodeAt, placesIn } from './places.ts'
import { readPalette } from './read-palette.ts'
import type { Palette } from './sprites.ts'
import { strings } from '../../player/strings.ts'
import type { Player } from '../../player/use-player.ts'
import NodeTags from './NodeTags.vue'
import { nodePickerKey } from './node-picker.ts'
import { useHost } from '../../page/host.ts'

const {
  player,
  active,
  place = placesIn,
  isOverlay = false,
  isSelecting = false,
  selection,
} = defineProps<{
  player: Player
  active: boolean
  /** Computes the node positions for a view with a custom layout. Defaults to the recording's layout. */
  place?: typeof placesIn
  /** If true, the slot draws the nodes and links, and this view adds only packets, name tags, and interaction. */
  isOverlay?: boolean
  /** If true, nodes are labeled with their numbers, and clicking a node selects it instead of performing an action. */
  isSelecting?: boolean
  selection?: number | undefined
}>()
const emit = defineEmits<{ why: [node: number, byKeyboard: boolean]; select: [node: number] }>()

/** We delay a click's action by this long in case it turns out to be a double click. */
const doubleClickDelayMs = 260

/** In a network with more nodes than this, the number labels would overlap. */
const maxNumberedNodes = 100

/** In square pixels. */
const minAreaPerNumber = 1400

const box = ref<HTMLDivElement>()
const links = ref<HTMLDivElement>()
const packets = ref<HTMLCanvasElement>()
const overlay = ref<HTMLCanvasElement>()
const size = ref({ width: 0, height: 0, scale: 1 })
const selected = ref<number>()
const hovered = ref<number>()
const { isDark } = useHost()
const palette = shallowRef<Palette>()
const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches
let removeLines: (() => void) | undefined
let painter: Painter | undefined
let clickTimer: ReturnType<typeof setTimeout> | undefined

watch(
  () => selection,
  (node) => (selected.value = node),
  { immediate: true },
)

const places = computed(() => {
  const recording = player.recording.value
  return recording === undefined ? undefined : place(recording.data, size.value.width, size.value.height)
})

const scene = computed(() => {
  const recording = player.recording.value
  if (recording === undefined || places.value === undefined) return undefined
  if (palette.value === undefined || size.value.width === 0) return undefined
  return {
    recording,
    scenario: player.scenario.value,
    time: player.playhead.value,
    places: places.value,
    width: size.value.width,
    height: size.value.height,
    scale: size.value.scale,
    palette: palette.value,
    selected: hovered.value ?? selected.value,
    isStill,
    isOverlay,
  }
})

/** A caption that explains when nodes are aggregated or packets are sampled. */
const remark = computed(() => {
  const recording = player.recording.value
  if (recording === undefined) return undefined
  const nodes = recording.data.size
  if (nodes > maxDots) return strings.aggregated(cellsFor(nodes, size.value.width, size.value.height).perCell)
  const samplingRatio = recording.thinningAt(player.readout.value, maxPackets)
  return samplingRatio === 1 ? undefined : strings.thinned(samplingRatio)
})

const pickNode = inject(nodePickerKey, undefined)

const numbers = computed(() => {
  const at = places.value
  if (!isSelecting || at === undefined) return []
  // Each node's number label is on the side that faces away from the center, where there's the most room.
  const all = Array.from(at.x, (x, node) => {
    const y = at.y[node]!
    const angle = Math.atan2(y - at.height / 2, x - at.width / 2)
    return { node, x: x + (at.radius + 12) * Math.cos(angle), y: y + (at.radius + 12) * Math.sin(angle) }
  })
  return all.length <= Math.min(maxNumberedNodes, (at.width * at.height) / minAreaPerNumber)
    ? all
    : all.filter(({ node }) => node === selection || node === hovered.value)
})

const label = computed(() => {
  if (isSelecting) return undefined
  const node = hovered.value ?? selected.value
  const current = scene.value
  if (node === undefined || current === undefined || places.value === undefined) return undefined
  if (node >= current.recording.data.size) return undefined
  const state = current.scenario.states[current.recording.statesAt(current.time)[node]!]
  const x = places.value.x[node]!
  const y = places.value.y[node]!
  const isRight = x > current.width - 190
  return { text: strings.nodeLabel(node, state?.label ?? ''), x: isRight ? x - 16 : x + 16, y: y - 14, isRight }
})

/** Measures in unscaled slide pixels, and raises the canvas resolution when the slide is scaled up. */
function measure(): void {
  const element = box.value
  if (!element || element.offsetWidth === 0) return
  const { offsetWidth: width, offsetHeight: height } = element
  const scale = Math.min(3, Math.max(1, (element.getBoundingClientRect().width / width) * devicePixelRatio))
  const before = size.value
  if (before.width !== width || before.height !== height || before.scale !== scale)
    size.value = { width, height, scale }
}

/** Slidev rescales the slide shortly after the window resizes, so wait two frames. */
function measureSoon(): void {
  requestAnimationFrame(() => requestAnimationFrame(measure))
}

function refreshPalette(): void {
  if (box.value !== undefined) palette.value = readPalette(box.value)
}

/** Draws the static links, which change only with the network, the size, or the palette. */
function drawLinks(): void {
  removeLines?.()
  removeLines = undefined
  const current = scene.value
  if (isOverlay) return
  if (!active || links.value === undefined || current === undefined || current.recording.data.size > maxDots) return
  links.value.style.opacity = String(linkOpacity(current.recording.data.links, current.places))
  removeLines = drawLines(links.value, current)
}

function nodeUnderPointer(event: MouseEvent): number | undefined {
  const current = scene.value
  const bounds = overlay.value?.getBoundingClientRect()
  if (current === undefined || bounds === undefined || places.value === undefined) return undefined
  if (current.recording.data.size > maxDots) return undefined
  const scale = current.width / bounds.width
  return nodeAt(places.value, (event.clientX - bounds.left) * scale, (event.clientY - bounds.top) * scale)
}

function onClick(event: MouseEvent): void {
  const node = nodeUnderPointer(event)
  if (isSelecting) return node === undefined ? undefined : emit('select', node)
  selected.value = node
  if (node === undefined) return
  if (event.shiftKey) return emit('why', node, false)
  clearTimeout(clickTimer)
  clickTimer = setTimeout(() => performAction(player.scenario.value.presentation.click, node), doubleClickDelayMs)
}

function onDoubleClick(event: MouseEvent): void {
  clearTimeout(clickTimer)
  const node = nodeUnderPointer(event)
  if (node !== undefined && !isSelecting) crashOrRestart(node)
}

/** The same gesture crashes a running node and restarts a crashed one. */
function crashOrRestart(node: number): void {
  const current = scene.value
  const isDown = current?.scenario.states[current.recording.statesAt(current.time)[node]!]?.tone === 'dead'
  performAction(isDown ? 'restart' : player.scenario.value.presentation.doubleClick, node)
}

function performAction(action: string, node: number): void {
  if (pickNode !== undefined) pickNode(node)
  else if (Object.hasOwn(player.scenario.value.actions, action)) player.perform(action, { node })
}

function onKey(event: KeyboardEvent): void {
  const nodes = player.recording.value?.data.size ?? 0
  if (nodes === 0) return
  const node = selected.value ?? 0
  const moveSelection = (step: number) => (): void => {
    selected.value = selected.value === undefined ? 0 : (node + step + nodes) % nodes
  }
  if (isSelecting) {
    // Leave the left and right arrow keys to the debugger, which uses them to step through time.
    const selectNeighbor = (step: number) => (): void => emit('select', (node + step + nodes) % nodes)
    useKeyHere(event, { ArrowDown: selectNeighbor(1), ArrowUp: selectNeighbor(-1) })
    return
  }
  useKeyHere(event, {
    ArrowRight: moveSelection(1),
    ArrowDown: moveSelection(1),
    ArrowLeft: moveSelection(-1),
    ArrowUp: moveSelection(-1),
    Enter: () => performAction(player.scenario.value.presentation.click, node),
    Delete: () => crashOrRestart(node),
    Backspace: () => crashOrRestart(node), // the key labeled "delete" on a Mac
    '?': () => emit('why', node, true),
  })
}

useResizeObserver(box, measure)
watch(box, () => {
  measure()
  refreshPalette()
})
watch([isDark, () => active], () => {
  requestAnimationFrame(() => {
    refreshPalette()
    measure()
  })
})
useEventListener('resize', measureSoon)
// The user can switch on a high-contrast theme at any time.
watch(useMediaQuery('(forced-colors: active)'), refreshPalette)
watch(
  [() => player.recording.value?.data.links, () => player.recording.value?.data.positions, size, palette, () => active],
  drawLinks,
  { flush: 'post' },
)

watchPostEffect(() => {
  const current = scene.value
  if (!overlay.value || !packets.value || current === undefined || !active) return
  painter ??= new Painter(overlay.value, packets.value)
  painter.draw(current)
})

onBeforeUnmount(() => {
  clearTimeout(clickTimer)
  removeLines?.()
})
</script>

<template>
  <div ref="box" class="demo-view demo-network">
    <!-- Background content, such as a map. -->
    <slot :width="size.width" :height="size.height" />
    <div ref="links" class="layer" inert />
    <canvas ref="packets" class="layer" aria-hidden="true" />
    <canvas
      ref="overlay"
      class="layer"
      tabindex="0"
      role="img"
      :aria-label="isSelecting || pickNode ? strings.selectingNetwork : strings.network"
      @click="onClick"
      @dblclick="onDoubleClick"
      @pointermove="hovered = nodeUnderPointer($event)"
      @pointerleave="hovered = undefined"
      @keydown="onKey"
    />
    <NodeTags v-if="places" :places="places" />
    <span
      v-for="{ node, x, y } in numbers"
      :key="node"
      class="number"
      :class="{ 'is-selected': node === selection }"
      :style="{ left: `${x}px`, top: `${y}px` }"
      aria-hidden="true"
      >{{ node }}</span
    >
    <span
      v-if="label"
      class="label"
      :class="{ right: label.isRight }"
      :style="{ left: `${label.x}px`, top: `${label.y}px` }"
    >
      {{ label.text }}
    </span>
    <span v-if="remark" class="remark">{{ remark }}</span>
  </div>
</template>

<style scoped>
.layer {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
}
.layer[tabindex] {
  cursor: pointer;
}
.layer[tabindex]:focus-visible {
  outline: 3px solid var(--ink);
  outline-offset: -4px;
  border-radius: var(--radius);
}
.label {
  position: absolute;
  padding: 1px 8px;
  border: 1px solid var(--hairline);
  border-radius: 8px;
  background: var(--panel);
  font-size: 18px;
  line-height: 26px;
  white-space: nowrap;
  pointer-events: none;
}
.number {
  position: absolute;
  padding: 0 2px;
  border-radius: 4px;
  background: color-mix(in srgb, var(--panel) 75%, transparent);
  font-size: 0.8em;
  font-weight: 600;
  line-height: 1.15;
  pointer-events: none;
  transform: translate(-50%, -50%);
}
.number.is-selected {
  z-index: 1;
  background: var(--ink);
  color: var(--paper);
}
.label.right {
  transform: translateX(-100%);
}
.remark {
  position: absolute;
  right: 14px;
  bottom: 8px;
  color: var(--soft);
  font-size: var(--view-font, 18px);
}
</style>
