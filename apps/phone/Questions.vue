<!-- Lets a participant ask questions and upvote other people's. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { directionOf, isolate } from '../../shared/text-direction.ts'
import { audienceQuestionsEntry, type AudienceQuestion } from '../../stage/protocol/messages.ts'
import { room } from '../../ui/room/room-state.ts'
import { strings } from './strings.ts'
import TapNote from './TapNote.vue'
import { contactServer, me, useTaps } from '../../ui/room/use-participant.ts'

const text = ref('')
const listed = computed(() => room.get(audienceQuestionsEntry) ?? [])
const isListed = (id: number): boolean => listed.value.some((question) => question.id === id)
const questions = computed(() => [...listed.value, ...(me.value?.unlisted ?? []).filter(({ id }) => !isListed(id))])
const isOwn = (id: number): boolean => me.value?.asks.includes(id) ?? false

// A question leaves the list if the presenter removes it, or if others outvote it. Only the server knows which.
watch(listed, (_, before) => {
  if (before.some(({ id }) => isOwn(id) && !isListed(id))) void contactServer()
})

const ownQuestions = computed(() => questions.value.filter(({ id }) => isOwn(id)))
const { status, send } = useTaps<number>(() => [
  text.value,
  me.value?.wants,
  ownQuestions.value.map(({ isAnswered }) => isAnswered),
])

/** An answered question has no action, so screen readers read its content, including the answer. */
function labelOf({ id, text: question, isAnswered }: AudienceQuestion): string | undefined {
  if (isAnswered) return undefined
  return isOwn(id) ? strings.takeBack(question) : strings.want(question)
}

async function ask(): Promise<void> {
  const question = text.value
  const isAccepted = await send({ ask: question })
  // Keep the input's text if the question was rejected, or if the participant has already started typing the next
  // question.
  if (isAccepted && text.value === question) text.value = ''
}

/** The list reorders as votes arrive, so a tap can hit the wrong question. Returning the text makes that recoverable. */
async function takeBack(question: AudienceQuestion): Promise<void> {
  if (await send({ takeBack: question.id }, question.id)) text.value ||= question.text
}
</script>

<template>
  <details>
    <summary>{{ strings.questions(questions.length) }}</summary>
    <form @submit.prevent="ask">
      <input
        v-model="text"
        dir="auto"
        maxlength="140"
        :placeholder="strings.ask"
        :aria-label="strings.ask"
        enterkeyhint="send"
      />
      <button :disabled="text.trim() === ''">{{ strings.send }}</button>
    </form>
    <TapNote :status="status" />
    <template v-for="question of questions" :key="question.id">
      <button
        type="button"
        class="question"
        :disabled="question.isAnswered"
        :aria-pressed="me?.wants.includes(question.id) ?? false"
        :aria-label="labelOf(question)"
        @click="isOwn(question.id) ? takeBack(question) : send({ want: question.id }, question.id)"
      >
        <b>{{ isOwn(question.id) && !question.isAnswered ? '×' : '▲' }} {{ question.wanted }}</b>
        <span :dir="directionOf(question.text)">{{ question.text }}</span>
        <small v-if="question.isAnswered"
          >{{ strings.answered }}{{ question.answer ? `: ${isolate(question.answer)}` : '' }}</small
        >
      </button>
      <TapNote :status="status" :control="question.id" />
    </template>
  </details>
</template>

<style scoped>
details {
  text-align: left;
}
summary {
  padding: 10px 0;
  cursor: pointer;
  font-weight: 600;
}
form {
  display: grid;
  grid-template-columns: 1fr auto;
  gap: 10px;
  margin-bottom: 10px;
}
input,
button {
  min-width: 0;
  min-height: 48px;
  padding: 4px 14px;
  border: 2px solid var(--idle);
  border-radius: 10px;
  background: var(--panel);
  touch-action: manipulation;
}
form button:disabled {
  opacity: 0.5;
}
.question {
  display: grid;
  width: 100%;
  grid-template-columns: 56px 1fr;
  align-items: center;
  margin-bottom: 8px;
  overflow-wrap: anywhere;
  text-align: start;
}
.question:disabled {
  border-style: dashed;
  background: none;
}
small {
  grid-column: 2;
  color: var(--tone-second);
  font-weight: 600;
}
.question[aria-pressed='true'] {
  border-color: var(--ink);
}
.question[aria-pressed='true'] b {
  color: var(--tone-good);
}
</style>
