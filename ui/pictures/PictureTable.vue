<!-- Compares a scene's numbers between runs. The last row is the current one. -->
<script setup lang="ts">
import { computed } from 'vue'
import { compareRuns } from './compare-runs.ts'
import type { PictureRun } from './lab-picture.ts'

const { rows } = defineProps<{ rows: readonly { readonly label: string; readonly run: PictureRun }[] }>()

const columns = computed(() => compareRuns(rows.map(({ run }) => run)))
</script>

<template>
  <table v-if="columns.length > 0" class="picture-table">
    <thead>
      <tr>
        <td></td>
        <th
          v-for="{ label, cells } of columns"
          :key="label"
          scope="col"
          :style="{ color: `var(--tone-${cells.at(-1)!.tone})` }"
        >
          {{ label }}
        </th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(row, i) of rows" :key="row.label">
        <th scope="row">{{ row.label }}</th>
        <td v-for="{ label, cells } of columns" :key="label" :style="{ color: `var(--tone-${cells[i]!.tone})` }">
          <div class="cell">
            <b :style="{ minWidth: `${Math.max(2, ...cells.map(({ text }) => text.length))}ch` }">{{
              cells[i]!.text
            }}</b>
            <span v-if="cells[i]!.share > 0" class="bar" :style="{ '--share': `${100 * cells[i]!.share}%` }"></span>
          </div>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.picture-table {
  width: 100%;
  border-collapse: collapse;
  table-layout: fixed;
}
th,
td {
  padding: 0.3em 1em;
  text-align: left;
}
thead td {
  width: 28%;
}
tbody tr {
  border-top: 1px solid var(--hairline);
}
tbody tr:not(:last-child) th {
  color: var(--soft);
  font-weight: 400;
}
tbody tr:last-child {
  background: color-mix(in srgb, var(--hairline) 32%, transparent);
}
.cell {
  display: flex;
  align-items: center;
  gap: 0.8em;
}
b {
  flex: none;
  font-size: 1.5em;
}
.bar {
  height: 0.7em;
  flex: 1;
  background: linear-gradient(to right, currentColor var(--share), var(--hairline) 0);
}
</style>
