<!-- Takes the raised hands for any question that has options. It's outside the slide, which a phone would shrink. -->
<script setup lang="ts">
import { computed } from 'vue'
import { arrangeOptions, optionsOf, orderOf, type Question } from '../../../stage/protocol/question-kinds.ts'
import { strings } from '../../../ui/votes/strings.ts'
import { maxHandCount, votes } from '../../../ui/room/votes.ts'

const { question } = defineProps<{ question: Question }>()

const options = computed(() => arrangeOptions(optionsOf(question), orderOf(question)))
const counts = computed(() => votes.of(question.id, options.value.length).counts)

function setHands(option: number, event: Event): void {
  votes.setHands(question.id, options.value.length, option, (event.target as HTMLInputElement).valueAsNumber)
}
</script>

<template>
  <div v-if="options.length > 0" class="raised-hands" role="group" :aria-label="strings.predict.hands">
    <span aria-hidden="true">{{ strings.predict.hands }}</span>
    <label v-for="{ option, index, letter } of options" :key="index">
      <span><b>{{ letter }}</b> <bdi v-if="option !== letter">{{ option }}</bdi></span>
      <input
        type="number"
        inputmode="numeric"
        min="0"
        :max="maxHandCount"
        placeholder="0"
        :value="counts[index] || ''"
        :aria-label="strings.predict.votesFor(option)"
        @input="setHands(index, $event)"
        @keydown.enter="($event.target as HTMLElement).blur()"
      />
    </label>
  </div>
</template>

<style scoped>
.raised-hands {
  display: flex;
  grid-area: hands;
  align-items: end;
  gap: 6px;
  padding-bottom: 6px;
  font-size: 15px;
}
.raised-hands > span {
  width: min-content;
  color: var(--soft);
}
label {
  display: grid;
  min-width: 0;
  max-width: 150px;
  flex: 1;
}
label > span {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
input {
  width: 100%;
  height: 44px;
  padding: 0 4px;
  border: 1px solid var(--soft);
  border-radius: 10px;
  background: var(--panel);
  color: var(--ink);
  font: 18px var(--font-mono);
  text-align: center;
  appearance: textfield;
}
input::-webkit-inner-spin-button {
  appearance: none;
}
</style>
