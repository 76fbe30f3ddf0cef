<!-- Plots one node's scores for its peers: each attacker, the honest peers' mean, and any that it wrongly graylists. -->
<script setup lang="ts">
import type { Point, Series } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { parameterOf, useBeatRuns, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { scoreAt, scoreLines, type ScoreLine } from './score-lines.ts'

const { player } = defineProps<{
  player: Player
  active: boolean
}>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const describeView = (threshold: number, attackers: number, honestPeers: number): string =>
  [
    `Scores of all peers. Peers at or below ${threshold} are graylisted.`,
    `Graylisted attackers: ${attackers}. Graylisted honest peers: ${honestPeers}.`,
  ].join(' ')

const runs = useBeatRuns(player)
const lines = computed(() => (player.recording.value === undefined ? [] : scoreLines(player.recording.value)))
const threshold = computed(() => parameterOf(player, 'threshold'))
const domain = computed(() => {
  const scores = lines.value.flatMap(({ score }) => score)
  return [
    scores.reduce((a, b) => Math.min(a, b), 1.3 * threshold.value),
    scores.reduce((a, b) => Math.max(a, b), 10),
  ] as const
})

function seriesOf(kind: 'isAttacker' | 'isFalsePositive', label: string, tone: 'bad' | 'special'): Series[] {
  const pointsOf = ({ time, score }: ScoreLine): Point[] =>
    time.filter((at) => at <= player.readout.value).map((at, i) => [at / 1000, score[i]!])
  return lines.value
    .filter((line) => line[kind])
    .map((line, i) => ({ label: i === 0 ? label : '', tone, points: pointsOf(line) }))
}

const series = computed((): Series[] => [
  {
    label: 'honest',
    points:
      runs.value
        .at(-1)
        ?.series('honestScore')
        .map(([at, score]): Point => [at / 1000, score]) ?? [],
  },
  ...seriesOf('isFalsePositive', 'unlucky', 'special'),
  ...seriesOf('isAttacker', 'attacker', 'bad'),
])

const label = computed(() => {
  const graylisted = lines.value.filter((line) => scoreAt(line, player.readout.value) <= threshold.value)
  const attackers = graylisted.filter(({ isAttacker }) => isAttacker).length
  return describeView(threshold.value, attackers, graylisted.length - attackers)
})
</script>

<template>
  <div class="demo-view peer-scores">
    <XYChart
      v-slot="{ y, plot }"
      height="100%"
      :label="label"
      :label-length="'attacker'.length"
      :x="{ label: 'seconds', domain: [0, parameterOf(player, 'duration') / 1000] }"
      :y="{ label: 'peer score', domain }"
      :series="series"
      :marks="[{ y: threshold, label: 'graylisted below', side: 'left' }]"
    >
      <path class="graylist" :d="`M${plot.left} ${y(threshold)}H${plot.right}V${plot.bottom}H${plot.left}z`" />
    </XYChart>
  </div>
</template>

<style scoped>
.peer-scores {
  padding: 8px;
}
.graylist {
  fill: var(--idle);
  fill-opacity: 0.2;
}
</style>
