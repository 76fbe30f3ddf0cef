<!-- The reader publishes from any node, and an eavesdropper accuses the first node that it hears from. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { FigureChoice, LiveFigure, PacketTrail, PictureIcon, SceneWithPanel, TapTarget } from '@peerlab/ui/components'
import { facts, polyline, useLive, type Point } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import { columns, links, nodes, SpiedBroadcast, spy, type Link, type Spreading } from './spied-broadcast.ts'
import SpyLog from './SpyLog.vue'

const modes = [
  ['flooding', 'Flooding'],
  ['Dandelion', 'Dandelion'],
] as const
const streak = 5
const spreading = ref<Spreading>('flooding')
/** This seed was chosen so that the figure opens on a flood that gets caught. */
const first = new SpiedBroadcast(14, 'flooding', 12).finish()
let broadcasts = [first]
const { model, reset, playOnClicks } = useLive(() => broadcasts.at(-1)!, 0.35)

function publish(source: number, mode = spreading.value): void {
  model.value.finish()
  spreading.value = mode
  broadcasts.push(new SpiedBroadcast(source, mode, broadcasts.length + 1))
  reset()
}

function startOver(): void {
  broadcasts = [first]
  spreading.value = 'flooding'
  reset()
}
playOnClicks([() => publish(first.source, 'Dandelion')], startOver)

const recent = computed(() => (model.value.isIdle ? broadcasts : broadcasts.slice(0, -1)).slice(-streak))
const isCaught = ({ accused, source }: SpiedBroadcast): boolean => accused === source
const hasStem = ({ hops }: SpiedBroadcast): boolean => hops.some(({ isStem }) => isStem)
const lines = computed(() =>
  recent.value.map((each) => `${hasStem(each) ? 'stem' : 'flood'}: ${isCaught(each) ? 'caught you' : 'wrong node'}`),
)

function at(node: number, width: number): Point {
  if (node === spy) return { x: width / 2, y: 28 }
  return { x: 10 + ((width - 20) * ((node % columns) + 0.5)) / columns, y: 104 + 66 * Math.floor(node / columns) }
}
const line = (link: Link, width: number): string => polyline(link.map((node) => at(node, width)))

function toneOf(node: number): Tone {
  if (node === model.value.source) return 'special'
  const hop = model.value.hops.find(({ link }) => link[1] === node)
  return hop === undefined ? 'idle' : hop.isStem ? 'second' : 'good'
}

const status = computed(() => {
  const { accused, source, packets } = model.value
  if (accused === source)
    return 'Caught. The first copy to reach the eavesdropper came straight from you. Tap any laptop to publish again.'
  if (accused === undefined)
    return packets.length > 0
      ? 'On its way. The eavesdropper has heard nothing yet.'
      : 'The stem ran into itself. An embargo timer will start the flood.'
  if (hasStem(model.value)) return 'You got away. The eavesdropper never saw the stem, and blames a bystander.'
  return 'You got away, because a relayed copy overtook your own. That was luck.'
})

const roles: Partial<Record<Tone, string>> = { special: 'you', second: 'on the stem', good: 'reached by the flood' }
const stateOf = (node: number): string => facts(roles[toneOf(node)], node === model.value.accused && 'accused')
</script>

<template>
  <LiveFigure
    goal="Get away five times in a row"
    :status
    :is-done="recent.length === streak && !recent.some(isCaught)"
    @reset="startOver"
  >
    <template #default="{ isNarrow }">
      <SceneWithPanel
        label="A grid of nodes, and an eavesdropper that’s connected to all of them"
        :is-narrow
        :height="344"
        :panel-height="196"
      >
        <template #default="{ width }">
          <path :d="nodes.map((node) => line([node, spy], width)).join('')" stroke="var(--tone-bad)" opacity="0.2" />
          <path class="link" :d="links.map((link) => line(link, width)).join('')" />
          <path
            v-for="({ link, isStem }, i) of model.hops.toReversed()"
            :key="i"
            :class="link[1] === spy ? 'attack' : isStem ? 'names' : 'way'"
            :d="line(link, width)"
          />
          <PacketTrail
            v-for="{ id, from, to, progress, message } of model.packets"
            :key="id"
            :from="at(from, width)"
            :to="at(to, width)"
            :progress
            :tone="to === spy ? 'bad' : message.type === 'stem' ? 'second' : 'good'"
            :opacity="model.isIdle ? 0.5 : 1"
          />
          <PictureIcon shape="eye" v-bind="at(spy, width)" tone="bad" :scale="1.7" />
          <text class="bold-text fill-bad" :x="width / 2 + 38" y="32">eavesdropper</text>
          <TapTarget
            v-for="node of nodes"
            :key="node"
            :label="`Publish from node ${node + 1}`"
            :state="stateOf(node)"
            @press="publish(node)"
          >
            <circle
              :cx="at(node, width).x"
              :cy="at(node, width).y"
              r="24"
              fill="transparent"
              :class="{ 'attack-area': node === model.accused }"
            />
            <PictureIcon
              shape="laptop"
              v-bind="at(node, width)"
              :scale="0.85"
              :tone="toneOf(node)"
              :is-filled="toneOf(node) !== 'idle'"
            />
          </TapTarget>
          <g text-anchor="middle" pointer-events="none">
            <text class="bold-text halo-text fill-special" v-bind="at(model.source, width)" dy="-17">you</text>
            <text
              v-if="model.accused !== undefined"
              class="bold-text halo-text fill-bad"
              v-bind="at(model.accused, width)"
              dy="29"
              >accused</text
            >
          </g>
        </template>
        <template #panel="{ width }">
          <SpyLog
            :width
            :rows="streak"
            :lines
            :verdict="!model.isIdle ? '…' : isCaught(model) ? 'it was you' : 'blames a bystander'"
            :is-exposed="isCaught(model)"
          />
        </template>
      </SceneWithPanel>
    </template>
    <template #controls>
      <FigureChoice
        :model-value="spreading"
        label="Broadcast"
        :options="modes"
        @update:model-value="publish(model.source, $event)"
      />
    </template>
  </LiveFigure>
</template>
