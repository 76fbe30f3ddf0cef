<!-- The participant's phone page, which shows the current question or the participant's node in a demo. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import {
  activityEntry,
  demoAssignmentEntry,
  outcomeEntry,
  slidePositionEntry,
  questionEntry,
  turnoutEntry,
} from '../../stage/protocol/messages.ts'
import { directionOf } from '../../shared/text-direction.ts'
import type { EntryName } from '../../stage/protocol/messages.ts'
import { isServerDown, reconnectCount } from '../../ui/room/connect-to-stage.ts'
import { room } from '../../ui/room/room-state.ts'
import Ballot from './Ballot.vue'
import CurrentActivity from './CurrentActivity.vue'
import Outcome from './Outcome.vue'
import OwnDay from './OwnDay.vue'
import OwnName from './OwnName.vue'
import OwnNode from './OwnNode.vue'
import Questions from './Questions.vue'
import { strings } from './strings.ts'
import { contactServer, me } from '../../ui/room/use-participant.ts'

/** Returns an entry only if it belongs to the current slide. */
function entryForCurrentSlide<T extends { readonly slide: number }>(entry: EntryName<T>): T | undefined {
  const value = room.get(entry)
  return value?.slide === room.get(slidePositionEntry)?.slide ? value : undefined
}
const question = computed(() => entryForCurrentSlide(questionEntry))
const activity = computed(() => entryForCurrentSlide(activityEntry))
const cast = computed(() => entryForCurrentSlide(demoAssignmentEntry))
/** The last prediction's outcome stays for one more slide, unless a question, a node, a lab, or a break needs the space. */
const outcome = computed(() => {
  const isIdle = question.value === undefined && cast.value === undefined && activity.value === undefined
  const latest = room.get(outcomeEntry)
  if (latest === undefined || latest.id === question.value?.id) return undefined
  const slidesSince = (room.get(slidePositionEntry)?.slide ?? 0) - latest.slide
  return slidesSince === 0 || (slidesSince === 1 && isIdle) ? latest : undefined
})
const asked = computed(() => room.get(turnoutEntry)?.asked ?? 0)
/** Announces the current question, the revealed answer, or the assigned node to screen readers. */
const announcement = computed(() => {
  const current = question.value
  if (current?.kind === 'choice' && current.right !== undefined)
    return strings.rightAnswer(current.options[current.right]!)
  if (current !== undefined) return strings.asked(current.title, current.text)
  const node = cast.value && me.value?.node
  return node ? strings.youAre(node.number) : ''
})

/** Why this browser can't join the session, such as that it's full. */
const refusal = ref<string>()
async function refresh(): Promise<void> {
  const reply = await contactServer({})
  refusal.value = reply.outcome === 'refused' ? reply.reason : undefined
}
watch([() => question.value?.id, () => cast.value?.version, asked, reconnectCount], refresh, { immediate: true })
</script>

<template>
  <p class="unseen" role="status">{{ announcement }}</p>
  <header>
    <b>{{ strings.title }}</b>
    <span v-if="me?.asked">{{ strings.score(me.right, me.asked) }}</span>
  </header>
  <p v-if="isServerDown" class="note is-outage" role="alert">{{ strings.reconnecting }}</p>
  <p v-else-if="refusal && !me" class="note" role="alert">{{ refusal }}</p>
  <main>
    <Outcome v-if="outcome" :question="outcome"
      ><small :dir="directionOf(outcome.title || outcome.text)">{{ outcome.title || outcome.text }}</small></Outcome
    >
    <Ballot v-if="question" :key="question.id" :question="question" />
    <OwnNode v-else-if="cast && me?.node" :node="me.node" :demo="cast" />
    <CurrentActivity v-else-if="activity" :activity="activity" />
    <p v-else class="waiting">{{ strings.waiting }}</p>
  </main>
  <footer>
    <Questions />
    <OwnName />
    <OwnDay />
    <a href="/index.html">{{ strings.slides }}</a>
  </footer>
</template>

<style>
#app {
  display: flex;
  min-height: 100dvh;
  flex-direction: column;
  gap: 20px;
  max-width: 560px;
  margin: auto;
  padding: 16px 20px 24px;
}
header {
  display: flex;
  justify-content: space-between;
  color: var(--soft);
}
main {
  flex: 1;
}
.waiting {
  margin-top: 25vh;
  color: var(--soft);
  font-size: 26px;
  text-align: center;
  text-wrap: balance;
}
.prediction-outcome + .waiting {
  margin-top: 5vh;
}
.prediction-outcome small {
  color: var(--soft);
}
.is-outage {
  position: sticky;
  z-index: 1;
  top: 8px;
}
footer {
  display: grid;
  gap: 14px;
  text-align: center;
}
footer > a {
  padding: 10px;
}
</style>
