<!-- Fills the space of a hidden chart with the number of answers so far, and one dot for each participant. -->
<script setup lang="ts">
import { computed } from 'vue'
import { turnoutEntry } from '../../stage/protocol/messages.ts'
import { room } from '../room/room-state.ts'
import { strings } from './strings.ts'
import { votes } from '../room/votes.ts'

const { question } = defineProps<{ question: string; hint: string }>()
const answered = computed(() => votes.answered(question))
const dots = computed(() => Math.max(answered.value, room.get(turnoutEntry)?.phones ?? 0))
</script>

<template>
  <div class="vote-turnout">
    <b>{{ strings.votes.answers(answered) }}</b>
    <span class="dots" :style="{ '--dot': dots > 80 ? '12px' : '28px' }" aria-hidden="true">
      <i v-for="dot of dots" :key="dot" :class="{ 'has-answered': dot <= answered }" />
    </span>
    <span>{{ hint }}</span>
  </div>
</template>

<style scoped>
.vote-turnout {
  display: grid;
  height: 100%;
  gap: 24px;
  place-content: center;
  justify-items: center;
  color: var(--soft);
  font-size: 26px;
}
b {
  color: var(--ink);
  font: 700 64px/1 var(--font-heading);
}
.dots {
  display: flex;
  max-width: 750px;
  flex-wrap: wrap;
  gap: calc(var(--dot) * 0.35);
  justify-content: center;
}
i {
  width: var(--dot);
  height: var(--dot);
  border: 2px solid var(--idle);
  border-radius: 50%;
}
.has-answered {
  border-color: var(--tone-good);
  background: var(--tone-good);
}
</style>
