<!-- An excerpt of a volunteer's code on the projector, beside its failure. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { CodeExcerpt } from '../../../stage/protocol/lab-board.ts'
import FailureSentence from './FailureSentence.vue'
import FittedFigure from './FittedFigure.vue'
import { strings } from './strings.ts'
import './projector.css'

const { code } = defineProps<{ code: CodeExcerpt }>()

const text = strings.projector
const indent = computed(() => Math.min(...code.lines.map((line) => line.search(/\S/)).filter((column) => column >= 0)))
/** How much text the listing holds at each font size, allowing for the indent of wrapped lines. */
const capacities = [
  { fontPx: 24, columns: 36, rows: 14 },
  { fontPx: 21, columns: 42, rows: 16 },
  { fontPx: 18, columns: 50, rows: 19 },
]
const minFontPx = 15

function countRows(columns: number): number {
  return code.lines.reduce((sum, line) => sum + Math.max(1, Math.ceil((line.length - indent.value) / columns)), 0)
}

const fontPx = computed(() => capacities.find(({ columns, rows }) => countRows(columns) < rows)?.fontPx ?? minFontPx)
</script>

<template>
  <div class="lab-screen">
    <header>
      <div>
        <h1>{{ code.diagram ? text.volunteerBug : text.volunteerSolution }}</h1>
        <p v-if="code.diagram"><FailureSentence :diagram="code.diagram" /></p>
        <p v-else>{{ text.passes }}</p>
      </div>
    </header>
    <div class="sides">
      <div class="listing" :style="{ fontSize: `${fontPx}px` }">
        <b>{{ code.file }}</b>
        <div v-for="(line, i) of code.lines" :key="i" :class="{ 'is-marked': code.firstLine + i === code.markedLine }">
          <span>{{ code.firstLine + i }}</span>
          <code>{{ line.slice(indent) }}</code>
        </div>
      </div>
      <FittedFigure v-if="code.diagram?.figure || code.diagram?.comparison" :diagram="code.diagram" :max-scale="1.15" />
    </div>
  </div>
</template>

<style scoped>
.sides {
  display: flex;
  min-height: 0;
  flex: 1;
  gap: 28px;
}
.listing {
  flex: 1.6;
  align-content: safe center;
  overflow: hidden;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--panel);
  font-family: var(--font-mono);
  line-height: 1.4;
}
.listing > b {
  display: block;
  padding-left: calc(4ch + 14px);
  color: var(--soft);
  font-weight: 400;
  overflow-wrap: anywhere;
}
.listing > div {
  display: grid;
  padding-right: 12px;
  gap: 14px;
  grid-template-columns: 4ch minmax(0, 1fr);
}
.listing span {
  color: var(--soft);
  text-align: right;
}
code {
  padding-left: 4ch;
  font: inherit;
  overflow-wrap: anywhere;
  tab-size: 2;
  text-indent: -4ch;
  white-space: pre-wrap;
}
.is-marked {
  background: color-mix(in srgb, var(--tone-bad) 14%, transparent);
  box-shadow: inset 5px 0 var(--tone-bad);
  font-weight: 700;
}
</style>
