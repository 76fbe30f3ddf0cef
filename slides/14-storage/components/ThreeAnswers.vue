<!-- Three volunteers compute one work unit. Two agree on a wrong result because of a 32-bit overflow. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'
import { answers } from './measured.ts'

const x = (i: number): number => 100 + 190 * i
</script>

<template>
  <svg
    class="figure"
    width="580"
    height="520"
    viewBox="0 0 580 520"
    role="img"
    :aria-label="`Three volunteers count the steps in the same Collatz sequence. Their results are ${answers.join(', ')}.`"
  >
    <rect class="task" x="20" y="20" width="540" height="150" rx="12" />
    <text class="big-text" x="290" y="74" text-anchor="middle">63,728,127: how many steps to 1?</text>
    <text class="soft-text" x="290" y="122" text-anchor="middle">even: halve it · odd: triple it and add 1</text>
    <g v-for="(answer, i) of answers" :key="i">
      <FigureArrow :x1="x(i)" :y1="170" :x2="x(i)" :y2="310" kind="way" :gap="16" />
      <FigureNode :x="x(i)" :y="320" tone="idle" :r="30" />
      <text class="answer" :x="x(i)" y="424" text-anchor="middle">{{ answer }}</text>
    </g>
  </svg>
</template>

<style scoped>
.task {
  fill: var(--panel);
  stroke: var(--idle);
  stroke-width: 3;
}
.figure .soft-text {
  font-size: 26px;
}
.figure .answer {
  font-family: var(--font-heading);
  font-size: 48px;
  font-weight: 700;
}
</style>
