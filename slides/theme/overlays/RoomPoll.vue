<!-- An ad hoc poll. It covers the slide on every screen and also appears on phones. -->
<script setup lang="ts">
import { useNav } from '@slidev/client'
import { computed } from 'vue'
import { directionOf } from '../../../shared/text-direction.ts'
import type { WordCount } from '../../../shared/count-words.ts'
import { removedEntry } from '../../../stage/protocol/messages.ts'
import { polls } from '../../../ui/room/polls.ts'
import { room } from '../../../ui/room/room-state.ts'
import { useBallot } from '../../../ui/votes/use-ballot.ts'
import { hasPresenterControls } from '../../../ui/votes/use-presenter-controls.ts'
import { strings } from '../strings.ts'
import PollResult from './PollResult.vue'
import { shownOptions } from '../../../ui/votes/shown-answers.ts'
import VoteBar from '../../../ui/votes/VoteBar.vue'
import VoteControls from '../../../ui/votes/VoteControls.vue'
import VoteField from '../../../ui/votes/VoteField.vue'
import VoteHistogram from '../../../ui/votes/VoteHistogram.vue'
import VoteInvitation from '../../../ui/votes/VoteInvitation.vue'
import VoteTurnout from '../../../ui/votes/VoteTurnout.vue'
import { votes } from '../../../ui/room/votes.ts'
import WordCloud from '../../../ui/votes/WordCloud.vue'
import { correctAnswerOf, optionsOf } from '../../../stage/protocol/question-kinds.ts'

const { isPresenter } = useNav()
const hasControls = computed(() => hasPresenterControls(isPresenter.value))
const poll = computed(polls.open)
const id = computed(() => poll.value?.id ?? '')
const { canVote, own: ownVote, vote, problem } = useBallot(() => id.value)

const options = computed(() => {
  const texts = poll.value ? optionsOf(poll.value) : []
  return shownOptions(texts, votes.total(id.value, texts.length))
})
const answers = computed(() => votes.answers(id.value))
const isResolved = computed(() => poll.value !== undefined && correctAnswerOf(poll.value) !== undefined)
/** A long question gets a smaller font, so that two lines are enough and the chart keeps its size. */
const isLong = computed(() => (poll.value?.text.length ?? 0) > 45)
const chartSize = computed(() => ({ width: 906, height: isLong.value ? 470 : 500 }))

function remove({ spellings }: WordCount): void {
  room.save(removedEntry, [...(room.get(removedEntry) ?? []), ...spellings])
}
</script>

<template>
  <section v-if="poll" :key="poll.id" class="poll">
    <h2 :class="{ 'is-long': isLong }" :dir="directionOf(poll.text)">{{ poll.text }}</h2>
    <div class="poll-body">
      <ol
        v-if="poll.kind === 'choice'"
        :class="{ 'has-labels': options.length > 4 || options.some(({ text }) => text.length > 12) }"
        :style="{ '--bar-height': options.length > 2 ? '64px' : '110px' }"
      >
        <li v-for="(option, i) of options" :key="option.text">
          <button
            type="button"
            class="option"
            :dir="directionOf(option.text)"
            :disabled="!canVote"
            :aria-pressed="ownVote === i"
            @click="vote(i)"
          >
            {{ option.text }}
          </button>
          <VoteBar :option="option" />
        </li>
      </ol>
      <div v-else class="answers">
        <VoteTurnout
          v-if="answers.length === 0 && !isResolved"
          :question="poll.id"
          :hint="poll.kind === 'text' ? strings.votes.typeWord : strings.votes.typeNumber(poll.unit)"
        />
        <WordCloud v-else-if="poll.kind === 'text'" :answers="answers" v-bind="chartSize" @select="remove" />
        <VoteHistogram v-else :answers="answers" :result="poll.result" :unit="poll.unit" v-bind="chartSize" />
      </div>
      <VoteInvitation :question="id" :is-revealed="isResolved" />
    </div>
    <footer>
      <VoteField v-if="poll.kind !== 'choice' && !isResolved" :question="poll.id" :label="poll.text" />
      <span v-if="problem" role="alert">{{ problem }}</span>
      <VoteControls :question="poll.id" :is-read-only="!hasControls" />
      <template v-if="hasControls">
        <PollResult v-if="poll.kind === 'number' && votes.areShown(id)" />
        <button type="button" class="theme-button end" @click="polls.end()">{{ strings.polls.end }}</button>
      </template>
    </footer>
  </section>
</template>

<style scoped>
.poll {
  position: absolute;
  z-index: 8;
  inset: 0;
  display: flex;
  flex-direction: column;
  gap: 16px;
  padding: 48px 56px 40px;
  background: var(--paper);
  color: var(--ink);
  font-family: var(--font-text);
}
h2 {
  margin: 0;
  font-family: var(--font-heading);
  font-size: 44px;
  font-weight: 700;
  line-height: 1.15;
  overflow-wrap: anywhere;
}
h2.is-long {
  font-size: 34px;
  text-wrap: balance;
}
.poll-body {
  display: flex;
  min-height: 0;
  flex: 1;
  gap: 32px;
}
ol,
.answers {
  min-width: 0;
  flex: 1;
}
ol {
  --bar-font-size: 40px;
  display: grid;
  grid-template-columns: fit-content(55%) minmax(0, 1fr);
  gap: 28px 24px;
  align-content: center;
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
}
.option {
  padding: 4px 20px;
  border: 2px solid transparent;
  border-radius: var(--radius);
  color: inherit;
  font: 700 44px/1.2 var(--font-heading);
}
.has-labels {
  row-gap: 10px;
}
.has-labels .option {
  font-size: 26px;
  overflow-wrap: anywhere;
  text-align: start;
}
.option:enabled {
  border-color: var(--idle);
  cursor: pointer;
}
.option[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}
footer {
  display: flex;
  min-height: 44px;
  gap: 20px;
  align-items: center;
  font-size: 24px;
}
.end {
  flex: none;
  margin-left: auto;
}
</style>
