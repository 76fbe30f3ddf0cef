<!-- The nodes in a row below the bootnode, with an arc for every connection between them. -->
<script setup lang="ts">
import { FigureNode, ViewArea } from '@peerlab/ui/components'
import { parameterOf, useStates, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { connectionsAt, type Connection } from './connections.ts'

const { player, hidesBootnodeLinks } = defineProps<{
  player: Player
  active: boolean
  /** Draws a connection that's open at only one end in gray, because it isn't a mistake in this run. */
  toleratesStale?: boolean
  hidesBootnodeLinks?: boolean
}>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const bandHeight = 40
const rowY = 100

const states = useStates(player)
const first = computed(() => parameterOf(player, 'bootnodes'))
const isBootnodeUp = computed(() => states.value.some(({ id }) => id === 'bootnode'))
const connections = computed(() => {
  const all = player.recording.value ? connectionsAt(player.recording.value, player.readout.value) : []
  const isPeer = (node: number): boolean => node >= first.value
  return all.filter(({ from, to }) => (hidesBootnodeLinks ? isPeer(from) && isPeer(to) : isPeer(from) || isPeer(to)))
})
const oneSided = computed(() => connections.value.filter(({ isMutual }) => !isMutual))
const mutual = computed(() => connections.value.filter(({ isMutual }) => isMutual))

function layout(width: number, height: number) {
  const step = width / Math.max(1, states.value.length - first.value)
  const x = (node: number): number => step * (node - first.value + 0.5)
  function pathOf({ from, to }: Connection): string {
    const left = x(Math.min(from, to))
    const right = x(Math.max(from, to))
    if (left < 0) return `M${right} ${bandHeight}V${rowY}`
    const depth = (height - rowY - 20) * ((right - left) / width) ** 0.7
    return `M${left} ${rowY}A${(right - left) / 2} ${depth} 0 0 0 ${right} ${rowY}`
  }
  return { x, pathOf, r: Math.min(16, 0.36 * step) }
}
</script>

<template>
  <ViewArea
    v-slot="{ width, height, plan: { x, pathOf, r } }"
    :label="`${mutual.length} connections are open at both ends, and ${oneSided.length} at only one.`"
    :layout
  >
    <g fill="none" stroke-width="2.5">
      <path :d="mutual.map(pathOf).join('')" stroke="var(--tone-good)" />
      <path
        :d="oneSided.map(pathOf).join('')"
        :stroke="toleratesStale ? 'var(--idle)' : 'var(--tone-bad)'"
        stroke-dasharray="6 5"
      />
    </g>
    <rect
      :class="isBootnodeUp ? 'fill-special' : 'formula'"
      x="1"
      y="1"
      :width="width - 2"
      :height="bandHeight"
      rx="10"
    />
    <g text-anchor="middle">
      <text :class="{ 'inverse-text': isBootnodeUp }" :x="width / 2" :y="bandHeight / 2" dy="0.38em">{{
        isBootnodeUp ? 'bootnode' : 'bootnode down'
      }}</text>
      <g v-for="({ tone }, i) of states.slice(first)" :key="i" @click="$emit('why', first + i, false)">
        <circle :cx="x(first + i)" :cy="rowY" :r fill="var(--paper)" />
        <FigureNode :x="x(first + i)" :y="rowY" :r :tone="tone === 'second' ? 'idle' : tone" />
        <text
          v-if="r > 11 && tone !== 'dead'"
          :class="{ 'inverse-text': tone === 'good' || tone === 'bad' }"
          :x="x(first + i)"
          :y="rowY"
          dy="0.35em"
          >{{ first + i }}</text
        >
      </g>
      <text v-if="connections.length === 0" class="soft-text" :x="width / 2" :y="(height + rowY) / 2"
        >no connections</text
      >
    </g>
    <text v-if="oneSided.length > 0" :class="toleratesStale ? 'soft-text' : 'of-bad'" :y="height - 6"
      >dashed: open at only one end</text
    >
  </ViewArea>
</template>
