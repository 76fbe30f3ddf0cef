<!-- One column per file, showing how many of its replicas or pieces the latest read found. -->
<script setup lang="ts">
import type { CodingOverview } from '@peerlab/engine/scenarios'
import { ViewArea } from '@peerlab/ui/components'
import { useOverview, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const describeCopies = (count: number): string => `files with ${count === 1 ? 'one replica' : `${count} replicas`}`

const maxFiles = 30

const { now } = useOverview<CodingOverview | undefined>(player, undefined)
const schemes = computed(() => {
  if (now.value === undefined) return []
  const { copies, pieces } = now.value
  return [
    { ...copies, name: describeCopies(copies.total), tone: 'second' },
    { ...pieces, name: `files coded ${pieces.needed}-of-${pieces.total}`, tone: 'good' },
  ].map((scheme) => ({
    ...scheme,
    status: `${scheme.latest.filter((found) => found < scheme.needed).length} unreadable now`,
  }))
})
const label = computed(() => schemes.value.map(({ name, status }) => `${name}: ${status}.`).join(' '))

function layout(width: number, height: number) {
  const right = width - 96
  return schemes.value.map(({ latest, needed, total, tone, ...text }, i) => {
    const top = (i * height) / 2
    const floor = ((i + 1) * height) / 2 - 8
    const files = latest.slice(0, maxFiles)
    const column = right / files.length
    const step = (floor - top - 36) / total
    const across = 0.75 * column
    const up = step - Math.min(3, step / 5)
    const stack = (file: number, length: number): string =>
      Array.from(
        { length },
        (_, piece) => `M${file * column} ${floor - piece * step}h${across}v${-up}h${-across}z`,
      ).join('')
    const stacks = files.flatMap((found, file) => [
      { class: found < needed ? 'attack-area unreadable' : 'area', d: stack(file, total) },
      { class: found < needed ? 'fill-bad' : `fill-${tone}`, d: stack(file, found) },
    ])
    return { ...text, needed, tone, top, right, stacks, minimum: floor - needed * step + 1 }
  })
}
</script>

<template>
  <ViewArea v-slot="{ width, plan }" :label="label" :layout="layout">
    <g v-for="{ name, status, tone, top, right, stacks, needed, minimum } of plan" :key="tone">
      <text :class="`of-${tone}`" :y="top + 26">{{ name }}</text>
      <text v-if="width > 480" class="of-bad" :x="width" :y="top + 26" text-anchor="end">{{ status }}</text>
      <path v-for="(stack, i) of stacks" :key="i" v-bind="stack" />
      <path class="minimum" :d="`M0 ${minimum}H${right}`" />
      <text :x="right + 8" :y="minimum" dy="0.35em">need {{ needed }}</text>
    </g>
  </ViewArea>
</template>

<style scoped>
.minimum {
  stroke: var(--ink);
  stroke-dasharray: 8 5;
  stroke-width: 2;
}
.unreadable {
  stroke: var(--tone-bad);
}
</style>
