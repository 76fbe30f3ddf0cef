<!-- Shows the audience's outage after some of its votes, with the next vote, the result, or the cause. -->
<script setup lang="ts">
import type { Bar } from '@peerlab/ui/charts'
import { BarChart } from '@peerlab/ui/components'
import { useSlide } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { idInRound } from '../../../course/decks/workshops.ts'
import { afterVotes, bestCommands, cause, lateBlocks, replay } from '../room-page.ts'
import { winnerOf } from './ballot-winner.ts'
import IncidentPicture from './IncidentPicture.vue'
import IncidentStage from './IncidentStage.vue'
import RoomBallot from './RoomBallot.vue'

const { after, showsDebrief } = defineProps<{
  /** The number of votes that have been decided, from 0 to 4. */
  after: number
  showsDebrief?: boolean
}>()

const { frontmatter } = useSlide()
const state = computed(() => afterVotes(after, (id, options) => winnerOf(idInRound(id, frontmatter), options)))
const beat = computed(() => (showsDebrief ? cause : state.value.beat))
const telemetry = computed(() => replay(state.value.commands))
const untilMs = computed(() => state.value.ballot?.now ?? telemetry.value.durationMs)
const late = computed(() => lateBlocks(telemetry.value, untilMs.value))
const outcomes = computed((): Bar[] => [
  { label: 'No response', value: lateBlocks(replay([])), tone: 'idle', note: 'late blocks' },
  { label: 'Our response', value: late.value, tone: 'bad' },
  { label: 'Ban peer-05, then restart', value: lateBlocks(replay(bestCommands)), tone: 'good', isLarge: true },
])

/** There's room to label either the rollouts or the audience's actions. */
const marks = computed(() =>
  telemetry.value.annotations.flatMap(({ time, text }) => {
    const rollout = /^Rollout of (\w+)/.exec(text)?.[1]
    return rollout !== undefined && state.value.hasActed ? [] : { time, text: rollout ?? text }
  }),
)
</script>

<template>
  <IncidentStage :lead="beat.lead" :caption="beat.caption">
    <IncidentPicture
      incident="on-call"
      v-bind="{ telemetry, marks, untilMs }"
      :impact="{ text: String(late), label: 'late blocks' }"
      :graphs="beat.graphs"
      is-compact
    />
    <div v-if="!state.ballot && !showsDebrief" class="outcomes">
      <BarChart label="Late blocks with each response" :rows="outcomes" />
    </div>
    <template #vote>
      <RoomBallot
        v-if="state.ballot"
        :id="idInRound(state.ballot.id, frontmatter)"
        :text="state.ballot.text"
        :options="state.ballot.choices.map(({ label }) => label)"
      />
    </template>
  </IncidentStage>
</template>

<style scoped>
.outcomes {
  display: flex;
  height: 196px;
  flex-direction: column;
  margin-top: 22px;
}
</style>
