<!-- A broken rule on the projector: an example run, a question, and a ring for each person who was stuck on it. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { RuleCard } from '../../../stage/protocol/lab-board.ts'
import FailureSentence from './FailureSentence.vue'
import FittedFigure from './FittedFigure.vue'
import { strings } from './strings.ts'
import './projector.css'

const { card, count } = defineProps<{
  card: RuleCard
  count?: { readonly people: number; readonly fixed: number } | undefined
}>()

const text = strings.projector
/** More rings than this would be too small to count, so they become a bar. */
const maxRings = 20

/** A single open ring would point at the one person who hasn't fixed it. */
const isOneLeft = computed(() => count !== undefined && count.people - count.fixed === 1)
const tally = computed(() => {
  if (count === undefined) return ''
  if (isOneLeft.value) return text.fixed(count.fixed)
  return count.fixed === count.people ? text.allFixed : text.fixedSoFar(count.fixed)
})
</script>

<template>
  <div class="lab-screen">
    <header>
      <div>
        <h1>{{ count && !isOneLeft ? text.shared(count.people) : text.findBug }}</h1>
        <p><b>{{ card.tasks }}.</b> <span>{{ card.label }}.</span></p>
      </div>
      <div v-if="count" class="tally" role="status">
        <div v-if="!isOneLeft" class="rings" aria-hidden="true">
          <i v-if="count.people > maxRings" :style="{ '--fixed': `${(100 * count.fixed) / count.people}%` }" />
          <svg
            v-for="n of count.people"
            v-else
            :key="n"
            :class="{ 'is-fixed': n <= count.fixed }"
            viewBox="-22 -22 44 44"
          >
            <circle r="19" />
            <path d="M-9 0l6 7l12 -14" />
          </svg>
        </div>
        <p><b>{{ tally }}</b></p>
      </div>
    </header>
    <FittedFigure v-if="card.diagram?.figure || card.diagram?.comparison" :diagram="card.diagram" :max-scale="1.8" />
    <div v-else class="requirement">{{ card.requirement }}</div>
    <div v-if="card.diagram" class="example">
      <span>{{ text.example }}</span> <FailureSentence :diagram="card.diagram" />
    </div>
    <footer v-if="card.question" dir="auto">{{ card.question }}</footer>
  </div>
</template>

<style scoped>
.tally {
  max-width: 520px;
  flex: none;
  color: var(--tone-second);
}
.rings {
  display: flex;
  height: 55px;
  align-items: center;
  gap: 6px;
}
.rings svg {
  width: 44px;
  min-width: 0;
  fill: var(--paper);
  stroke: var(--tone-bad);
  stroke-width: 5;
}
.rings .is-fixed {
  fill: var(--tone-second);
  stroke: var(--tone-second);
}
.rings path {
  fill: none;
  stroke: var(--paper);
  stroke-linecap: round;
  stroke-linejoin: round;
}
.rings i {
  width: 440px;
  height: 30px;
  border-radius: 15px;
  background: linear-gradient(90deg, var(--tone-second) var(--fixed), var(--hairline) 0);
}
.requirement {
  flex: 1;
  align-content: center;
  padding-inline: 80px;
  font-size: 44px;
  text-align: center;
}
.example {
  font-size: 24px;
  text-align: center;
}
footer {
  font-size: 38px;
  font-weight: 700;
  overflow-wrap: anywhere;
  text-align: center;
  text-wrap: balance;
}
</style>
