<!-- Lists examples with their expected and actual results, below a figure of the first one that's wrong. -->
<script setup lang="ts">
import { computed, type Component } from 'vue'
import type { PictureRun } from './lab-picture.ts'
import type { Example } from './scenes.ts'

const { run, examplesOf } = defineProps<{
  run: PictureRun
  examplesOf: (run: PictureRun) => readonly Example[]
  heading: string
  /** It can set `--short-height` to the least height that it needs on a short screen. */
  figure?: Component
}>()

const maxLength = 90

const rows = computed(() =>
  examplesOf(run).map(({ actual, ...example }) => ({
    ...example,
    actual: actual.length > maxLength ? `${actual.slice(0, maxLength)}…` : actual,
    isCorrect: actual === example.expected,
  })),
)
const index = computed(() => rows.value.findIndex(({ isCorrect }, i, all) => !isCorrect || i === all.length - 1))
</script>

<template>
  <div class="examples">
    <component :is="figure" v-if="figure" class="example-figure" :run :index />
    <table>
      <thead>
        <tr>
          <td></td>
          <th scope="col">{{ heading }}</th>
          <th scope="col">expected</th>
          <th scope="col">yours</th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="({ label, expected, actual, isCorrect }, i) of rows"
          :key="i"
          :class="{ 'is-drawn': figure && i === index }"
          :style="{ '--verdict': `var(--tone-${isCorrect ? 'good' : 'bad'})` }"
        >
          <td class="mark">
            <svg width="14" height="14" role="img" :aria-label="isCorrect ? 'correct' : 'wrong'">
              <path :d="isCorrect ? 'M1 8l4 4l8 -10' : 'M2 2l10 10m0 -10l-10 10'" />
            </svg>
          </td>
          <th scope="row">{{ label }}</th>
          <td class="value">{{ expected }}</td>
          <td class="value actual">{{ actual }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.examples {
  display: flex;
  overflow-y: auto;
  flex-direction: column;
  font-size: 15px;
}
.examples > .example-figure {
  min-height: 220px;
  flex: 1;
}
table {
  width: 100%;
  border-collapse: collapse;
}
table:only-child {
  height: min(100%, 400px);
}
th,
td {
  padding: 7px 8px;
  overflow-wrap: anywhere;
  text-align: left;
}
tbody tr {
  border-top: 1px solid var(--hairline);
}
tbody th {
  font-weight: 400;
}
.is-drawn {
  background: color-mix(in srgb, var(--hairline) 32%, transparent);
}
.mark {
  width: 30px;
  fill: none;
  stroke: var(--verdict);
  stroke-width: 2.5;
}
.value {
  width: 30%;
  font-weight: 700;
}
.actual {
  color: var(--verdict);
}
@media (max-height: 800px) {
  .examples {
    font-size: 14px;
    line-height: 1.25;
  }
  .examples > .example-figure {
    min-height: var(--short-height, 220px);
  }
  th,
  td {
    padding: 3px 6px;
  }
  .mark {
    width: 16px;
  }
  .value {
    width: 26%;
  }
}
</style>
