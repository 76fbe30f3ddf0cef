<!-- One question of an incident's diagnosis. -->
<script setup lang="ts">
import type { DiagnosisQuestion } from '@peerlab/engine'
import { computed, ref, watch } from 'vue'
import { parseAnswer } from './parse-answer.ts'
import { strings } from './strings.ts'

const { question, nodes, value } = defineProps<{
  question: DiagnosisQuestion
  nodes: readonly string[]
  value: string | number | undefined
}>()
const emit = defineEmits<{ answer: [value: string | number] }>()

const hypotheses = computed(() => (question.kind === 'choice' ? question.options : undefined))
const options = computed(() => (hypotheses.value ? Object.keys(hypotheses.value) : nodes))
const meaning = computed(() => hypotheses.value?.[value ?? '']?.label)

const text = ref('')
const unit = computed(() => (question.kind === 'number' ? question.unit : undefined))
const number = computed(() => parseAnswer(text.value, unit.value))
const isValid = computed(() => number.value !== undefined)
/** Invalid text is saved too (less what needs escaping), so that Check never grades an earlier answer. */
const answer = computed(() => number.value ?? text.value.replaceAll(/["\\]/g, ''))
watch(
  () => value,
  () => {
    if (value !== answer.value) text.value = String(value || '')
  },
  { immediate: true },
)
</script>

<template>
  <label>
    <span>{{ question.text }}</span>
    <input
      v-if="question.kind === 'number'"
      v-model="text"
      class="board-control"
      inputmode="decimal"
      :aria-invalid="!isValid"
      @input="emit('answer', answer)"
    />
    <select
      v-else
      class="board-control"
      :value="value ?? ''"
      @change="emit('answer', ($event.target as HTMLSelectElement).value)"
    >
      <option value="">{{ strings.choose }}</option>
      <option v-for="option of options" :key="option">{{ option }}</option>
    </select>
  </label>
  <span v-if="question.kind === 'number' && !isValid" role="alert">{{
    unit ? strings.invalidTime : strings.invalidNumber
  }}</span>
  <span v-else-if="unit && number" class="board-note">{{ strings.readAs(number, unit) }}</span>
  <span v-else-if="meaning && meaning !== value" class="board-note">{{ `${meaning}.` }}</span>
</template>
