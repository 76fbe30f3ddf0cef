<!-- Hides a prediction's answer until the reader asks for it or finishes its demo. It works without JavaScript. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { Prediction } from '../../../../ui/votes/prediction.ts'
import { isPrinting } from '../../printing.ts'
import { isRevealed, progress, reveal } from '../../progress/progress.ts'
import { strings } from '../../strings.ts'

const { prediction } = defineProps<{ prediction: Prediction }>()
const verdict = computed(() => {
  const chosen = progress.now.answers[prediction.id]
  if (chosen === prediction.answer) return strings.prediction.correct
  const option = prediction.options[chosen ?? -1]
  return option === undefined ? '' : strings.prediction.wrong(option)
})

function onToggle({ target }: Event): void {
  if ((target as HTMLDetailsElement).open && !isPrinting.value) reveal(prediction.id)
}
</script>

<template>
  <details class="predict-result" :open="isRevealed(prediction.id)" @toggle="onToggle">
    <summary>
      <span class="screen-only">{{ strings.prediction.reveal }}</span> <small class="soft">{{
        prediction.question
      }}</small>
    </summary>
    <p><b>{{ strings.prediction.actual(prediction.options[prediction.answer]!) }}</b> <span>{{ verdict }}</span></p>
    <slot />
  </details>
</template>

<style scoped>
.predict-result {
  padding: 14px 18px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--panel);
}
summary {
  padding: 0;
}
small {
  display: block;
  font-weight: 400;
}
p {
  margin: 6px 0 0;
}
</style>
