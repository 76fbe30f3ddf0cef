<!-- A multiple-choice question. Once it's answered, it marks the correct option and shows the explanation slot. -->
<script setup lang="ts">
import { useMounted } from '@vueuse/core'
import { computed } from 'vue'
import { vOneTabStop } from '../../ui/page/one-tab-stop.ts'
import { arrangeOptions, type OptionOrder } from '../../stage/protocol/question-kinds.ts'
import { isPrinting } from './printing.ts'
import { strings } from './strings.ts'

const props = defineProps<{
  /** A caption above the question. */
  about?: string | undefined
  question: string
  options: readonly string[]
  order?: OptionOrder | undefined
  /** The zero-based index of the correct option. */
  right: number
  chosen: number | undefined
  /** The label for the correct option. */
  mark: string
  /** If true, choosing an option doesn't reveal the correct one, and the reader can still change their mind. */
  isPending?: boolean
}>()
const emit = defineEmits<{ choose: [option: number] }>()

const isMounted = useMounted()
const isAnswered = computed(() => !props.isPending && (props.chosen !== undefined || isPrinting.value))

function choose(option: number): void {
  if (!isAnswered.value) emit('choose', option)
}
</script>

<template>
  <fieldset v-one-tab-stop class="choices">
    <legend><small v-if="about">{{ about }}</small> <span>{{ question }}</span></legend>
    <button
      v-for="{ option, index, letter } of arrangeOptions(options, order)"
      :key="option"
      type="button"
      class="choice"
      :class="{ 'is-right': isAnswered && index === right, 'is-other': isAnswered && index !== right }"
      :aria-disabled="isAnswered"
      :aria-pressed="chosen === index"
      @click="choose(index)"
    >
      <span class="letter" aria-hidden="true">
        <svg v-if="isAnswered && index === right" viewBox="0 0 24 24"><path d="M4 13l5 5L20 6" /></svg>
        <span v-else>{{ letter }}</span>
      </span>
      <span>{{ option }}</span>
      <span class="marks">
        <span v-if="isAnswered && index === right">{{ mark }}</span>
        <span v-if="chosen === index">{{ strings.yours }}</span>
      </span>
    </button>
    <div class="because" aria-live="polite">
      <span v-if="isAnswered && chosen !== undefined" class="unseen">{{
        strings.verdict(chosen === right, options[right]!)
      }}</span>
      <slot v-if="isAnswered || isPending" />
    </div>
    <details v-if="!isMounted && !isPending" class="without-script screen-only">
      <summary>{{ strings.prediction.reveal }}</summary>
      <b>{{ options[right] }}</b>
      <slot />
    </details>
  </fieldset>
</template>

<style scoped>
.choices {
  display: grid;
  min-width: 0;
  padding: 0;
  border: 0;
  margin: 0 0 28px;
  gap: 10px;
}
legend {
  padding: 0;
  margin-bottom: 12px;
  font-weight: 600;
}
legend small {
  display: block;
  color: var(--soft);
  font-size: 16px;
}
.choice {
  display: grid;
  min-height: 52px;
  align-items: center;
  padding: 8px 14px;
  border: 2px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--panel);
  color: var(--ink);
  column-gap: 12px;
  font: inherit;
  grid-template-columns: 32px 1fr auto;
  text-align: left;
}
.choice:not([aria-disabled='true']) {
  cursor: pointer;
}
.choice:is(:hover, [aria-pressed='true']):not(.is-other) {
  border-color: var(--ink);
}
.is-right {
  border-color: var(--ink);
  font-weight: 600;
}
.is-other {
  border-style: dashed;
  color: var(--soft);
}
.letter {
  width: 32px;
  height: 32px;
  border: 2px solid currentColor;
  border-radius: 50%;
  font-weight: 600;
  line-height: 28px;
  text-align: center;
}
.is-right .letter {
  background: var(--ink);
  color: var(--paper);
}
.letter svg {
  width: 20px;
  margin: 4px auto;
  display: block;
  fill: none;
  stroke: currentColor;
  stroke-width: 4;
}
.marks {
  display: grid;
  font-size: 16px;
  font-weight: 600;
  text-align: right;
}
.because :deep(p) {
  margin: 4px 0 0;
}
@media (max-width: 600px) {
  .choice {
    grid-template-columns: 32px 1fr;
  }
  .marks {
    grid-column: 2;
    text-align: left;
  }
}
</style>
