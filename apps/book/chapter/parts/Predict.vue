<!-- Asks the reader for a prediction. It doesn't say whether they're right until they've seen the answer. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { Prediction } from '../../../../ui/votes/prediction.ts'
import ChoiceList from '../../ChoiceList.vue'
import { answer, isRevealed, progress } from '../../progress/progress.ts'
import { strings } from '../../strings.ts'

const { prediction } = defineProps<{ prediction: Prediction }>()
const chosen = computed(() => progress.now.answers[prediction.id])
const isPending = computed(() => !isRevealed(prediction.id))
</script>

<template>
  <ChoiceList
    :about="strings.prediction.ask"
    :question="prediction.question"
    :options="prediction.options"
    :order="prediction.order"
    :right="prediction.answer"
    :chosen="chosen"
    :mark="strings.happened"
    :is-pending="isPending"
    @choose="answer(prediction.id, $event)"
  >
    <p v-if="isPending && chosen !== undefined" class="soft screen-only">{{ strings.prediction.saved }}</p>
  </ChoiceList>
</template>
