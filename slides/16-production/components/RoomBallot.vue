<!-- A vote that fits beside the graphs. Without phones, the presenter clicks an option to make it win. -->
<script setup lang="ts">
import { computed } from 'vue'
import { letterOf } from '../../../stage/protocol/question-kinds.ts'
import RoomAddress from '../../../ui/room/RoomAddress.vue'
import { strings } from '../../../ui/votes/strings.ts'
import { useBallot } from '../../../ui/votes/use-ballot.ts'
import { usePublishedQuestion } from '../../../ui/votes/use-published-question.ts'
import { votes } from '../../../ui/room/votes.ts'
import { decide, winnerOf } from './ballot-winner.ts'

const { id, text, options } = defineProps<{ id: string; text: string; options: readonly string[] }>()

usePublishedQuestion(computed(() => ({ kind: 'choice' as const, id, text, options })))
const { canVote, own, vote, problem } = useBallot(() => id)
const winner = computed(() => winnerOf(id, options.length))
const tally = computed(() => votes.total(id, options.length))
const votesText = (count: number): string => (count === 1 ? '1 vote' : `${count} votes`)

function choose(option: number, event: MouseEvent): void {
  // A focused button would keep the arrow keys from changing slides.
  if (event.detail > 0) (event.currentTarget as HTMLElement).blur()
  if (canVote.value) void vote(option)
  else decide(id, options.length, option)
}
</script>

<template>
  <div class="room-ballot" role="group" :aria-label="text">
    <b class="ballot-question">{{ text }}</b>
    <div
      v-for="(option, i) of options"
      :key="option"
      class="ballot-option"
      :class="{ 'is-chosen': (winner ?? own) === i }"
    >
      <b>{{ letterOf(i) }}</b> <span>{{ option }}</span>
      <div v-if="tally.length > 0" class="tally">
        <span class="track"><i :style="{ width: `${(100 * tally[i]!) / Math.max(1, ...tally)}%` }" /></span>
        <span>{{ votesText(tally[i]!) }}</span>
      </div>
      <button type="button" :aria-label="option" :aria-pressed="(winner ?? own) === i" @click="choose(i, $event)" />
    </div>
    <span v-if="problem" role="alert">{{ problem }}</span>
    <RoomAddress v-else-if="tally.length === 0">
      <span>{{ votes.answered(id) > 0 ? `${votesText(votes.answered(id))} so far` : strings.predict.phones }}</span>
    </RoomAddress>
  </div>
</template>

<style scoped>
.room-ballot {
  display: flex;
  width: 330px;
  max-height: 100%;
  flex-direction: column;
  align-self: start;
  padding: 10px 8px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  margin-left: 14px;
  background: var(--panel);
  line-height: 30px;
}
.ballot-question {
  padding: 2px 8px 6px;
}
.ballot-option {
  position: relative;
  display: grid;
  padding: 2px 8px;
  border-radius: 8px;
  grid-template-columns: 28px 1fr;
}
.is-chosen {
  background: color-mix(in srgb, var(--tone-good) 18%, var(--panel));
}
.tally {
  display: grid;
  align-items: center;
  margin-bottom: 8px;
  color: var(--soft);
  grid-column: 2;
  grid-template-columns: 1fr 112px;
  text-align: right;
}
.is-chosen .tally {
  color: var(--tone-good);
  font-weight: 700;
}
.track {
  background: var(--hairline);
}
.track i {
  display: block;
  height: 16px;
  background: currentColor;
}
.room-ballot .room-address {
  min-height: 0;
  gap: 2px;
  padding-top: 6px;
  border-top: 1px solid var(--hairline);
  margin-top: 6px;
  overflow-wrap: anywhere;
  text-align: center;
}
/* The code shrinks to make room for more options or a longer URL. */
.room-ballot .room-address :deep(img) {
  width: auto;
  height: 230px;
  min-height: 0;
  object-fit: contain;
}
.room-ballot .room-address :deep(figcaption) {
  font-family: inherit;
}
/* The audience sees a list. An option looks like a button only when someone points at it or tabs to it. */
button {
  position: absolute;
  border: 2px solid var(--ink);
  border-radius: inherit;
  inset: 0;
  opacity: 0;
}
button:is(:hover, :focus-visible) {
  opacity: 1;
}
</style>
