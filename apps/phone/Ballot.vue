<!-- Lets a participant vote, and change their vote until the presenter reveals the answer. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { directionOf } from '../../shared/text-direction.ts'
import type { Question } from '../../stage/protocol/messages.ts'
import { votes } from '../../ui/room/votes.ts'
import Outcome from './Outcome.vue'
import { strings } from './strings.ts'
import TapNote from './TapNote.vue'
import { me, useTaps } from '../../ui/room/use-participant.ts'
import { arrangeOptions, correctAnswerOf, optionsOf, orderOf } from '../../stage/protocol/question-kinds.ts'

const props = defineProps<{ question: Question }>()

const myVote = computed(() => me.value?.votes[props.question.id])
const typed = ref('')
const right = computed(() => correctAnswerOf(props.question))
const unit = computed(() => (props.question.kind === 'number' ? props.question.unit : undefined))
const hasOutcome = computed(() => props.question.kind === 'number' && right.value !== undefined)
const left = computed(() => votes.secondsLeft(props.question.id))
const isOpen = computed(() => right.value === undefined && left.value !== 0)
const counts = computed(() => votes.total(props.question.id, choices.value.length))
const choices = computed(() => arrangeOptions(optionsOf(props.question), orderOf(props.question)))
const direction = computed(() => {
  const { title, text } = props.question
  return directionOf([text || title, ...optionsOf(props.question)].join(' '))
})
const letterOf = (option: number): string => choices.value.find(({ index }) => index === option)?.letter ?? '?'
const feedback = computed(() => {
  if (hasOutcome.value) return ''
  if (right.value === undefined) return myVote.value === undefined ? '' : isOpen.value ? strings.change : strings.closed
  if (myVote.value === undefined) return strings.none(letterOf(right.value))
  return myVote.value === right.value
    ? strings.right
    : strings.wrong(letterOf(Number(myVote.value)), letterOf(right.value))
})

const { status, send } = useTaps<number>(() => [myVote.value, isOpen.value, typed.value])

function vote(option: number | string): void {
  void send({ vote: { question: props.question.id, option } }, typeof option === 'number' ? option : undefined)
}
</script>

<template>
  <section>
    <h1 :dir="directionOf(question.title)">{{ question.title }}</h1>
    <p :dir="directionOf(question.text)">{{ question.text }}</p>
    <p v-if="left !== undefined && right === undefined" class="left" role="timer">{{ strings.left(left) }}</p>
    <Outcome v-if="hasOutcome" :question="question" />
    <form v-else-if="question.kind !== 'choice'" @submit.prevent="vote(typed)">
      <input
        v-model="typed"
        maxlength="60"
        dir="auto"
        :placeholder="unit"
        :inputmode="question.kind === 'number' ? 'decimal' : 'text'"
        :aria-label="question.text"
        enterkeyhint="send"
      />
      <button :disabled="!isOpen || typed.trim() === ''">{{ strings.answer }}</button>
    </form>
    <TapNote :status="status" />
    <template v-for="{ option, index, letter } of choices" :key="index">
      <button
        type="button"
        :dir="direction"
        :disabled="!isOpen"
        :aria-pressed="myVote === index"
        :style="{ '--share': (counts[index] ?? 0) / Math.max(1, ...counts) }"
        @click="vote(index)"
      >
        <span class="letter" aria-hidden="true">{{ letter }}</span>
        <span><span :dir="directionOf(option)" :class="{ unseen: option === letter }">{{ option }}</span></span>
        <span v-if="counts.length > 0" class="count">{{ counts[index] }}</span>
        <b v-if="index === right">✓ {{ strings.isRight }}</b>
      </button>
      <TapNote :status="status" :control="index" />
    </template>
    <p v-if="question.kind !== 'choice' && myVote !== undefined && !hasOutcome">
      {{ strings.sent(`${myVote} ${unit ?? ''}`.trim()) }}
    </p>
    <p class="outcome" aria-live="polite">{{ feedback }}</p>
  </section>
</template>

<style scoped>
h1 {
  margin: 8px 0;
  font-size: 26px;
  line-height: 1.3;
  text-wrap: balance;
}
button {
  position: relative;
  display: flex;
  overflow: hidden;
  width: 100%;
  min-height: 76px;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 16px;
  margin-bottom: 12px;
  padding: 10px 16px;
  border: 2px solid var(--idle);
  border-radius: var(--radius);
  background: var(--panel);
  font-size: 21px;
  text-align: start;
  touch-action: manipulation;
}
/* The vote bar, which appears when the presenter shows the results. */
button::after {
  position: absolute;
  bottom: 0;
  inset-inline-start: 0;
  width: calc(100% * var(--share, 0));
  height: 8px;
  background: var(--tone-good);
  content: '';
}
button > :nth-child(2) {
  flex: 1;
}
.letter {
  width: 40px;
  border: 2px solid currentColor;
  border-radius: 50%;
  font-weight: 700;
  line-height: 36px;
  text-align: center;
}
form {
  display: grid;
  grid-template-columns: 1fr auto;
  gap: 10px;
}
input {
  min-width: 0;
  padding: 4px 14px;
  border: 2px solid var(--idle);
  border-radius: 10px;
  background: var(--panel);
}
.left {
  font-weight: 700;
}
/* Use a neutral color, so that selecting an answer doesn't make it look correct. */
button[aria-pressed='true'] {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--paper);
}
b {
  width: 100%;
  padding-inline-start: 56px;
}
p:not(.note) {
  margin: 0 0 20px;
  overflow-wrap: anywhere;
}
.outcome {
  min-height: 3em;
  color: var(--soft);
}
</style>
