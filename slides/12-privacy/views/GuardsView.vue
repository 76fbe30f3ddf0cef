<!-- Plots the share of compromised clients, among those that rotate their entry relay and those that keep a guard. -->
<script setup lang="ts">
import type { Mark, Point, Series } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { inUnit } from '@peerlab/ui/figures'
import { parameterOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const describeView = (changing: string, keeping: string): string =>
  `With a new entry relay for each circuit: ${changing}. With an entry guard: ${keeping}.`

const steps = 120

const metricAt = (name: string, time: number): number => player.recording.value?.measureAt(name, time) ?? 0
const circuits = computed(() => Math.max(1, Math.ceil(metricAt('paths', player.end.value))))

function groupOf(
  metric: string,
  label: string,
  tone: 'good' | 'bad',
  labelOffset: number,
): { line: Series; mark: Mark } {
  const points = Array.from({ length: steps + 1 }, (_, i): Point => {
    const time = Math.min((i * player.end.value) / steps, player.readout.value)
    return [metricAt('paths', time), metricAt(metric, time)]
  })
  const [x, y] = points.at(-1)!
  const labelAt: Point = [Math.max(0.22 * circuits.value, x - 0.2 * circuits.value), Math.max(0.05, y + labelOffset)]
  return {
    line: { points, tone, shape: 'step', label: x > 0 ? label : '', labelAt },
    mark: { x, y, tone, label: inUnit(y, 'share'), side: 'right', isLarge: true },
  }
}
const groups = computed(() => {
  const keeps = parameterOf(player, 'keeps')
  return [
    groupOf('changing', 'New entry relay for each circuit', 'bad', 0.09),
    groupOf(
      'keeping',
      keeps < circuits.value ? `Circuits per guard: ${keeps}` : 'Same entry guard throughout',
      'good',
      -0.09,
    ),
  ] as const
})
</script>

<template>
  <div class="demo-view chart-view">
    <XYChart
      :label="describeView(groups[0].mark.label, groups[1].mark.label)"
      :x="{ label: 'circuits built by each client', domain: [0, circuits] }"
      :y="{ label: 'compromised clients', domain: [0, 1], ticks: [0, 0.5, 1], format: 'percent' }"
      :series="groups.map(({ line }) => line)"
      :marks="groups.map(({ mark }) => mark)"
      :label-length="8"
    />
  </div>
</template>
