<!-- Asks the audience for a prediction before a demo. The slot is a picture of the setup, shown beside the options. -->
<script setup lang="ts">
import { computed, watch } from 'vue'
import type { SlideChanges } from '../../course/decks/workshops.ts'
import { strings as presenter } from '../room/strings.ts'
import { useSlideSteps } from '../room/clicker.ts'
import { room } from '../room/room-state.ts'
import { workshop } from '../room/workshop.ts'
import { strings } from './strings.ts'
import { predictions, questionOf } from './pending-prediction.ts'
import type { Prediction } from './prediction.ts'
import VotePanel from './VotePanel.vue'
import { votes } from '../room/votes.ts'
import { useSlide } from '../page/host.ts'
import { usePrintedPress } from '../page/printed-pages.ts'
import { optionsOf } from '../../stage/protocol/question-kinds.ts'

const props = defineProps<{
  /** Use this form if a `PredictResult` shows the votes again. Otherwise, you can pass the three props below instead. */
  prediction?: Prediction
  question?: string
  options?: readonly string[]
  /** The zero-based index of the option that the demo confirms. */
  answer?: number
  /** Makes Next reveal the answer here. Set it if no later slide answers the prediction. */
  reveal?: boolean
}>()

const { isPresented, title: slideTitle, slideNumber, frontmatter, renderContext } = useSlide()
const { revealsAnswer = false } = frontmatter as SlideChanges
const predicted = computed((): Prediction => {
  const { prediction, question, options: texts, answer } = props
  if (prediction !== undefined) return prediction
  if (question === undefined || texts === undefined || answer === undefined)
    throw new RangeError('<Predict> needs question, :options, and :answer, or a single :prediction.')
  return { id: question, question, options: texts, answer }
})
const asked = computed(() => questionOf(predicted.value, frontmatter))
/** In a plan, Next always leads to the answer, so a projector needs no button even without a presenter view. */
const hasRevealButton = computed(() => workshop === undefined || renderContext.value === 'presenter')
const hands = computed(() => votes.of(asked.value.id, optionsOf(asked.value).length))

watch(
  [isPresented, asked, room.leads],
  () => {
    if (isPresented.value) predictions.open({ ...asked.value, title: slideTitle ?? '' }, slideNumber.value)
  },
  { immediate: true },
)

const hasReveal = props.reveal || revealsAnswer
const printsAnswer = hasReveal && usePrintedPress(false, true)
const revealsHere = computed(() => hasReveal && isPresented.value)
useSlideSteps({
  progress: ({ pressed, total }) =>
    revealsHere.value ? { pressed: pressed + Number(hands.value.isRevealed), total: total + 1 } : undefined,
  previous() {
    if (!revealsHere.value || !hands.value.isRevealed) return undefined
    return { label: strings.predict.hide, run: () => setRevealed(false) }
  },
  next() {
    if (!revealsHere.value || hands.value.isRevealed) return undefined
    return { label: presenter.steps.revealAnswer, run: () => setRevealed(true) }
  },
})

function setRevealed(isRevealed: boolean): void {
  votes.setRevealed(asked.value.id, optionsOf(asked.value).length, isRevealed)
}

function onReveal(event: MouseEvent): void {
  setRevealed(!hands.value.isRevealed)
  // A button keeps focus after a mouse click, which would stop the arrow keys from changing slides.
  if (event.detail > 0) (event.currentTarget as HTMLElement).blur()
}
</script>

<template>
  <VotePanel :asked="asked" :prints-answer="printsAnswer">
    <template v-if="$slots['default']" #setup><slot /></template>
    <button v-if="hasRevealButton" class="theme-button" type="button" @click="onReveal">
      {{ hands.isRevealed ? strings.predict.hide : strings.predict.reveal }}
    </button>
  </VotePanel>
</template>
