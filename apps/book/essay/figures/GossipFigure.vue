<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { computed, shallowRef } from 'vue'
import FigureSlider from '../../../../ui/figures/FigureSlider.vue'
import FigureChoice from '../../../../ui/figures/live/FigureChoice.vue'
import LiveFigure from '../../../../ui/figures/live/LiveFigure.vue'
import { useLive } from '../../../../ui/figures/live/use-live.ts'
import { facts, linkedTo, listOf } from '../../../../ui/figures/describe.ts'
import { Broadcast, firstSeed, type BroadcastOptions } from '../models/broadcast.ts'
import { bob, curve, links, names, placeOf, you } from '../models/ring.ts'
import RingLetter from './RingLetter.vue'
import RingPeer from './RingPeer.vue'
import RingStage from './RingStage.vue'

const { isFlood = false } = defineProps<{ isFlood?: boolean }>()
const initial: BroadcastOptions = { seed: firstSeed, publisher: you, fanout: isFlood ? 6 : 4 }
let options = initial
const flood = new Broadcast({ ...initial, fanout: 6 })
flood.simulation.run()
const baseline = isFlood ? [] : [flood]
const earlier = shallowRef<readonly Broadcast[]>(baseline)
const { model, reset } = useLive(() => new Broadcast(options), 1.5)
model.value.simulation.run()

function publish(change: Partial<BroadcastOptions>): void {
  model.value.simulation.run()
  earlier.value = [model.value, ...earlier.value].slice(0, 2)
  options = { ...options, ...change }
  reset()
}

function press(peer: number): void {
  const { crashed = [] } = options
  if (!isFlood || peer === you) publish({ publisher: peer, seed: options.seed + 1 })
  else publish({ crashed: crashed.includes(peer) ? crashed.filter((other) => other !== peer) : [...crashed, peer] })
}

function startOver(): void {
  options = initial
  earlier.value = baseline
  reset()
  model.value.simulation.run()
}

function toneOf(peer: number): Tone {
  const arrival = model.value.reached.get(peer)
  if (arrival === undefined) return model.value.simulation.isUp(peer) ? 'idle' : 'dead'
  if (arrival.from === peer) return 'special'
  return arrival.isRepair ? 'second' : 'good'
}

function describe({ crashed = [], fanout, hasRepair }: BroadcastOptions): string {
  return isFlood ? `${crashed.length} crashed` : `Fanout ${fanout}${hasRepair ? ' with repair' : ''}`
}

const liveLinks = computed(() => links.filter((link) => link.every((peer) => model.value.simulation.isUp(peer))))
const lifelines = computed(() => liveLinks.value.filter((link) => link.includes(bob)))
const isDone = computed(() => {
  const { isIdle, missed, duplicates } = model.value
  return isIdle && (isFlood ? missed > 0 : missed === 0 && duplicates.length < 12)
})
const status = computed(() => {
  const { isIdle, missed, duplicates, announcements } = model.value
  if (!isIdle)
    return announcements > 0
      ? 'Peers announce what they have, and any neighbor that missed it asks for a copy (green).'
      : 'Spreading…'
  if (missed === 0 && options.crashed?.includes(bob))
    return 'Bob has crashed, so he doesn’t count. Tap him to restart him, and go after his neighbors.'
  if (isFlood)
    return missed > 0
      ? `${missed} cut off, and it took ${options.crashed?.length} crashes.`
      : `Every running peer got the news. Tap one to crash it and send again. Bob has ${lifelines.value.length} of his 6 connections (shaded green).`
  if (missed > 0) return `${missed} never heard, and can’t know that they missed anything.`
  return `Everyone heard, at a cost of ${duplicates.length} duplicates${announcements > 0 ? ` and ${announcements} tiny announcements` : ''}. Tap any peer to send from there.`
})

const nameOf = (peer: number): string => names[peer] ?? `peer ${peer + 1}`

function actionOf(peer: number): string {
  if (!isFlood || peer === you) return `Send from ${nameOf(peer)}`
  return `${toneOf(peer) === 'dead' ? 'Restart' : 'Crash'} ${nameOf(peer)}`
}

function stateOf(peer: number): string {
  if (toneOf(peer) === 'dead') return 'crashed'
  const arrival = model.value.reached.get(peer)
  const neighbors = isFlood && `neighbors: ${listOf(linkedTo(peer, liveLinks.value).map(nameOf))}`
  if (arrival === undefined) return facts('hasn’t heard', neighbors)
  return facts(
    arrival.from === peer ? 'publisher' : `heard from ${nameOf(arrival.from)}${arrival.isRepair ? ' by repair' : ''}`,
    `duplicates: ${model.value.duplicates.filter((each) => each === peer).length}`,
    neighbors,
  )
}
</script>

<template>
  <LiveFigure
    :goal="isFlood ? 'Crash peers until a running one misses the news' : 'Reach everyone with fewer than 12 duplicates'"
    :status
    :is-done="isDone"
    @reset="startOver"
  >
    <template #default="layout">
      <RingStage
        v-bind="layout"
        label="The paths on which a message reached the peers, and the duplicates that each received"
        :panel-height="layout.isNarrow ? 128 : 200"
        :links="isFlood ? [] : liveLinks"
        :trails="model.trails"
        :name-of="actionOf"
        :state-of
        @press="press"
      >
        <template v-if="isFlood" #under>
          <path
            fill="none"
            stroke="var(--tone-second)"
            stroke-width="11"
            opacity="0.25"
            :d="lifelines.map(([a, b]) => curve(placeOf(a), placeOf(b)).path).join('')"
          />
        </template>
        <template #default="{ node }">
          <RingLetter
            v-if="model.reached.has(node)"
            :tone="toneOf(node)"
            :duplicates="model.duplicates.filter((peer) => peer === node).length"
            :name="names[node]"
          />
          <RingPeer v-else :tone="toneOf(node)" :name="names[node]" />
        </template>
        <template #panel>
          <g
            v-for="(run, i) of [model, ...earlier].slice(0, layout.isNarrow ? 2 : 3)"
            :key="i"
            :transform="`translate(0 ${68 * i})`"
          >
            <text y="14" :class="i === 0 ? 'bold-text' : 'soft-text'"
              >{{ i > 0 ? 'Before: ' : '' }}{{ describe(run.options) }}</text
            >
            <rect class="fill-good" y="22" height="12" :width="2.7 * run.reached.size" />
            <rect
              class="fill-bad"
              y="22"
              height="12"
              :x="2.7 * run.reached.size + 2"
              :width="2.7 * run.duplicates.length"
            />
            <text y="52" color="var(--tone-good)"
              >{{ run.reached.size }} of {{ run.reached.size + run.missed }} have it</text
            >
            <text x="278" y="52" text-anchor="end" color="var(--tone-bad)"
              >{{ run.duplicates.length }} duplicate{{ run.duplicates.length === 1 ? '' : 's' }}</text
            >
          </g>
        </template>
      </RingStage>
    </template>
    <template v-if="!isFlood" #controls>
      <FigureSlider
        label="Fanout"
        :min="1"
        :max="6"
        :model-value="model.options.fanout!"
        @update:model-value="publish({ fanout: $event })"
      />
      <FigureChoice
        label="Repair"
        :options="[
          [false, 'off'],
          [true, 'on'],
        ]"
        :model-value="model.options.hasRepair ?? false"
        @update:model-value="publish({ hasRepair: $event })"
      />
    </template>
  </LiveFigure>
</template>
