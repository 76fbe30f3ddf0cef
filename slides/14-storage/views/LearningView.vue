<!--
  Left: the global model's decision boundary, with the region that it classifies as squares shaded. Right, if there's
  room: some devices' latest local models and training data. Otherwise, one mark per device.
-->
<script setup lang="ts">
import { classify } from '@peerlab/engine/protocols'
import type { LabeledPoints, LearningHistory, ModelStep } from '@peerlab/engine/scenarios'
import { ViewArea } from '@peerlab/ui/components'
import { mark, shelfOf } from '@peerlab/ui/figures'
import { useHistory, useStates, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { regionOf, toPixels, type Plane } from './regions.ts'

const { player } = defineProps<{ player: Player }>()

const labelHeight = 36
const gap = 28
const reach = 2
const maxDevices = 6
const minWidthForDevices = 600

const history = useHistory<LearningHistory>(player)

/** The index of the latest step, or -1 before the first. Returning a number avoids redrawing until it changes. */
const latest = (steps: readonly ModelStep[]): number => steps.findLastIndex(({ time }) => time <= player.readout.value)
const round = computed(() => Math.max(latest(history.value?.models ?? []), 0))
const weights = computed(() => history.value?.models[round.value]?.weights)
const accuracy = computed(() => player.recording.value?.measureAt('accuracy', player.readout.value))
/** A sample of the test set. */
const test = computed(() => history.value?.test ?? [])
const mistakes = computed(() =>
  test.value.filter(([x, y, label]) => Number(classify(weights.value!, x, y) > 0.5) !== label),
)

/** Builds one SVG path for all the points in a class: circles for class 0 and squares for class 1. */
function marks(on: Plane, points: LabeledPoints, label: number, r: number): string {
  return points
    .filter((each) => each[2] === label)
    .map(([px, py]) => {
      const [x, y] = toPixels(on, px, py)
      return label === 1 ? `M${x - r} ${y - r}h${2 * r}v${2 * r}h${-2 * r}z` : mark('good', x, y, r)
    })
    .join('')
}

/** Returns a plot's paths by class name. The neural network outputs a probability, so its boundary is at 0.5. */
function plotOf(on: Plane, model: readonly number[] | undefined, points: LabeledPoints, r: number) {
  return {
    ...(model && regionOf(on, (x, y) => classify(model, x, y) - 0.5)),
    first: marks(on, points, 0, r),
    second: marks(on, points, 1, r),
    frame: `M${on.left} ${on.top}h${on.side}v${on.side}h${-on.side}z`,
  }
}

const devices = computed(() => history.value?.devices.slice(0, maxDevices) ?? [])
const updates = computed(() => devices.value.map((device) => latest(device.updates)).join())
const states = useStates(player)
const isMalicious = computed(() => states.value.slice(1).map(({ id }) => id === 'liar'))

function layout(width: number, height: number) {
  const hasDevices = width >= minWidthForDevices
  const side = Math.min(height - 2 * labelHeight, 0.58 * width)
  const plane = { left: 0, top: labelHeight, side, reach, squares: 44 }
  const { columns, cell } = shelfOf(devices.value.length, width - side - gap + 6, side + 6)
  const local = (hasDevices ? devices.value : []).map((device, i) => {
    const left = side + gap + (i % columns) * cell
    const top = labelHeight + Math.floor(i / columns) * cell
    const model = device.updates[Number(updates.value.split(',')[i])]?.weights
    return plotOf({ left, top, side: cell - 6, reach, squares: 14 }, model, device.examples, 3)
  })
  const mistake = marks(plane, mistakes.value, 0, 4.5) + marks(plane, mistakes.value, 1, 4.5)
  const shelf = shelfOf(isMalicious.value.length, width - side - gap, side)
  const crowd = { 'fill-idle': '', 'fill-bad': '' }
  for (const [i, isAttacker] of (hasDevices ? [] : isMalicious.value).entries()) {
    const x = side + gap + ((i % shelf.columns) + 0.5) * shelf.cell
    const y = labelHeight + (Math.floor(i / shelf.columns) + 0.5) * shelf.cell
    if (isAttacker) crowd['fill-bad'] += mark('bad', x, y, 0.6 * shelf.cell)
    else crowd['fill-idle'] += mark('good', x, y, 0.25 * shelf.cell)
  }
  return { side, local, crowd, global: { ...plotOf(plane, weights.value, test.value, 3.5), mistake } }
}
</script>

<template>
  <ViewArea
    v-slot="{ plan }"
    :label="`The global model after ${round} rounds. Malicious devices: ${isMalicious.filter(Boolean).length}.`"
    :layout="layout"
  >
    <text y="24">round {{ round }}</text>
    <path v-for="(d, kind) of plan.global" :key="kind" :class="kind" :d="d" />
    <text v-if="accuracy != null" class="of-bad" :y="labelHeight + plan.side + 28"
      >{{ 100 - Math.round(100 * accuracy) }}% misclassified</text
    >
    <text v-if="plan.local.length > 0" :x="plan.side + gap" y="24"
      >{{ devices.length }} of {{ isMalicious.length }} local models</text
    >
    <text v-else :x="plan.side + gap" y="24">{{ isMalicious.length }} devices</text>
    <path v-for="(d, kind) of plan.crowd" :key="kind" :class="kind" :d="d" />
    <g
      v-for="(paths, i) of plan.local"
      :key="i"
      class="device"
      :class="{ 'is-malicious': isMalicious[i] }"
      @click="player.perform('turn', { node: i + 1 })"
    >
      <path v-for="(d, kind) of paths" :key="kind" :class="kind" :d="d" />
    </g>
  </ViewArea>
</template>

<style scoped>
.mistake {
  fill: var(--tone-bad);
}
.region {
  fill: color-mix(in srgb, var(--tone-second) 22%, var(--panel));
  shape-rendering: crispEdges;
}
.first {
  fill: var(--tone-good);
}
.second {
  fill: var(--tone-second);
}
.border {
  fill: none;
  stroke: var(--ink);
  stroke-width: 3;
}
.device .border {
  stroke-width: 1.5;
}
.frame {
  fill: none;
  stroke: var(--hairline);
  pointer-events: all;
}
.device {
  cursor: pointer;
}
.is-malicious .frame {
  stroke: var(--tone-bad);
  stroke-width: 5;
}
</style>
