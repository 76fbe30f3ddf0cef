<!--
  Lists the audience's questions in the presenter view, with the most upvoted first. Pressing A toggles the top question
  on the projector, and X removes it. The presenter can also click to show or remove any other question, or to remove a
  name.
-->
<script setup lang="ts">
import { useNav } from '@slidev/client'
import { computed, reactive } from 'vue'
import {
  answersEntry,
  audienceQuestionsEntry,
  markQuestionEntry,
  removedEntry,
  seatsEntry,
  shownQuestionEntry,
  volunteersEntry,
  type AudienceQuestion,
  type Seat,
} from '../../../stage/protocol/messages.ts'
import { directionOf } from '../../../shared/text-direction.ts'
import { room } from '../../../ui/room/room-state.ts'
import { useKeys } from '../../../ui/page/use-keys.ts'
import { strings } from '../strings.ts'
import RoomNote from '../components/RoomNote.vue'

const { isPresenter } = useNav()
const questions = computed(() => room.get(audienceQuestionsEntry) ?? [])
const projected = computed(() => questions.value.find(({ id }) => id === room.get(shownQuestionEntry)))
const next = computed(() => projected.value ?? questions.value.find(({ isAnswered }) => !isAnswered))
const names = computed(() => {
  const people = [seatsEntry, volunteersEntry].flatMap((entry) => room.get<readonly Pick<Seat, 'name'>[]>(entry) ?? [])
  return [...new Set(people.map(({ name }) => name))].filter((name) => name !== '')
})
const removed = computed(() => room.get(removedEntry) ?? [])
const title = computed(() =>
  strings.questions.title(questions.value.filter(({ isAnswered }) => !isAnswered).length, next.value?.text),
)

const answers = computed(() => room.get(answersEntry) ?? {})
/**
 * Answers that are still being typed. We store them here because every upvote rerenders the list, which would reset the
 * input field.
 */
const drafts = reactive(new Map<number, string>())

/** Written answers appear in the participants' downloads and in the session report. */
function saveAnswer(id: number, event: Event): void {
  room.save(answersEntry, { ...answers.value, [id]: (event.target as HTMLInputElement).value })
  drafts.delete(id)
}

/** Shows or hides a question on the projector. */
function toggle(question: AudienceQuestion | undefined): void {
  if (question !== undefined) room.say(shownQuestionEntry, question === projected.value ? null : question.id)
}

function remove(text: string | undefined): void {
  if (text !== undefined) room.save(removedEntry, [...removed.value, text])
}

function restore(text: string): void {
  room.save(
    removedEntry,
    removed.value.filter((each) => each !== text),
  )
}

function toggleAnswered({ id, isAnswered }: AudienceQuestion): void {
  room.save(markQuestionEntry, { id, isAnswered: !isAnswered })
}

/** A question on the projector has been discussed, so X keeps it as answered instead of deleting it from the report. */
const dismiss = (): void => (projected.value === undefined ? remove(next.value?.text) : toggle(projected.value))

useKeys({ a: () => toggle(next.value), x: dismiss })
</script>

<template>
  <div role="status">
    <aside v-if="projected" class="question" :dir="directionOf(projected.text)" :aria-label="strings.questions.shown">
      {{ projected.text }}
    </aside>
  </div>
  <RoomNote v-if="isPresenter && questions.length + names.length + removed.length > 0" :title="title">
    <b>{{ strings.questions.keys }}</b>
    <p v-for="question of questions" :key="question.id" :class="{ answered: question.isAnswered }">
      <span>{{ question.wanted }}</span>
      <button
        type="button"
        :dir="directionOf(question.text)"
        :aria-pressed="question === projected"
        @click="toggle(question)"
      >
        {{ question.text }}
      </button>
      <button
        type="button"
        :aria-label="strings.questions.answered(question.text)"
        :aria-pressed="question.isAnswered"
        @click="toggleAnswered(question)"
      >
        ✓
      </button>
      <button type="button" :aria-label="strings.questions.remove(question.text)" @click="remove(question.text)">
        ×
      </button>
      <input
        dir="auto"
        :value="drafts.get(question.id) ?? answers[question.id]"
        :placeholder="strings.questions.answer"
        :aria-label="strings.questions.answer"
        @input="drafts.set(question.id, ($event.target as HTMLInputElement).value)"
        @change="saveAnswer(question.id, $event)"
        @keydown.enter="$event.isComposing || ($event.target as HTMLElement).blur()"
      />
    </p>
    <details v-if="names.length > 0">
      <summary>{{ strings.questions.names(names.length) }}</summary>
      <button v-for="name of names" :key="name" type="button" @click="remove(name)">{{ name }} ×</button>
    </details>
    <details v-if="removed.length > 0">
      <summary>{{ strings.questions.removed(removed.length) }}</summary>
      <button v-for="text of removed" :key="text" type="button" @click="restore(text)">{{ text }} ↩</button>
    </details>
  </RoomNote>
</template>

<style scoped>
/* Covers the title rather than the content, so that the topic under discussion stays visible. */
.question {
  position: absolute;
  z-index: 9;
  inset: 20px 40px auto;
  padding: 22px 32px;
  border: 3px solid var(--ink);
  border-radius: var(--radius);
  background: var(--panel);
  color: var(--ink);
  font-size: 34px;
  line-height: 1.3;
  overflow-wrap: anywhere;
  text-wrap: balance;
}
p {
  display: grid;
  grid-template-columns: 2em 1fr auto auto;
  align-items: baseline;
  margin: 0;
}
.answered {
  opacity: 0.55;
}
button {
  padding: 3px 8px;
  border: 0;
  border-radius: 6px;
  background: none;
  color: inherit;
  cursor: pointer;
  font: inherit;
  overflow-wrap: anywhere;
  text-align: left;
}
p input {
  grid-column: 2;
  padding: 2px 8px;
  border: 1px solid var(--hairline);
  border-radius: 6px;
  background: none;
  color: inherit;
  font: inherit;
}
button:hover {
  background: var(--hairline);
}
button[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}
</style>
