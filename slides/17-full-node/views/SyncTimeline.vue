<!-- One row per peer, with each request from when it was sent until its reply. A gap means that the peer was idle. -->
<script setup lang="ts">
import type { ChainSyncHistory } from '@peerlab/engine/scenarios'
import { createScale } from '@peerlab/ui/charts'
import { ViewFrame } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { fills, idleTime, listActivities, peerName, sortPeers } from './sync-peers.ts'

const { player } = defineProps<{ player: Player }>()

const styles = { ...fills, busy: 'fill-second', unserved: 'unserved' }
const labelWidth = 84
const noteWidth = 76
const legendHeight = 44
const axisHeight = 22
/** The height of the chart of imported blocks, in rows. */
const chartRows = 2

const history = useHistory<ChainSyncHistory>(player)
const progress = computed(() => history.value?.progress ?? [])
const blocks = computed(() => history.value?.blocks ?? 1)
/** The axis ends with the last import or request, so that a node that gives up early is still readable. */
const endMs = computed(() => {
  const lastRequests = (history.value?.peers ?? []).flatMap(({ requests }) => requests.slice(-1))
  const times = lastRequests.map(({ sentAt, reply }) => reply?.time ?? sentAt)
  return Math.max(1000, progress.value.at(-1)?.[0] ?? 0, ...times)
})
const now = computed(() => Math.min(player.readout.value, endMs.value))
const imports = computed(() => progress.value.filter(([time]) => time <= now.value))
const imported = computed(() => imports.value.at(-1)?.[1] ?? 0)

const rows = computed(() =>
  sortPeers(history.value?.peers ?? []).map((peer) => {
    const activities = listActivities(peer.requests, now.value)
    const idlePercent = Math.round((100 * idleTime(activities, now.value)) / Math.max(1, now.value))
    const isBlamed = (peer.blamedAt ?? Infinity) <= player.readout.value
    const note = isBlamed ? 'blamed' : peer.role === 'honest' ? `${idlePercent}% idle` : ''
    return { name: peerName(peer), activities, isBlamed, note }
  }),
)

function layout(width: number, height: number) {
  const plotWidth = width - labelWidth - noteWidth
  const scale = createScale({ label: 'time', domain: [0, endMs.value] }, [], plotWidth / 70)
  const toX = (time: number): number => labelWidth + plotWidth * scale.share(time)
  const axisY = height - axisHeight
  const rowHeight = (axisY - legendHeight) / (rows.value.length + chartRows)
  const toY = (count: number): number => axisY - (chartRows * rowHeight * count) / blocks.value
  const steps = imports.value.map(([time, count]) => `H${toX(time)} V${toY(count)}`).join(' ')
  const area = `M${labelWidth} ${axisY} ${steps} H${toX(now.value)} V${axisY} Z`
  return { ticks: scale.ticks, toX, axisY, rowHeight, barHeight: 0.66 * rowHeight, area }
}

const label = computed(() => {
  const notes = rows.value.filter(({ note }) => note !== '').map(({ name, note }) => `${name}: ${note}.`)
  return [`Your node has imported ${imported.value} of ${blocks.value} blocks.`, ...notes].join(' ')
})
</script>

<template>
  <ViewFrame v-slot="{ plan, width }" :layout :label>
    <text :x="labelWidth" y="14">
      <tspan class="of-good">best chain</tspan>
      <tspan class="of-special" dx="10">fork</tspan>
      <tspan class="of-bad" dx="10">forged</tspan>
      <tspan class="of-second" :x="labelWidth" dy="19">– rate limited</tspan>
      <tspan class="of-idle" dx="10">□ not served</tspan>
    </text>
    <g v-for="{ value } of plan.ticks" :key="value" :transform="`translate(${plan.toX(value)} 0)`">
      <line class="gridline" :y1="legendHeight" :y2="plan.axisY + 4" />
      <text class="soft-text" :y="plan.axisY + axisHeight" text-anchor="middle">{{ `${value / 1000} s` }}</text>
    </g>
    <g v-for="(row, i) of rows" :key="row.name" :transform="`translate(0 ${legendHeight + i * plan.rowHeight})`">
      <text :y="plan.barHeight / 2" dy="0.35em">{{ row.name }}</text>
      <rect
        v-for="({ kind, from, to }, j) of row.activities"
        :key="j"
        :class="styles[kind]"
        :x="plan.toX(from)"
        :y="kind === 'busy' ? plan.barHeight / 3 : 0"
        :width="Math.max(1, plan.toX(to) - plan.toX(from) - 1)"
        :height="kind === 'busy' ? plan.barHeight / 3 : plan.barHeight"
        rx="2"
      />
      <text :class="{ 'of-bad': row.isBlamed }" :x="width" :y="plan.barHeight / 2" dy="0.35em" text-anchor="end">
        {{ row.note }}
      </text>
    </g>
    <path class="fill-good" opacity="0.35" :d="plan.area" />
    <text class="bold-text" :y="plan.axisY - 6">Imported</text>
    <text class="bold-text" :x="width" :y="plan.axisY - 6" text-anchor="end">{{ imported }}</text>
  </ViewFrame>
</template>

<style scoped>
.gridline {
  stroke: var(--hairline);
}
.unserved {
  fill: none;
  stroke: var(--soft);
}
</style>
