<!--
  Shows the response count and the time left. The presenter also gets buttons to start a countdown and show the results.
-->
<script setup lang="ts">
import { computed } from 'vue'
import { turnoutEntry } from '../../stage/protocol/messages.ts'
import { room } from '../room/room-state.ts'
import { strings } from './strings.ts'
import { votes } from '../room/votes.ts'

const { question } = defineProps<{ question: string; isReadOnly?: boolean }>()

const turnout = computed(() => room.get(turnoutEntry)?.phones ?? 0)
const answered = computed(() => votes.answered(question))
const secondsLeft = computed(() => votes.secondsLeft(question))
const isShown = computed(() => votes.areShown(question))
</script>

<template>
  <div v-if="turnout > 0" class="vote-controls">
    <span>{{ strings.votes.answered(answered, Math.max(answered, turnout)) }}</span>
    <b v-if="secondsLeft !== undefined && !isShown" role="timer">{{ strings.votes.left(secondsLeft) }}</b>
    <template v-if="room.leads.value && !isReadOnly && !isShown">
      <button v-if="!secondsLeft" type="button" class="theme-button" @click="votes.startCountdown(question)">
        {{ strings.votes.countdown }}
      </button>
      <button type="button" class="theme-button" :disabled="!votes.areHidden(question)" @click="votes.show(question)">
        {{ strings.votes.show }}
      </button>
    </template>
  </div>
  <!-- Fallback content for when no phones are connected. -->
  <slot v-else />
</template>

<style scoped>
.vote-controls {
  display: flex;
  flex: none;
  gap: 16px;
  align-items: center;
  color: var(--soft);
  font-size: 24px;
}
b {
  min-width: 3.5em;
  color: var(--ink);
  font-size: 28px;
  font-variant-numeric: tabular-nums;
}
button:disabled {
  opacity: 0.5;
}
</style>
