<!-- Shows when each request enters and leaves the network. A line joins the two if the attacker guessed a sender. -->
<script setup lang="ts">
import type { OnionHistory } from '@peerlab/engine/scenarios'
import type { Series } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const laneLabels = ['out', 'in']

const history = useHistory<OnionHistory>(player)
/** Showing only the last few seconds keeps the lines apart. */
const windowSeconds = 4
const start = computed(() => Math.max(0, player.readout.value / 1000 - windowSeconds))
const requests = computed(() =>
  (history.value?.journeys ?? []).flatMap(({ client, legs, relays, guess }) => {
    const exit = legs[relays.length]
    if (exit === undefined || exit.sent > player.readout.value || legs[0]!.arrives < 1000 * start.value) return []
    return { enters: legs[0]!.arrives / 1000, leaves: exit.sent / 1000, guess, isLinked: guess?.client === client }
  }),
)
const linked = computed(() => requests.value.filter(({ isLinked }) => isLinked))
const series = computed((): Series[] => {
  const middle = start.value + windowSeconds / 2
  const mistaken = requests.value.filter(({ guess, isLinked }) => guess !== null && !isLinked)
  const lineOf = ({ enters, leaves }: { enters: number; leaves: number }): Series['points'] => [
    [enters, 1],
    [leaves, 0],
  ]
  return [
    ...linked.value.map((each): Series => ({ points: lineOf(each), tone: 'bad' })),
    ...mistaken.map((each): Series => ({ points: lineOf(each), tone: 'idle', isDashed: true })),
    {
      label: 'a client’s cell reaches an entry relay',
      labelAt: [middle, 1.13],
      points: requests.value.map(({ enters }) => [enters, 1]),
      shape: 'dots',
      tone: 'special',
    },
    {
      label: 'a request leaves an exit relay',
      labelAt: [middle, -0.13],
      points: requests.value.map(({ leaves }) => [leaves, 0]),
      shape: 'dots',
      tone: 'second',
    },
  ]
})
</script>

<template>
  <div class="demo-view chart-view">
    <XYChart
      :label="`Timing links ${linked.length} of the last ${requests.length} requests to their sender.`"
      :x="{ label: 'time (s)', domain: [start, start + windowSeconds] }"
      :y="{ domain: [-0.3, 1.2], ticks: [0, 1], format: (lane) => laneLabels[lane]! }"
      :series="series"
    />
  </div>
</template>
