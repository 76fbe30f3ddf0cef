<!-- Follows one honest request and one of the attacker's, part by part, for as long as each holds a queue slot. -->
<script setup lang="ts">
import { FigureNode, ViewArea } from '@peerlab/ui/components'
import { parameterOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { arrivalsOf, slotUseOf } from './arrivals.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()

const roles = [
  { isAttacker: false, name: 'An honest request', tone: 'good', radius: 11 },
  { isAttacker: true, name: 'The attacker’s request', tone: 'bad', radius: 16 },
] as const
const seconds = 4
/** The share of the axis to keep clear on the left. */
const margin = 0.02
const parameter = (name: string): number => parameterOf(player, name)
const shareOf = (time: number): number => (time - parameter('start')) / (1000 * seconds)

const requests = computed(() => {
  const arrivals = player.recording.value ? arrivalsOf(player.recording.value.data) : []
  const starts = arrivals.filter(
    ({ time, part, outcome }) => shareOf(time) > margin && part === 1 && outcome === 'admitted',
  )
  const firstFlooder = parameter('size') - parameter('flooders')
  const isFlooder = (node: number): boolean => node >= firstFlooder
  return roles.flatMap((role) => {
    const first = starts.find(({ sender }) => isFlooder(sender) === role.isAttacker)
    return first ? { ...role, total: first.parts, ...slotUseOf(arrivals, first, parameter('pace')) } : []
  })
})
const rows = computed(() => {
  const now = Math.min(1, shareOf(player.playhead.value))
  return requests.value.map(({ name, tone, radius, total, partTimes, end, isComplete }) => {
    const parts = partTimes.map(shareOf).filter((share) => share <= now)
    const ending = isComplete
      ? `all ${total} parts are in, so it frees its slot`
      : 'a part is late, so it loses its slot'
    const status =
      shareOf(end) <= now
        ? ending
        : `${parts.length} of ${total.toLocaleString('en')} parts are in, so it keeps its slot`
    const isEvicted = !isComplete && shareOf(end) <= now
    return {
      tone,
      radius,
      parts,
      isEvicted,
      end: Math.min(now, shareOf(end)),
      text: parts.length > 0 ? `${name}: ${status}` : name,
    }
  })
})
</script>

<template>
  <ViewArea v-slot="{ width, height }" :label="rows.map(({ text }) => text).join('. ')">
    <g
      v-for="({ tone, radius, parts, isEvicted, end, text }, row) of rows"
      :key="tone"
      :transform="`translate(0 ${(0.14 + 0.42 * row) * height})`"
    >
      <text :class="[`of-${tone}`, width > 900 ? 'big-text' : 'bold-text']" y="-18">{{ text }}</text>
      <rect class="area" :width :height="0.22 * height" rx="14" />
      <rect
        v-if="parts[0]"
        :class="`fill-${tone}`"
        :x="parts[0] * width - 20"
        :width="(end - parts[0]) * width + (isEvicted ? 20 : 40)"
        :height="0.22 * height"
        rx="14"
        opacity="0.25"
      />
      <FigureNode v-for="(share, i) of parts" :key="i" :x="share * width" :y="0.08 * height" :tone :r="radius">
        <tspan>{{ i + 1 }}</tspan>
      </FigureNode>
      <g v-if="isEvicted" :transform="`translate(${end * width} 0)`">
        <rect class="fill-special" x="-3" width="6" :height="0.22 * height" />
        <FigureNode :x="34" :y="0.11 * height" tone="dead" :r="16" />
        <text class="bold-text fill-special" x="66" :y="0.125 * height"
          >evicted at the {{ parameter('pace') }} ms deadline</text
        >
      </g>
      <text v-if="end < 0.4" class="soft-text" :x="width - 20" :y="0.125 * height" text-anchor="end"
        >one queue slot</text
      >
    </g>
    <path class="axis" :d="`M0 ${height - 64}H${width}`" />
    <text
      v-for="(_, second) of seconds"
      :key="second"
      class="soft-text"
      :x="(second * width) / seconds"
      :y="height - 36"
    >
      {{ second }} s
    </text>
    <text class="soft-text" :x="width" :y="height - 8" text-anchor="end">when each part of the request arrives</text>
  </ViewArea>
</template>
