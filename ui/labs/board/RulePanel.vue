<!-- Shows the presenter a rule as the projector would, with the button that puts it there. -->
<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { checkerRule, hasRun, helpRule, maxPromptChars, spotlightEntry } from '../../../stage/protocol/lab-board.ts'
import type { BoardCommand, StuckGroup } from '../../../stage/protocol/lab-board.ts'
import { room } from '../../room/room-state.ts'
import FailureSentence from './FailureSentence.vue'
import FittedFigure from './FittedFigure.vue'
import { strings } from './strings.ts'

const { lab, group } = defineProps<{ lab: string; group: StuckGroup; backLabel: string }>()
const emit = defineEmits<{ command: [command: BoardCommand] }>()
/** The presenter's own wording of the question. */
const draft = defineModel<string | undefined>('draft')

const text = strings.rule
const shown = computed(() => {
  const spotlight = room.get(spotlightEntry)
  return spotlight?.kind === 'rule' && spotlight.lab === lab && spotlight.card.id === group.id ? spotlight : undefined
})
const question = computed(() => draft.value ?? shown.value?.card.question ?? group.question)
const outcome = computed(() => {
  const count = shown.value?.count
  if (count !== undefined) return text.fixed(count.fixed, count.people)
  return group.people.length === 0 ? text.nobodyLeft : text.isShown
})
const reachable = computed(() => group.people.filter(({ offer }) => offer === 'possible').map(({ id }) => id))
const isOffered = computed(() => reachable.value.length === 0 && group.people.some(({ offer }) => offer === 'sent'))
const isEditing = ref(false)
const field = useTemplateRef('field')

function show(): void {
  isEditing.value = false
  emit('command', { action: 'show-rule', lab, id: group.id, question: question.value })
}

async function startEditing(): Promise<void> {
  draft.value = question.value
  isEditing.value = true
  await nextTick()
  field.value?.select()
}

function finishEditing(): void {
  isEditing.value = false
  if (shown.value) show()
}
</script>

<template>
  <section v-if="group.id === helpRule" class="lab-board-panel">
    <h2>{{ group.label }}</h2>
    <p class="placeholder">{{ text.noFailure }}</p>
  </section>
  <section v-else-if="!hasRun(group.id)" class="lab-board-panel">
    <h2>{{ group.label }}</h2>
    <p class="placeholder">{{ group.id === checkerRule ? text.checker : text.compile }}</p>
    <button
      type="button"
      class="lab-board-action"
      :disabled="reachable.length === 0"
      @click="emit('command', { action: 'offer-help', ids: reachable })"
    >
      {{ isOffered ? strings.groups.offered : strings.groups.offer }}
    </button>
    <small>{{ group.people.every(({ name }) => name) ? text.asked : text.offerNote }}</small>
  </section>
  <section v-else class="lab-board-panel">
    <div class="caption">{{ text.title }}: {{ group.label }}</div>
    <h2 v-if="group.diagram"><FailureSentence :diagram="group.diagram" /></h2>
    <h2 v-else>{{ group.requirement }}</h2>
    <FittedFigure v-if="group.diagram" :diagram="group.diagram" />
    <p v-else class="placeholder">{{ group.isSearching ? text.searching : text.noExample }}</p>
    <div class="caption">
      <span>{{ text.question }}</span>
      <button v-if="isEditing" type="button" class="lab-board-link" @click="finishEditing">{{ text.done }}</button>
      <button v-else type="button" class="lab-board-link" @click="startEditing">{{ text.edit }}</button>
    </div>
    <input
      v-if="isEditing"
      ref="field"
      v-model="draft"
      :maxlength="maxPromptChars"
      :aria-label="text.question"
      @keydown.stop
      @keydown.enter="finishEditing"
    />
    <b v-else class="room-question">{{ question }}</b>
    <template v-if="shown">
      <button type="button" class="lab-board-action is-pinned" @click="emit('command', { action: 'show-slide' })">
        {{ backLabel }}
      </button>
      <small class="is-live" role="status">{{ outcome }}</small>
    </template>
    <template v-else>
      <button type="button" class="lab-board-action is-pinned" :disabled="group.people.length === 0" @click="show">
        {{ text.show }}
      </button>
      <small>{{ text.showNote }}</small>
    </template>
  </section>
</template>

<style scoped>
.room-question,
input {
  font-size: 18px;
  overflow-wrap: anywhere;
}
input {
  padding: 4px 8px;
  border: 1px solid var(--idle);
  border-radius: 8px;
  background: var(--paper);
}
</style>
