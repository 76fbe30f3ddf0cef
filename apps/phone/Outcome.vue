<!-- Tells a participant how their prediction turned out, once the demo has answered it. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { Question } from '../../stage/protocol/messages.ts'
import { me } from '../../ui/room/use-participant.ts'
import { votes } from '../../ui/room/votes.ts'
import { strings } from './strings.ts'
import { correctAnswerOf, formatAnswer } from '../../stage/protocol/question-kinds.ts'

const { question } = defineProps<{ question: Question }>()

const own = computed(() => me.value?.votes[question.id])
const isRight = computed(() => own.value !== undefined && Number(own.value) === correctAnswerOf(question))

const verdict = computed(() => {
  if (own.value === undefined) return strings.outcome.none
  return (isRight.value ? strings.outcome.right : strings.outcome.own)(formatAnswer(question, own.value))
})

/** Ranks an estimate by its distance from the result. */
const rank = computed(() => {
  if (question.kind !== 'number') return ''
  const all = votes.answers(question.id)
  const { result } = question
  if (result === undefined || own.value === undefined || all.length < 2) return ''
  const error = (answer: number | string): number => Number(Math.abs(Number(answer) - result).toPrecision(12))
  return strings.outcome.rank(1 + all.filter((answer) => error(answer) < error(own.value!)).length, all.length)
})
</script>

<template>
  <section class="prediction-outcome" :class="{ 'is-right': isRight }" role="status">
    <slot />
    <b>{{ strings.outcome.result(formatAnswer(question, correctAnswerOf(question) ?? 0)) }}</b>
    <span>{{ verdict }} {{ rank }}</span>
  </section>
</template>

<style scoped>
.prediction-outcome {
  display: grid;
  gap: 6px;
  margin-bottom: 20px;
  padding: 14px 18px;
  border: 2px solid var(--ink);
  border-radius: var(--radius);
  background: var(--panel);
  overflow-wrap: anywhere;
}
.is-right {
  border-color: var(--tone-second);
}
.is-right > span {
  color: var(--tone-second);
  font-weight: 600;
}
b {
  font-size: 26px;
  line-height: 1.25;
}
</style>
