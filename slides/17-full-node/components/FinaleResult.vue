<!-- Every node's recovery times, and what to try next. Its title replaces the slide's. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { NetworkSnapshot } from '../../../network/host/network.ts'
import {
  adviceFor,
  describeOutcome,
  listed,
  recoveryLimitSeconds,
  type Outcome,
} from '../../../network/host/recovery.ts'
import { pageOf, resultTitle, rowsPerColumn } from './finale-rows.ts'
import FinaleDefenses from './FinaleDefenses.vue'

const { snapshot } = defineProps<{ snapshot: NetworkSnapshot }>()

const rows = computed(() => listed(snapshot.finale.recoveries))
const page = computed(() => pageOf(rows.value, 2 * rowsPerColumn, snapshot.time))
const columns = computed(() => {
  const shown = page.value.rows
  const half = Math.ceil(shown.length / 2)
  return rows.value.length <= rowsPerColumn ? [shown] : [shown.slice(0, half), shown.slice(half)]
})
const slowestHealing = computed(() =>
  Math.max(
    recoveryLimitSeconds / 2,
    ...rows.value.map(({ partition }) => (typeof partition === 'number' ? partition : 0)),
  ),
)
const hasBar = (outcome: Outcome | undefined): outcome is number => typeof outcome === 'number' && outcome > 0
</script>

<template>
  <div class="finale-title" role="heading" aria-level="1">{{ resultTitle(rows) }}</div>
  <div class="finale-caption" role="status">
    <b>Time to reach the head after each fault. </b>
    <span>{{ rows.every(({ isBot }) => isBot) ? 'Only bots took part.' : 'Defenses are inferred from packets.' }}</span>
    <span class="page">{{ page.label }}</span>
  </div>
  <div class="results">
    <div v-for="(column, i) of columns" :key="i" role="table" :style="{ '--rows': columns[0]!.length }">
      <div class="result heading" role="row">
        <span role="columnheader" aria-label="node" />
        <b role="columnheader">partition</b>
        <span role="columnheader"><b>attack</b> <span>{{ recoveryLimitSeconds }} s limit</span></span>
      </div>
      <div v-for="row of column" :key="row.address" class="result" role="row">
        <b class="name" role="rowheader"><bdi>{{ row.name }}</bdi></b>
        <span class="partition" role="cell">
          <i v-if="hasBar(row.partition)" :style="{ '--share': row.partition / slowestHealing }" />
          <span>{{ describeOutcome(row.partition) }}</span>
        </span>
        <span v-if="hasBar(row.attack)" class="attack" role="cell" :data-defense="row.defense">
          <i :style="{ '--share': row.attack / recoveryLimitSeconds }" /> <b
            :class="{ inside: row.attack > 0.75 * recoveryLimitSeconds }"
            >{{ row.attack }} s</b
          >
        </span>
        <span v-else class="attack" :class="{ unfinished: row.attack === 'not-yet' }" role="cell">
          <span>{{ adviceFor(row) ? `next: ${adviceFor(row)}` : describeOutcome(row.attack) }}</span>
        </span>
      </div>
    </div>
  </div>
  <FinaleDefenses :rows />
</template>

<style scoped>
:global(.demo-slide:has(.finale-title) > h1) {
  visibility: hidden;
}
.finale-title {
  position: absolute;
  bottom: calc(100% + 8px);
  font-family: var(--font-heading);
  font-size: 44px;
  font-weight: 700;
  line-height: 1.15;
  white-space: nowrap;
}
.page {
  color: var(--soft);
  float: right;
}
.results {
  display: grid;
  height: 400px;
  margin-top: 6px;
  gap: 56px;
  grid-auto-columns: minmax(0, 1fr);
  grid-auto-flow: column;
}
.result {
  display: grid;
  height: min(64px, 355px / var(--rows));
  color: var(--soft);
  grid-template-columns: 23% 26% 51%;
  white-space: nowrap;
}
.result > span {
  display: flex;
  align-items: center;
}
.heading {
  height: 38px;
  align-items: center;
}
.heading > span {
  justify-content: space-between;
}
.name {
  overflow: hidden;
  align-self: center;
  padding-right: 8px;
  color: var(--ink);
  font-size: 26px;
  text-overflow: ellipsis;
}
[role='cell'] {
  border-left: 2px solid var(--hairline);
}
[role='cell'] > :not(i) {
  margin-left: 8px;
}
i {
  flex: none;
  border-radius: 0 4px 4px 0;
}
.partition > i {
  width: calc((100% - 70px) * var(--share));
  height: 12px;
  background: var(--idle);
}
.attack {
  border-right: 2px dashed var(--hairline);
}
.attack > i {
  width: calc(100% * var(--share));
  height: 28px;
  border: 2px solid;
  background: color-mix(in srgb, currentColor 15%, transparent);
}
[data-defense='anchors'] {
  color: var(--tone-second);
}
[data-defense='anchors'] > i {
  background: currentColor;
}
[data-defense='feelers'] {
  color: var(--tone-good);
}
.attack > .inside {
  margin-left: -58px;
}
[data-defense='anchors'] > .inside {
  color: var(--paper);
}
.unfinished::after {
  flex: 1;
  border-top: 4px dotted var(--idle);
  margin: 0 4px 0 12px;
  content: '';
}
</style>
