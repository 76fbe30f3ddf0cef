<!-- A short leaderboard as a bar chart that the back row can read. -->
<script setup lang="ts">
import type { ArenaTable } from '@peerlab/engine/judging'
import { computed } from 'vue'
import { formatRank, formatScore, round, withUnit } from '../../../ui/arena/format.ts'
import BarChart from '../../../ui/charts/BarChart.vue'
import { createScale, styleOf, type Bar } from '../../../ui/charts/chart.ts'
import { strings } from '../strings.ts'
import { termsOf } from './arena-charts.ts'

const { table, tables } = defineProps<{
  table: ArenaTable
  /** All the leaderboards on the slide. Those with the same unit share a scale. */
  tables: readonly ArenaTable[]
}>()

const domain = computed(() => {
  const comparable = tables.filter(({ score }) => score.unit === table.score.unit)
  const scores = comparable.flatMap((each) => each.rows.map(({ score }) => score ?? 0))
  return createScale({}, scores, 3).domain
})
const winnerTone = computed(() => (table.role === 'attacker' ? 'bad' : 'good'))
const rows = computed(() =>
  table.rows.map((row, index): Bar & { texts: string[] } => {
    const mayWin = row.places[0] === 1 && row.score !== null
    const terms = termsOf(table, row)
    const texts = terms.map(({ label, value }) => strings.arena.term(round(value, table.digits), label))
    const isLong = (value: number): boolean => value > 0.35 * domain.value[1]
    return {
      ...(terms.length > 0 && {
        parts: terms.map(({ value }, i) => ({
          value,
          tone: i === 0 ? 'good' : 'bad',
          label: isLong(value) ? texts[i]! : '',
        })),
        color: 'var(--ink)',
        note: isLong(row.score!) ? '' : `≈ ${texts.join(' + ')}`,
      }),
      label: `${formatRank(row)}. ${row.name}`,
      texts,
      value: row.score ?? 0,
      text: formatScore(table, row),
      tone: mayWin ? winnerTone.value : 'idle',
      isLarge: mayWin && index === 0,
    }
  }),
)
</script>

<template>
  <section class="arena-bars" :class="{ 'is-paired': tables.length > 1 }">
    <b v-if="tables.length > 1">{{ table.title }}</b>
    <BarChart
      :label="table.title"
      :rows
      :x="{ label: strings.arena.axis(withUnit(table.score), table.score.better), domain }"
    >
      <template #note="{ row }">
        <span v-for="(part, i) of rows[row]!.parts" :key="i" v-bind="styleOf(part)">
          {{ i === 0 ? '≈' : ' +' }} {{ rows[row]!.texts[i] }}
        </span>
      </template>
    </BarChart>
    <div class="arena-certainty">{{ table.certainty }}</div>
  </section>
</template>

<style scoped>
.arena-bars {
  display: flex;
  min-width: 0;
  flex: 1;
  flex-direction: column;
  gap: 8px;
  font-size: 24px;
}

b {
  font-family: var(--font-heading);
  font-size: 30px;
}

.arena-bars :deep(.bar-chart) {
  grid-template-columns: fit-content(42%) minmax(0, 1fr);
}

/* Fixed columns give both axes the same length. */
.is-paired :deep(.bar-chart) {
  grid-template-columns: 42% minmax(0, 1fr);
}

.is-paired :deep(.bar-chart > *) {
  --margin: 4.5em;
}

.arena-certainty {
  color: var(--soft);
}

.arena-bars :deep(.axis-label) {
  grid-column: 1 / -1;
  text-align: center;
}

.arena-bars :deep(.name) {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>
