<!-- One row per recent read: the version in each response, in order of arrival, and what the reader ended up with. -->
<script setup lang="ts">
import type { RecordsHistory } from '@peerlab/engine/scenarios'
import { FigureNode, ViewFrame } from '@peerlab/ui/components'
import { formatCount } from '@peerlab/ui/figures'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player; /** Hides the attack buttons. */ isPlain?: boolean }>()

const describeView = (latest: number, all: number): string =>
  `${latest} of the last ${all} reads returned the latest version.`
const invalidLabels = { forged: '?', nothing: '–' }

type Read = RecordsHistory['reads'][number]

const history = useHistory<RecordsHistory>(player)
const isPast = ({ time }: { readonly time: number }): boolean => time <= player.readout.value
const reads = computed(() => history.value?.reads.filter(isPast) ?? [])
const refusalCount = computed(() => history.value?.refusals.filter(isPast).length ?? 0)
const storeCount = computed(() => history.value?.stores.length ?? 1)
/** The first reader, which acts as the attacker because it neither owns nor stores the record. */
const attacker = computed(() => ({ node: storeCount.value + 1 }))
const label = computed(() =>
  describeView(reads.value.filter((read) => outcomeOf(read) === 'latest').length, reads.value.length),
)

function outcomeOf({ found, newest }: Read): 'latest' | 'stale' | 'none' | 'forged' {
  if (found === null) return 'none'
  if (!history.value!.versions.some(({ sequence }) => sequence === found)) return 'forged'
  return found >= newest ? 'latest' : 'stale'
}

function layout(width: number, height: number) {
  const step = Math.min((width - 76) / storeCount.value, 80)
  const rowHeight = 37
  const rowCount = Math.max(1, Math.floor((height - 34) / rowHeight))
  const rows = reads.value
    .slice(-rowCount)
    .map((read, i) => ({ ...read, outcome: outcomeOf(read), y: 56 + i * rowHeight }))
  return { step, rows, r: Math.max(2, Math.min(0.44 * step, 15)) }
}
</script>

<template>
  <div class="records-view">
    <ViewFrame v-slot="{ width, plan: { step, rows, r } }" :label="label" :layout="layout">
      <text class="soft-text" y="26">versions seen</text>
      <text class="soft-text" :x="width" y="26" text-anchor="end">result</text>
      <g v-for="{ answers, newest, outcome, y } of rows" :key="y" :transform="`translate(0 ${y})`">
        <path class="link" :d="`M${step / 2} 0H${width - 76}`" />
        <g v-for="({ says }, i) of answers" :key="i" :transform="`translate(${(i + 0.5) * step} 0)`">
          <FigureNode :x="0" :y="0" :r="r" :tone="Number(says) >= newest ? 'good' : 'bad'" />
          <text v-if="r > 10" class="inverse-text" dy="0.35em" text-anchor="middle">{{
            typeof says === 'number' ? says : invalidLabels[says]
          }}</text>
        </g>
        <text :class="outcome === 'latest' ? 'of-good' : 'of-bad bold-text'" :x="width" dy="0.35em" text-anchor="end">{{
          outcome
        }}</text>
      </g>
    </ViewFrame>
    <div v-if="!isPlain" class="view-actions">
      <button type="button" @click="player.perform('forge', attacker)">forge a newer version</button>
      <button type="button" @click="player.perform('replay', attacker)">replay version 1</button>
      <span v-if="refusalCount > 0">rejected {{ formatCount(refusalCount, 'time') }}</span>
    </div>
  </div>
</template>

<style scoped>
.records-view {
  position: relative;
  display: grid;
  grid-template-rows: minmax(0, 1fr) auto;
}
.view-actions {
  inset: 4px 200px auto 14px;
}
.beat-stage .view-actions {
  position: static;
}
</style>
