<!--
  Shows the votes from an earlier prediction, and marks the actual outcome with a check mark and a label. If there were
  no votes, it collapses to one line and leaves the space to the figure beside it.
-->
<script setup lang="ts">
import { computed, watch } from 'vue'
import { idInRound, type SlideChanges } from '../../course/decks/workshops.ts'
import { arrangeOptions } from '../../stage/protocol/question-kinds.ts'
import { strings } from './strings.ts'
import { predictions, questionOf } from './pending-prediction.ts'
import type { Prediction } from './prediction.ts'
import { shownOptions } from './shown-answers.ts'
import VoteBar from './VoteBar.vue'
import VoteHistogram from './VoteHistogram.vue'
import { votes } from '../room/votes.ts'
import { useSlide } from '../page/host.ts'

/** The prediction from an earlier slide. */
const props = defineProps<{ prediction: Prediction }>()

const { isPresented, slideNumber, frontmatter } = useSlide()
const { omittedPredictions = [] } = frontmatter as SlideChanges
const asked = computed(() => questionOf(props.prediction, frontmatter))
watch(
  isPresented,
  () => {
    if (isPresented.value) predictions.resolve(asked.value, slideNumber.value)
  },
  { immediate: true },
)

const estimates = computed(() => (asked.value.kind === 'number' ? votes.answers(asked.value.id) : []))
const options = computed(() => {
  const { options: texts, order, answer } = props.prediction
  const id = idInRound(props.prediction.id, frontmatter)
  return arrangeOptions(shownOptions(texts, votes.total(id, texts.length), answer), order).map(({ option }) => option)
})
const hasVotes = computed(() => estimates.value.length > 0 || options.value.some(({ hands }) => hands > 0))
const heading = computed(() => (hasVotes.value ? strings.predict.resultsHeading : strings.predict.answerHeading))
const visibleOptions = computed(() => options.value.filter(({ isRight }) => isRight || hasVotes.value))
</script>

<template>
  <section
    v-if="!omittedPredictions.includes(prediction.id)"
    class="predict-result"
    :class="{ 'is-line': !hasVotes }"
    :aria-label="heading"
  >
    <span v-if="!hasVotes" class="result-question">{{ prediction.recap ?? prediction.question }}</span>
    <h2>{{ heading }}</h2>
    <div v-if="asked.kind === 'number' && estimates.length > 0">
      <VoteHistogram :answers="estimates" :result="asked.result" :unit="asked.unit" :width="400" :height="400" />
    </div>
    <div v-for="option of visibleOptions" v-else :key="option.text" class="result-row">
      <span class="result-option">
        <span>{{ option.text }}</span>
        <span v-if="option.isRight && hasVotes" class="result-mark">
          <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 13l5 5L20 6" /></svg>{{ strings.predict.happened }}
        </span>
      </span>
      <VoteBar v-if="hasVotes" :option="option" :is-muted="!option.isRight" />
    </div>
  </section>
</template>

<style scoped>
.predict-result {
  min-width: 0;
}

.predict-result h2 {
  margin: 0 0 6px;
}

.is-line {
  display: flex;
  gap: 12px;
  align-items: baseline;
}

.is-line :is(h2, .result-row) {
  margin: 0;
}

.result-question {
  flex: 1 1 0;
  min-width: 40%;
  line-height: 1.3;
}

.result-row {
  --bar-height: 26px;
  --bar-font-size: 24px;
  display: grid;
  gap: 2px;
  margin-top: 14px;
  font-size: 24px;
  line-height: 1.3;
}

.result-mark {
  display: inline-flex;
  align-items: center;
  gap: 4px;
  margin-left: 8px;
  font-size: 24px;
  font-weight: 700;
  white-space: nowrap;
}

.result-mark svg {
  width: 22px;
  fill: none;
  stroke: currentColor;
  stroke-width: 4;
}
</style>
