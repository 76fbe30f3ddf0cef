<!-- An example of a custom figure. It runs the scenario, crashes a relay midway, and plots when each app receives a post. -->
<script setup lang="ts">
import { Run } from '@peerlab/engine'
import { colorOf } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import { scenario } from '../../../scenarios/new-module.ts'

const crashTime = 3000 // ms
const endTime = 7000
const apps = 4
const relays = ref(1)

/** One point for each post that an app receives, in SVG coordinates. */
const points = computed(() => {
  const seen: { readonly x: number; readonly y: number }[] = []
  const firstApp = relays.value + 12
  const run = new Run(
    { scenario, seed: 7, parameters: { relays: relays.value, servers: 12, apps } },
    {
      observe: () => [
        { onReport: (time, node, event) => event === 'seen' && seen.push({ x: xOf(time), y: yOf(node - firstApp) }) },
      ],
    },
  )
  run.finish({ until: crashTime })
  run.perform('crash', { node: 0 })
  run.finish()
  return seen
})

const xOf = (time: number): number => 70 + (820 * time) / endTime
const yOf = (app: number): number => 40 + 50 * app
</script>

<template>
  <p>
    <label v-for="count in [1, 2]" :key="count">
      <input v-model="relays" type="radio" :value="count" /> {{ count }} {{ count === 1 ? 'relay' : 'relays' }}&emsp;
    </label>
  </p>
  <svg viewBox="0 0 900 260" role="img" :aria-label="`The apps receive ${points.length} posts`">
    <g fill="currentColor" style="font-size: 16px">
      <text v-for="app in apps" :key="app" x="0" :y="yOf(app - 1) + 5">app {{ app }}</text>
      <text :x="xOf(crashTime) + 8" y="250">a relay crashes</text>
    </g>
    <line :x1="xOf(crashTime)" :x2="xOf(crashTime)" y1="10" y2="255" stroke="currentColor" stroke-dasharray="4" />
    <circle v-for="({ x, y }, i) in points" :key="i" :cx="x" :cy="y" r="4" :fill="colorOf('good')" />
  </svg>
</template>
