<!-- Lets a participant who's following the slides type their answer to a free-form question. -->
<script setup lang="ts">
import { ref } from 'vue'
import { useBallot } from './use-ballot.ts'
import { strings } from '../room/strings.ts'

const { question } = defineProps<{ question: string; label: string }>()
const { canVote, own, vote, problem } = useBallot(() => question)
const draft = ref('')
</script>

<template>
  <form v-if="canVote" class="vote-field" @submit.prevent="vote(draft)">
    <input v-model="draft" maxlength="60" dir="auto" :aria-label="label" />
    <button class="theme-button">{{ strings.polls.send }}</button>
    <span v-if="problem" role="alert">{{ problem }}</span>
    <span v-else-if="own !== undefined">{{ strings.polls.sent(own) }}</span>
  </form>
</template>

<style scoped>
.vote-field {
  display: flex;
  min-width: 0;
  gap: 16px;
  align-items: center;
  font-size: 24px;
}
input {
  width: 240px;
  padding: 6px 14px;
  border: 2px solid var(--idle);
  border-radius: 10px;
  background: var(--panel);
  color: var(--ink);
  font: inherit;
}
span:not([role]) {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>
