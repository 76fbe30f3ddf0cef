<!--
  Puts a question to a vote. All bars have the same color until the reveal, so that they don't hint at the answer.
  The default slot holds presenter buttons, and `setup` holds a picture.
-->
<script setup lang="ts">
import { computed } from 'vue'
import { directionOf } from '../../shared/text-direction.ts'
import { addressEntry } from '../../stage/protocol/messages.ts'
import { room } from '../room/room-state.ts'
import { isSelfPaced } from './own-guesses.ts'
import { strings } from './strings.ts'
import { useBallot } from './use-ballot.ts'
import { usePresenterControls } from './use-presenter-controls.ts'
import { usePublishedQuestion } from './use-published-question.ts'
import { shownOptions } from './shown-answers.ts'
import VoteBar from './VoteBar.vue'
import VoteControls from './VoteControls.vue'
import VoteField from './VoteField.vue'
import VoteHistogram from './VoteHistogram.vue'
import VoteInvitation from './VoteInvitation.vue'
import VoteTurnout from './VoteTurnout.vue'
import { votes } from '../room/votes.ts'
import { useSlide } from '../page/host.ts'
import {
  arrangeOptions,
  correctAnswerOf,
  optionsOf,
  orderOf,
  withCorrectAnswer,
  type QuestionContent,
} from '../../stage/protocol/question-kinds.ts'

const { asked, printsAnswer } = defineProps<{
  asked: QuestionContent
  /** Marks the answer in a PDF. Set it if no later page gives the answer. */
  printsAnswer?: boolean
}>()

const { renderContext, title } = useSlide()
const hasControls = usePresenterControls()
const isShared = computed(() => room.get(addressEntry) !== undefined)
const options = computed(() => optionsOf(asked))
const direction = computed(() => directionOf([asked.text || title, ...options.value].join(' ')))
const hands = computed(() => votes.of(asked.id, options.value.length))
const published = computed(() => (hands.value.isRevealed ? asked : withCorrectAnswer(asked, undefined)))
const showsAnswer = computed(() => hands.value.isRevealed || (printsAnswer && renderContext.value === 'print'))
const choices = computed(() =>
  shownOptions(
    options.value,
    votes.total(asked.id, options.value.length),
    showsAnswer.value ? correctAnswerOf(asked) : undefined,
  ),
)
const estimates = computed(() => votes.answers(asked.id))

const { canVote, own: ownVote, vote, problem } = useBallot(() => asked.id)
usePublishedQuestion(published)
</script>

<template>
  <fieldset class="predict" :class="{ 'is-self-paced': isSelfPaced }">
    <legend v-if="asked.text" class="predict-question" :dir="directionOf(asked.text)">{{ asked.text }}</legend>
    <div class="predict-body">
      <div v-if="$slots['setup']" class="predict-setup"><slot name="setup" /></div>
      <div v-if="asked.kind === 'number'" class="predict-options">
        <VoteHistogram
          v-if="estimates.length > 0 || showsAnswer"
          :answers="estimates"
          :result="showsAnswer ? asked.result : undefined"
          :unit="asked.unit"
          :width="906"
          :height="400"
        />
        <VoteTurnout v-else :question="asked.id" :hint="strings.votes.typeNumber(asked.unit)" />
      </div>
      <div v-else class="predict-options" :class="{ 'is-long': choices.length > 4 }" :dir="direction">
        <div
          v-for="{ option, index, letter } of arrangeOptions(choices, orderOf(asked))"
          :key="option.text"
          class="predict-option"
        >
          <button
            v-if="canVote"
            type="button"
            class="predict-letter"
            :disabled="hands.isRevealed"
            :aria-pressed="ownVote === index"
            :aria-label="option.text"
            @click="vote(index)"
          >
            {{ letter }}
          </button>
          <span v-else class="predict-letter" aria-hidden="true">{{ letter }}</span>
          <span class="predict-text">
            <span :dir="directionOf(option.text)">{{ option.text }}</span>
            <span v-if="option.isRight" class="predict-mark">
              <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 13l5 5L20 6" /></svg
              >{{ strings.predict.happened }}
            </span>
          </span>
          <VoteBar
            v-if="!isSelfPaced"
            class="predict-track"
            :option="option"
            :is-muted="hands.isRevealed && !option.isRight"
          />
        </div>
      </div>
      <VoteInvitation v-if="renderContext !== 'print'" :question="asked.id" :is-revealed="hands.isRevealed" />
    </div>
    <div v-if="renderContext !== 'print' && !isSelfPaced" class="predict-foot">
      <VoteField v-if="asked.kind === 'number' && !hands.isRevealed" :question="asked.id" :label="asked.text" />
      <span v-if="problem" role="alert">{{ problem }}</span>
      <span v-else-if="canVote && asked.kind === 'choice' && !hands.isRevealed">{{ strings.predict.choose }}</span>
      <VoteControls v-if="!hands.isRevealed" :question="asked.id" :is-read-only="!hasControls">
        <span v-if="!canVote && asked.kind === 'choice'">{{
          isShared ? strings.predict.legend : strings.predict.raiseHand
        }}</span>
      </VoteControls>
      <slot v-if="hasControls" />
    </div>
  </fieldset>
</template>

<style scoped>
.predict {
  display: flex;
  flex-direction: column;
  position: relative;
  gap: 14px;
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}

.predict-question {
  width: 100%;
  margin-bottom: 12px;
  padding: 0;
  font-size: 30px;
  line-height: 1.35;
  text-wrap: balance;
}

.predict-body {
  display: flex;
  min-height: 0;
  flex: 1;
  gap: 32px;
}

.predict-setup {
  display: flex;
  min-height: 0;
  flex: 0 0 500px;
  padding-top: 16px;
}

/* The QR code needs the room. */
.predict-body:has(.vote-invitation) .predict-setup {
  flex-basis: 372px;
}

.predict-setup > :deep(svg) {
  width: 100%;
  height: 100%;
}

.predict-options {
  display: flex;
  min-width: 0;
  flex: 1;
  flex-direction: column;
  gap: 8px;
  justify-content: space-evenly;
}

.is-long {
  --bar-height: 24px;
}

.predict-option {
  display: grid;
  grid-template-columns: 52px minmax(0, 1fr);
  gap: 3px 20px;
  align-items: center;
}

.predict-letter {
  grid-row: 1 / span 2;
  width: 52px;
  height: 52px;
  border: 3px solid var(--ink);
  border-radius: 50%;
  font-family: var(--font-heading);
  font-size: 26px;
  font-weight: 700;
  line-height: 46px;
  text-align: center;
}

button.predict-letter {
  padding: 0;
  background: none;
  color: inherit;
  cursor: pointer;
}

button.predict-letter[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}

.predict-text {
  display: flex;
  gap: 20px;
  font-size: 30px;
  line-height: 1.2;
}

.predict-track {
  grid-area: 2 / 2;
}

.predict-mark {
  display: flex;
  align-items: center;
  gap: 8px;
  font-size: 24px;
  font-weight: 600;
  white-space: nowrap;
}

.predict-mark svg {
  width: 26px;
  fill: none;
  stroke: currentColor;
  stroke-width: 4;
}

/* A self-paced visitor has no votes to see, so each option is one large button. */
.is-self-paced .predict-option {
  position: relative;
  max-height: 104px;
  flex: 1;
  padding: 0 20px;
  border: 2px solid var(--idle);
  border-radius: var(--radius);
  background: var(--panel);
}

.is-self-paced .predict-option:has([aria-pressed='true']) {
  border-color: var(--tone-special);
  box-shadow: 0 0 0 3px var(--tone-special);
}

.is-self-paced .predict-letter {
  grid-row: auto;
}

.is-self-paced .predict-letter::after {
  position: absolute;
  inset: 0;
  content: '';
}

/* Here, the captions have the options instead. */
@media (orientation: portrait) {
  .is-self-paced .predict-options {
    display: none;
  }

  .is-self-paced .predict-setup {
    flex-grow: 1;
  }
}

.predict-foot {
  display: flex;
  justify-content: space-between;
  align-items: center;
  gap: 20px;
  min-height: 44px;
  color: var(--soft);
  font-size: 24px;
}
</style>
