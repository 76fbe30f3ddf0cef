<!--
  Asks a series of questions on the slide and on all phones. One click reveals the answer and the next advances, so the
  slide must set `clicks` to 2 × questions − 1 to keep the presenter and the audience in sync. The correct answer gets
  both a check mark and a label.
-->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { turnoutEntry, leaderboardEntry } from '../../stage/protocol/messages.ts'
import { arrangeOptions } from '../../stage/protocol/question-kinds.ts'
import { usePrintedState } from '../page/printed-pages.ts'
import { usePublishedQuestion } from './use-published-question.ts'
import { room } from '../room/room-state.ts'
import { workshop } from '../room/workshop.ts'
import { useBallot } from './use-ballot.ts'
import { usePresenterControls } from './use-presenter-controls.ts'
import { useKeys } from '../page/use-keys.ts'
import { hasModule, idInRound, type SlideChanges } from '../../course/decks/workshops.ts'
import { strings } from './strings.ts'
import { quizStep, type QuizQuestion } from './quiz-question.ts'
import { shownOptions } from './shown-answers.ts'
import VoteControls from './VoteControls.vue'
import VoteInvitation from './VoteInvitation.vue'
import { votes } from '../room/votes.ts'
import { useSlide } from '../page/host.ts'

const props = defineProps<{ questions: readonly QuizQuestion[] }>()

const { isActive, isPresented, next, clicks, renderContext, frontmatter } = useSlide()
const hasControls = usePresenterControls()
const selectedOption = ref<number>()

const { omittedQuestions = [] } = frontmatter as SlideChanges
/** The CLI can't read questions that a deck computes, so we check their module here. */
const questions = computed(() =>
  props.questions.filter(
    ({ from }, i) => !omittedQuestions.includes(i) && (from === undefined || hasModule(from, workshop)),
  ),
)
const allClicks = Array.from({ length: 2 * questions.value.length }, (_, click) => click)
const printedClick = usePrintedState(allClicks, { areClicks: true })
const step = computed(() => quizStep(printedClick ?? clicks.value, questions.value.length))
const index = computed(() => step.value.index)
const question = computed(() => questions.value[index.value]!)
const id = computed(() => idInRound(question.value.question, frontmatter))
const isRevealed = computed(() => step.value.isRevealed)
const correctIndex = computed(() => question.value.options.findIndex((option) => option.right))
/** Buttons are hidden in print. */
const isPrinted = computed(() => renderContext.value === 'print')
watch(index, () => (selectedOption.value = undefined))

const { canVote, own: ownVote, vote, problem } = useBallot(() => id.value)
const options = computed(() => {
  const texts = question.value.options.map(({ text }) => text)
  const total = votes.total(id.value, texts.length)
  const shown = shownOptions(texts, total, isRevealed.value ? correctIndex.value : undefined)
  return arrangeOptions(shown, question.value.order)
})
const hasWinners = computed(() => (room.get(turnoutEntry)?.best.length ?? 0) > 0)
usePublishedQuestion(
  computed(() => {
    const { question: text, options: all, order } = question.value
    return {
      kind: 'choice' as const,
      id: id.value,
      text,
      options: all.map((option) => option.text),
      ...(order && { order }),
      ...(isRevealed.value && { right: correctIndex.value }),
    }
  }),
)

function choose(option: number | undefined): void {
  if (isRevealed.value || option === undefined) return
  // A participant only votes. The presenter's next click reveals the answer.
  if (canVote.value) {
    vote(option)
    return
  }
  selectedOption.value = option
  next()
}

function onOption(option: number, event: MouseEvent): void {
  blurAfterMouseClick(event)
  choose(option)
}

function onNext(event: MouseEvent): void {
  blurAfterMouseClick(event)
  next()
}

/** A button keeps focus after a mouse click, which would stop the arrow keys from changing slides. */
function blurAfterMouseClick(event: MouseEvent): void {
  if (event.detail > 0) (event.currentTarget as HTMLElement).blur()
}

useKeys(
  Object.fromEntries([1, 2, 3, 4, 5, 6, 7, 8, 9].map((key) => [key, () => choose(options.value[key - 1]?.index)])),
  isPresented,
)
</script>

<template>
  <section class="quiz">
    <p class="quiz-question">
      {{ question.from === undefined ? question.question : strings.quiz.from(question.from, question.question) }}
    </p>
    <div class="quiz-body">
      <div class="quiz-options">
        <button
          v-for="{ option, index: number, letter } of options"
          :key="option.text"
          type="button"
          class="quiz-option"
          :class="{ 'is-right': option.isRight, 'is-other': isRevealed && !option.isRight }"
          :aria-disabled="isRevealed"
          :aria-pressed="canVote ? ownVote === number : undefined"
          :style="{ '--share': option.share }"
          @click="onOption(number, $event)"
        >
          <span class="quiz-number" aria-hidden="true">
            <svg v-if="option.isRight" viewBox="0 0 24 24"><path d="M4 13l5 5L20 6" /></svg>
            <span v-else>{{ letter }}</span>
          </span>
          <span>{{ option.text }}</span>
          <span class="quiz-marks">
            <span v-if="option.isRight">{{ strings.quiz.right }}</span>
            <span v-if="canVote ? ownVote === number : selectedOption === number">{{ strings.quiz.yours }}</span>
            <span v-if="option.percent !== undefined" class="quiz-count"
              ><b>{{ option.hands }}</b> <span>{{ option.percent }}%</span></span
            >
          </span>
        </button>
      </div>
      <VoteInvitation v-if="!isPrinted" :question="id" :is-revealed="isRevealed" />
    </div>
    <!-- An inactive slide briefly renders its last answer, which screen readers shouldn't announce. -->
    <p class="quiz-because" :aria-live="isActive ? 'polite' : 'off'">{{ isRevealed ? question.because : '' }}</p>
    <div class="quiz-foot">
      <span>{{ strings.quiz.progress(index + 1, questions.length) }}</span>
      <span v-if="problem" role="alert">{{ problem }}</span>
      <VoteControls v-if="!isPrinted && !isRevealed" :question="id" :is-read-only="!hasControls" />
      <template v-if="hasControls">
        <button v-if="!(isRevealed && step.isLast)" type="button" class="theme-button" @click="onNext">
          {{ isRevealed ? strings.quiz.next : strings.quiz.reveal }}
        </button>
        <button v-else-if="hasWinners" type="button" class="theme-button" @click="room.say(leaderboardEntry, true)">
          {{ strings.winners.show }}
        </button>
      </template>
    </div>
  </section>
</template>

<style scoped>
.quiz {
  display: flex;
  flex-direction: column;
}

.slidev-layout .quiz-question {
  margin: 0 0 20px;
  font-size: 30px;
  line-height: 1.3;
  text-wrap: balance;
}

.quiz-body {
  display: flex;
  gap: 32px;
}

.quiz-options {
  display: grid;
  min-width: 0;
  flex: 1;
  align-content: start;
  gap: 12px;
}

.quiz-option {
  position: relative;
  display: grid;
  overflow: hidden;
  isolation: isolate;
  grid-template-columns: 44px 1fr auto;
  column-gap: 18px;
  align-items: center;
  padding: 13px 22px;
  border: 2px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--panel);
  color: var(--ink);
  font-size: 27px;
  line-height: 1.3;
  text-align: left;
}

/* The vote bar, which appears when the presenter shows the results. */
.quiz-option::after {
  position: absolute;
  z-index: -1;
  inset: 0 auto 0 0;
  width: calc(100% * var(--share));
  border-bottom: 8px solid var(--bar, var(--tone-good));
  background: color-mix(in srgb, var(--bar, var(--tone-good)) 24%, var(--panel));
  content: '';
}

@media (prefers-reduced-motion: no-preference) {
  .quiz-option::after {
    transition: width 0.5s;
  }
}

.quiz-option[aria-pressed='true'] {
  border-color: var(--ink);
}

.quiz-option:not([aria-disabled='true']) {
  cursor: pointer;
}

.quiz-option:not([aria-disabled='true']):hover {
  border-color: var(--ink);
}

.quiz-option.is-right {
  border: 3px solid var(--ink);
  padding: 12px 21px;
  font-weight: 600;
}

.quiz-option.is-other {
  --bar: var(--idle);
  border-style: dashed;
}

.quiz-number {
  width: 44px;
  height: 44px;
  border: 2px solid currentColor;
  border-radius: 50%;
  font-weight: 600;
  line-height: 40px;
  text-align: center;
}

.is-right .quiz-number {
  background: var(--ink);
  color: var(--paper);
}

.quiz-number svg {
  width: 28px;
  margin: 6px auto;
  fill: none;
  stroke: currentColor;
  stroke-width: 4;
}

.quiz-count {
  min-width: 4.4em;
  font-variant-numeric: tabular-nums;
  text-align: right;
}

.quiz-count b {
  margin-right: 4px;
  font-size: 28px;
}

.quiz-marks {
  display: flex;
  align-items: baseline;
  gap: 18px;
  font-size: 24px;
  font-weight: 600;
}

.slidev-layout .quiz-because {
  margin: 16px 0 0;
  font-size: 25px;
  line-height: 1.4;
}

.quiz-foot {
  display: flex;
  align-items: center;
  gap: 40px;
  margin-top: auto;
  color: var(--soft);
  font-size: 24px;
}

.quiz-foot > .theme-button {
  margin-left: auto;
}
</style>
