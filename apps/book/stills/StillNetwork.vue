<!-- Replaces the theme's DemoNetwork.vue, drawing the same network as SVG instead of on a canvas. -->
<script setup lang="ts">
import { resolveTones } from '../../../ui/views/network/read-palette.ts'
import { Painter } from '../../../ui/views/network/painter.ts'
import { maxDots, placesIn } from '../../../ui/views/network/places.ts'
import type { Player } from '../../../ui/player/use-player.ts'
import { SvgCanvas } from './svg-canvas.ts'
import { useSize } from './use-size.ts'

const {
  player,
  place = placesIn,
  isOverlay,
} = defineProps<{ player: Player; active: boolean; place?: typeof placesIn; isOverlay?: boolean }>()

const { width, height } = useSize().value
const recording = player.recording.value!
const places = place(recording.data, width, height)
const palette = {
  tones: resolveTones((variable) => `var(${variable})`),
  ink: 'var(--ink)',
  panel: 'var(--panel)',
  link: 'var(--hairline)',
}

const nodes = new SvgCanvas()
const packets = new SvgCanvas()
new Painter(nodes as unknown as HTMLCanvasElement, packets as unknown as HTMLCanvasElement).draw({
  recording,
  scenario: player.scenario.value,
  time: player.playhead.value,
  places,
  width,
  height,
  scale: 1,
  palette,
  selected: undefined,
  isStill: false,
  isOverlay,
})

const { links, size } = recording.data
const at = (node: number): string => `${places.x[node]!.toFixed(0)} ${places.y[node]!.toFixed(0)}`
const lines =
  isOverlay || size > maxDots
    ? ''
    : Array.from({ length: links.length / 2 }, (_, i) => `M${at(links[2 * i]!)}L${at(links[2 * i + 1]!)}`).join('')
</script>

<template>
  <div class="demo-view demo-network">
    <slot :width="width" :height="height" />
    <svg class="layer" inert :width="width" :height="height">
      <path :d="lines" fill="none" stroke="var(--hairline)" :stroke-width="size > 300 ? 0.6 : 1.6" />
    </svg>
    <svg class="layer" :width="width" :height="height" v-html="packets.svg + nodes.svg"></svg>
  </div>
</template>

<style scoped>
.layer {
  position: absolute;
  inset: 0;
}
</style>
