<!-- One question. Submitting an answer reveals what the code did. -->
<script setup lang="ts">
import { explainAnswer, isAnswer, isRight } from '@peerlab/engine/judging'
import { computed, ref } from 'vue'
import type { QuizQuestion } from '../../../course/labs/quiz.ts'
import { describeCommands } from '../../../ui/labs/code/commands.ts'
import { strings } from '../strings.ts'
import NodeTrace from './NodeTrace.vue'

const { question } = defineProps<{ question: QuizQuestion }>()

const input = ref('')
const isSubmitted = ref(false)
const isRevealed = computed(() => isSubmitted.value && isAnswer(question, input.value))
const verdict = computed(() => {
  if (isRight(question, input.value)) return strings.questions.right
  return question.options ? strings.questions.wrongOption : strings.questions.wrong(question.answer)
})
</script>

<template>
  <form class="question-form" @submit.prevent="isSubmitted = true" @input="isSubmitted = false">
    <NodeTrace v-if="question.run" :run="question.run" :shows-actions="isRevealed" />
    <fieldset>
      <legend>{{ describeCommands(question.text) }}</legend>
      <label
        v-for="option of question.options"
        :key="option"
        :class="{ 'is-answer': isRevealed && option === question.answer }"
      >
        <input v-model="input" type="radio" :name="question.id" :value="option" required />
        <span>{{ option }}</span>
        <b v-if="isRevealed && option === question.answer">{{ strings.questions.answerMark }}</b>
      </label>
      <input
        v-if="!question.options"
        v-model="input"
        class="number-field"
        inputmode="decimal"
        :aria-label="describeCommands(question.text)"
      />
      <button type="submit" class="button">{{ strings.questions.answer }}</button>
      <p v-if="isRevealed" role="status">
        <b>{{ `${verdict} ` }}</b>
        <span>{{ explainAnswer(question) }}</span>
      </p>
      <p v-else-if="isSubmitted" role="alert">{{ strings.questions.notANumber }}</p>
    </fieldset>
  </form>
</template>

<style scoped>
.question-form {
  display: grid;
  padding: 18px 0;
  gap: 12px 40px;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 380px), 1fr));
}
.question-form + .question-form {
  border-top: 1px solid var(--hairline);
}
fieldset {
  min-width: 0;
  padding: 0;
  border: 0;
  margin: 0;
}
legend {
  padding: 0 0 8px;
  font-weight: 600;
}
label {
  display: flex;
  align-items: center;
  padding: 4px 10px;
  border: 1px solid var(--hairline);
  border-radius: 8px;
  margin-bottom: 6px;
  font-size: 15px;
  gap: 10px;
  line-height: 1.3;
}
label span {
  flex: 1;
  overflow-wrap: anywhere;
  white-space: pre-line;
}
.is-answer {
  border-color: currentColor;
  color: var(--tone-good);
}
p {
  margin: 8px 0 0;
}
</style>
