<!--
  Opens a later quiz slide's first question on the phones now, so that people can vote while they see the evidence. In a
  shared session, it also shows the QR code and the turnout.
-->
<script setup lang="ts">
import type { QuizQuestion } from '@peerlab/ui/components'
import { useSlide } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { idInRound } from '../../../course/decks/workshops.ts'
import { addressEntry, turnoutEntry } from '../../../stage/protocol/messages.ts'
import { votes } from '../../../ui/room/votes.ts'
import { useSlideSteps } from '../../../ui/room/clicker.ts'
import { room } from '../../../ui/room/room-state.ts'
import { usePublishedQuestion } from '../../../ui/votes/use-published-question.ts'
import VoteInvitation from '../../../ui/votes/VoteInvitation.vue'
import { strings } from '../../theme/strings.ts'

const { questions } = defineProps<{ questions: readonly QuizQuestion[] }>()

const { frontmatter, isPresented, renderContext } = useSlide()
const asked = computed(() => {
  const { question, options } = questions[0]!
  const id = idInRound(question, frontmatter)
  return { kind: 'choice' as const, id, text: question, options: options.map(({ text }) => text) }
})
usePublishedQuestion(asked)
useSlideSteps({
  next: () => undefined,
  defersVote: () => isPresented.value,
})

const isOpen = computed(() => room.get(addressEntry) !== undefined && !votes.areShown(asked.value.id))
const answered = computed(() => votes.answered(asked.value.id))
const phones = computed(() => Math.max(answered.value, room.get(turnoutEntry)?.phones ?? 0))
</script>

<template>
  <div v-if="isOpen && renderContext !== 'print'" class="open-vote">
    <VoteInvitation :question="asked.id" />
    <span v-if="phones > 0">{{ strings.votes.answered(answered, phones) }}</span>
  </div>
</template>

<style scoped>
.open-vote {
  display: grid;
  width: 230px;
  align-content: center;
  gap: 12px;
  margin-left: 16px;
  line-height: 1.25;
  text-align: center;
}
span {
  color: var(--soft);
}
</style>
