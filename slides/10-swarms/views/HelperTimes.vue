<!-- Plots the number of helpers online, with a mark for each download. The CDN serves the ones that fall into a gap. -->
<script setup lang="ts">
import type { OffloadHistory } from '@peerlab/engine/scenarios'
import type { Point } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { mark } from '@peerlab/ui/figures'
import { useBeatRuns, type BeatRun, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const runs = useBeatRuns(player)
const charts = computed(() => runs.value.slice(-2).map(chartOf))
const maxHelpers = computed(() => Math.max(4, ...charts.value.map(({ peak }) => peak)))
const maxSeconds = computed(() => Math.max(1, ...runs.value.map(({ recording }) => recording.data.end / 1000)))

function chartOf(run: BeatRun) {
  const { history, samples } = run.recording.data
  const downloads = (history as OffloadHistory).visits.filter(({ got }) => got !== null && got <= run.time)
  const online = run.series('helping').map(([time, count]): Point => [time / 1000, count])
  const steps = online.flatMap((point, i): Point[] => [point, [(online[i + 1] ?? point)[0], point[1]]])
  return {
    mean: Number(run.parameter('helpers')),
    peak: Math.max(...samples.values['helping']!),
    outline: [[0, 0], ...steps, [run.time / 1000, 0]] satisfies Point[],
    fromCdn: downloads.filter(({ from }) => from === 0),
    fromPeers: downloads
      .filter(({ from }) => from !== 0)
      // The samples can miss a short visit, but the helper that served this download was online.
      .map(({ came }): Point => [came / 1000, Math.max(1, run.recording.measureAt('helping', came) ?? 0)]),
  }
}
</script>

<template>
  <div class="demo-view chart-view">
    <XYChart
      v-for="({ mean, outline, fromCdn, fromPeers }, i) of charts"
      :key="i"
      v-slot="{ x, y, plot }"
      :label="`Peers served ${fromPeers.length} downloads, and the CDN served ${fromCdn.length}.`"
      :x="{ domain: [0, maxSeconds], format: (seconds) => `${seconds} s` }"
      :y="{ label: `helpers online (${mean} on average)`, domain: [0, maxHelpers] }"
      :series="[{ points: fromPeers, shape: 'dots' }]"
      :label-length="12"
    >
      <polygon fill="var(--hairline)" :points="outline.map(([time, count]) => `${x(time)},${y(count)}`).join(' ')" />
      <g fill="var(--tone-bad)" font-weight="700">
        <path :d="fromCdn.map(({ came }) => mark('bad', x(came / 1000), y(0), 10)).join('')" />
        <text :x="plot.right + 12" :y="y(0)" dy="0.35em">{{ fromCdn.length }} from CDN</text>
        <text :x="plot.right + 12" :y="y(0)" dy="-1.2em" fill="var(--tone-good)"
          >{{ fromPeers.length }} from peers</text
        >
      </g>
    </XYChart>
  </div>
</template>
