<!-- Three of the dashboard's graphs on one time axis, each with its value when the alert fires. -->
<script setup lang="ts">
import type { SlotHistory } from '@peerlab/engine/scenarios'
import { polyline } from '@peerlab/ui/figures'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import SlotAxis from '../components/SlotAxis.vue'
import { deadlineMs, timeScale, type TimeScale } from '../components/time-scale.ts'
import SlotCanvas from './SlotCanvas.vue'

const { player, graphCount = 3 } = defineProps<{ player: Player; graphCount?: number }>()

const untilMs = 8000
const history = useHistory<SlotHistory>(player)
const graphs = computed(() => {
  if (history.value === undefined) return []
  const { panels, stepMs } = history.value.telemetry
  const steps = Math.min(untilMs, player.readout.value) / stepMs
  return ['block', 'uplink', 'downlink'].slice(0, graphCount).map((id) => {
    const { title, series } = panels.find((panel) => panel.id === id)!
    const lines = series.map(({ name, values }) => ({
      name,
      points: values
        .slice(0, steps)
        .flatMap((value, step) => (value === null ? [] : { time: (step + 1) * stepMs, value })),
    }))
    return {
      title,
      lines: lines.map((line) => ({ ...line, atDeadline: line.points.find(({ time }) => time === deadlineMs)?.value })),
    }
  })
})
const scaleFor = (width: number): TimeScale => timeScale(500, untilMs, 76, width - (width > 700 ? 250 : 140))
const plotHeight = (height: number): number => (height - 50) / 3 - 54
</script>

<template>
  <SlotCanvas v-slot="{ width, height }" label="Block arrival and link utilization, at home and in data centers">
    <SlotAxis :scale="scaleFor(width)" :top="width > 700 ? 34 : 22" :bottom="height - 44" />
    <text class="soft-text" :x="scaleFor(width).x(untilMs) + 14" y="26">at the deadline</text>
    <g
      v-for="({ title, lines }, row) of graphs"
      :key="title"
      :transform="`translate(0 ${(row + 1) * (plotHeight(height) + 54)})`"
    >
      <text class="bold-text halo-text" x="76" :y="-plotHeight(height) - 12">{{ title }}</text>
      <g v-for="share of [0, 1]" :key="share" :transform="`translate(0 ${-share * plotHeight(height)})`">
        <path :d="`M76 0H${scaleFor(width).x(untilMs)}`" stroke="var(--hairline)" />
        <text class="soft-text" x="68" y="8" text-anchor="end">{{ 100 * share }}%</text>
      </g>
      <g v-for="({ name, points, atDeadline }, isHome) of lines" :key="name">
        <path
          v-if="points.length > 0"
          :class="isHome ? 'attack' : 'names'"
          :stroke-dasharray="isHome ? undefined : '8 6'"
          :d="
            polyline(points.map(({ time, value }) => ({ x: scaleFor(width).x(time), y: -value * plotHeight(height) })))
          "
        />
        <text
          v-if="atDeadline !== undefined"
          class="bold-text"
          :class="isHome ? 'fill-bad' : 'fill-second'"
          :x="scaleFor(width).x(untilMs) + 14"
          :y="(isHome ? -0.55 : -0.15) * plotHeight(height)"
        >
          <tspan :class="{ 'huge-text': isHome && width > 700 && row === graphCount - 1 }"
            >{{ Math.round(100 * atDeadline) }}%</tspan
          >
          <tspan dx="6">{{ name }}</tspan>
        </text>
      </g>
    </g>
  </SlotCanvas>
</template>
