<!-- Quizzes the student on their own code, with each question's run beside it. -->
<script setup lang="ts">
import { readLink } from '@peerlab/engine'
import { computed, shallowRef, watchEffect } from 'vue'
import type { LabCode } from '../../../ui/labs/code/messages.ts'
import { useWorkerAnswer } from '../checks/use-worker-answer.ts'
import { runWith } from '../run-place.ts'
import RunPanel from '../RunPanel.vue'
import { strings } from '../strings.ts'
import QuestionForm from './QuestionForm.vue'

const { code, isOpen } = defineProps<{
  /** Undefined if the file doesn't compile. */
  code: LabCode | undefined
  isOpen: boolean
}>()

/** The student's answers survive closing the list, unless the code has changed by the time it reopens. */
const askedCode = shallowRef<LabCode>()
watchEffect(() => {
  if (!isOpen) return
  askedCode.value = code
  if (code !== undefined) runWith(code)
})
const { answer, problem, isRunning } = useWorkerAnswer('questions', () => askedCode.value && { code: askedCode.value })
const questions = computed(() => answer.value?.questions)

const status = computed(() => {
  if (askedCode.value === undefined) return strings.run.broken
  if (isRunning.value) return strings.run.running
  if (questions.value === undefined) return problem.value ?? strings.questions.noneInLab
  return questions.value.length === 0 ? strings.questions.none : undefined
})
const sharedRun = computed(() => {
  const replay = questions.value?.[0]?.replay
  return replay ? readLink(replay) : undefined
})
</script>

<template>
  <div v-show="isOpen" class="question-list" :class="{ 'has-shared-run': sharedRun }">
    <p v-if="status" role="status">{{ status }}</p>
    <template v-else>
      <RunPanel v-if="sharedRun && isOpen" :run="sharedRun" :number="1" is-debugging :is-outdated="false" />
      <div class="forms"><QuestionForm v-for="question of questions" :key="question.id" :question="question" /></div>
    </template>
  </div>
</template>

<style scoped>
p,
.forms {
  padding-inline: 20px;
}
@media (min-width: 901px) {
  .has-shared-run {
    display: grid;
    height: 100%;
    grid-template: minmax(0, 1fr) / minmax(0, 2fr) minmax(0, 1fr);
  }
  .has-shared-run .forms {
    overflow: auto;
  }
}
</style>
