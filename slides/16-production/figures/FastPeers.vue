<!-- The reader moves nodes between homes and data centers, and sees the block take another route. -->
<script setup lang="ts">
import { LiveFigure, TapTarget } from '@peerlab/ui/components'
import { facts, linkedTo, listOf } from '@peerlab/ui/figures'
import { computed, reactive } from 'vue'
import { shapes } from '../components/node-shapes.ts'
import { deadlineMs } from '../components/time-scale.ts'
import { layerLinks, layers, spreadThroughLayers } from './experiments.ts'

const budget = 2

const fast = reactive(new Set<number>())
const copies = computed(() => spreadThroughLayers([...fast]).toSorted((a, b) => a.to - b.to))
const late = computed(() => copies.value.filter(({ arrived }) => arrived > deadlineMs).length)

function position(node: number, width: number): string {
  const depth = layers.findIndex((layer) => layer.includes(node))
  const offset = layers[depth]!.indexOf(node) - (layers[depth]!.length - 1) / 2
  return `${width / 2 + offset * Math.min(150, width / 4)} ${36 + 82 * depth}`
}

const status = computed(() => {
  if (late.value > 0) return `${late.value} late. Follow a late node’s solid lines back up to find the slow hops.`
  if (fast.size > budget) return `All in time, but you’ve moved ${fast.size}. Two are enough.`
  return 'All in time. Now send one of the two back home, and see who depended on it.'
})

function stateOf(node: number): string {
  const { from, arrived } = copies.value.find(({ to }) => to === node)!
  return facts(
    arrived > deadlineMs && 'late',
    `gets the block from node ${from} at ${Math.ceil(arrived / 100) / 10} s`,
    `neighbors: ${listOf(linkedTo(node, layerLinks))}`,
  )
}
</script>

<template>
  <LiveFigure
    goal="Tap two homes to move them to a data center. Reach every node by 4 s"
    :status
    :is-done="late === 0 && fast.size <= budget"
    @reset="fast.clear()"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 410`"
        text-anchor="middle"
        role="group"
        aria-label="A mesh of 15 nodes"
      >
        <path
          v-for="[a, b] of layerLinks"
          :key="`${a} ${b}`"
          class="link"
          stroke-dasharray="3 5"
          :d="`M${position(a, width)}L${position(b, width)}`"
        />
        <path
          v-for="{ from, to } of copies"
          :key="to"
          :stroke="from === 0 || fast.has(from) ? 'var(--tone-second)' : 'var(--soft)'"
          :stroke-width="from === 0 || fast.has(from) ? 7 : 2"
          :d="`M${position(from, width)}L${position(to, width)}`"
        />
        <g :transform="`translate(${position(0, width)})`">
          <path class="fill-special" :d="shapes.dataCenter" />
          <text class="inverse-text" y="10">2.3 s</text>
          <text class="bold-text fill-special" x="-70">proposer</text>
          <text class="bold-text fill-second" :x="width / 10 + 65" y="32">fast uplink</text>
        </g>
        <TapTarget
          v-for="{ to, arrived } of copies"
          :key="to"
          :transform="`translate(${position(to, width)})`"
          :label="`Move node ${to} ${fast.has(to) ? 'home' : 'to a data center'}`"
          :state="stateOf(to)"
          @press="fast.delete(to) || fast.add(to)"
        >
          <circle r="34" fill="transparent" />
          <path
            :class="arrived > deadlineMs ? 'fill-bad' : 'fill-good'"
            :d="fast.has(to) ? shapes.dataCenter : shapes.home"
          />
          <text class="inverse-text" y="10">{{ (Math.ceil(arrived / 100) / 10).toFixed(1) }} s</text>
          <text v-if="arrived > deadlineMs" class="bold-text fill-bad halo-text" y="36">late</text>
        </TapTarget>
      </svg>
    </template>
  </LiveFigure>
</template>
