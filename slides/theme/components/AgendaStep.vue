<!--
  Shows a lab, a break, or the closing slide of a workshop. The timer starts when the presenter reaches the slide, and
  it appears on every screen.
-->
<script setup lang="ts">
import { useIsSlideActive, useNav, useSlideContext } from '@slidev/client'
import { computed, watch } from 'vue'
import { isolate } from '../../../shared/text-direction.ts'
import { activityEntry, addressEntry, currentLabEntry, leaderboardEntry } from '../../../stage/protocol/messages.ts'
import { hasHandoutEntry } from '../../../stage/protocol/summary.ts'
import { labTrackEntry } from '../../../stage/protocol/lab-board.ts'
import type { Step } from '../../../course/decks/workshops.ts'
import { formatClock } from '../../../course/decks/timetable.ts'
import NodeJourney from '../../../ui/figures/journey/NodeJourney.vue'
import ProgressScreen from '../../../ui/labs/board/ProgressScreen.vue'
import { useSlide } from '../../../ui/page/host.ts'
import { polls, quickPolls } from '../../../ui/room/polls.ts'
import { room } from '../../../ui/room/room-state.ts'
import { useAgendaTimer } from '../../../ui/room/use-agenda-timer.ts'
import { usePresenterControls } from '../../../ui/votes/use-presenter-controls.ts'
import { workshop } from '../../../ui/room/workshop.ts'
import { strings } from '../strings.ts'
import LabBrief from './LabBrief.vue'
import NextSteps from './NextSteps.vue'
import WorkshopLogo from './WorkshopLogo.vue'

const { $page, $renderContext } = useSlideContext()
const { slides } = useNav()
const isActive = useIsSlideActive()
const hasControls = usePresenterControls()

/** This step's index in the agenda. Outside a workshop there's no agenda, so the slide shows a sample break. */
const index = computed(() => Number(slides.value[$page.value - 1]?.meta.slide.frontmatter['agenda']))
const agenda = workshop?.agenda
const step = computed((): Step | undefined => (agenda === undefined ? { breakMinutes: 15 } : agenda[index.value]))
const endsJourney = (useSlide().frontmatter['journeyStages'] as readonly string[] | undefined)?.includes('end')
/** After the story of your node, a lecture's audience gets its first steps. One that has done labs gets the node's card. */
const offersNextSteps = endsJourney && !agenda?.some((each) => 'lab' in each)
const closingTitle = endsJourney ? strings.agenda.endOfJourney : strings.agenda.end
const lab = computed(() => (step.value !== undefined && 'lab' in step.value ? step.value.lab : undefined))
const minutes = computed(() => {
  if (step.value === undefined) return 0
  return 'lab' in step.value ? step.value.minutes : 'breakMinutes' in step.value ? step.value.breakMinutes : 0
})
const title = computed(() => step.value?.title ?? strings.agenda.pause)

const { endTimeMs, secondsLeft, start, adjust } = useAgendaTimer(() => $page.value)
const clock = computed(() => formatClock(secondsLeft.value ?? Math.ceil(minutes.value * 60)))

// Resetting the schedule clears the timer, which then starts again if its slide is showing.
watch(
  [isActive, () => endTimeMs.value === undefined],
  ([active, isUnstarted]) => {
    const isShown = active && minutes.value > 0 && ['slide', 'presenter'].includes($renderContext.value)
    if (!isShown || !room.leads.value) return
    room.say(activityEntry, { slide: $page.value, title: title.value, lab: lab.value })
    if (lab.value !== undefined) room.say(currentLabEntry, lab.value)
    if (isUnstarted) start(minutes.value)
  },
  { immediate: true },
)

/** Without an audience, or on paper, a lab's slide lists its tasks instead. */
const showsProgress = computed(() => {
  if (lab.value === undefined || $renderContext.value === 'print') return false
  return room.get(addressEntry) !== undefined || room.get(labTrackEntry(lab.value)) !== undefined
})
const time = computed(() => ({
  secondsLeft: secondsLeft.value ?? minutes.value * 60,
  totalSeconds: minutes.value * 60,
}))

const timerButtons = [
  { label: strings.agenda.less, run: () => adjust(-5) },
  { label: strings.agenda.more, run: () => adjust(5) },
  { label: strings.agenda.restart, run: () => start(minutes.value) },
]
const feedbackPolls = quickPolls.slice(-2)
const resumeTime = computed(() =>
  new Date(endTimeMs.value ?? Date.now() + minutes.value * 60_000).toTimeString().slice(0, 5),
)
</script>

<template>
  <ProgressScreen v-if="lab && showsProgress" :lab="lab" :time="time">
    <template v-if="hasControls" #controls>
      <div class="agenda-buttons">
        <button v-for="{ label, run } of timerButtons" :key="label" type="button" class="theme-button" @click="run">
          {{ label }}
        </button>
      </div>
    </template>
  </ProgressScreen>
  <section v-else class="agenda" :class="{ 'is-lab': lab, 'has-card': endsJourney }">
    <template v-if="step === undefined">
      <h1>{{ offersNextSteps ? strings.nextSteps.title : closingTitle }}</h1>
      <div v-if="room.get(addressEntry)" class="take-home">
        {{ strings.agenda.takeHome(room.get(hasHandoutEntry)) }}
      </div>
      <NextSteps v-if="offersNextSteps" />
      <NodeJourney v-else-if="endsJourney" stage="end" />
      <div v-if="hasControls && room.get(addressEntry)" class="agenda-buttons">
        <button
          v-for="[label, poll] of feedbackPolls"
          :key="label"
          type="button"
          class="theme-button"
          @click="polls.start(poll)"
        >
          {{ label }}
        </button>
        <button type="button" class="theme-button" @click="room.say(leaderboardEntry, true)">
          {{ strings.winners.show }}
        </button>
      </div>
    </template>
    <template v-else>
      <h1>{{ isolate(title) }}</h1>
      <LabBrief v-if="lab" :lab="lab" />
      <div class="agenda-time" :class="{ 'is-over': secondsLeft === 0 }">
        <span v-if="$renderContext === 'print'">{{ strings.agenda.minutes(minutes) }}</span>
        <template v-else>
          <b role="timer">{{ clock }}</b>
          <span role="status">{{ secondsLeft === 0 ? strings.agenda.timeUp : strings.agenda.back(resumeTime) }}</span>
        </template>
        <div v-if="hasControls" class="agenda-buttons">
          <button v-for="{ label, run } of timerButtons" :key="label" type="button" class="theme-button" @click="run">
            {{ label }}
          </button>
        </div>
      </div>
    </template>
  </section>
  <WorkshopLogo v-if="step === undefined" class="closing-logo" />
</template>

<style scoped>
.agenda {
  display: flex;
  height: 100%;
  flex-direction: column;
  justify-content: center;
  gap: 32px;
}
.take-home {
  color: var(--soft);
  font-size: 30px;
  font-weight: 500;
}
.closing-logo {
  position: absolute;
  top: 32px;
  right: 48px;
}
.agenda-time {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 36px;
  font-size: 32px;
}
.agenda-time b {
  font-family: var(--font-heading);
  font-size: 110px;
  font-variant-numeric: tabular-nums;
  line-height: 1;
}
.is-over {
  color: var(--tone-bad);
  font-weight: 700;
}
/* A lab's brief and the card need the whole slide, so they cover the section layout. */
.is-lab,
.has-card {
  position: absolute;
  inset: 44px 56px 40px;
  height: auto;
  gap: 20px;
}
.has-card {
  justify-content: space-between;
  gap: 8px;
}
.slidev-layout .has-card :deep(h1 + p),
.has-card .take-home {
  margin: 0;
  font-size: 24px;
}
.has-card > svg {
  min-height: 0;
  margin-block: auto;
}
.slidev-layout .agenda:is(.is-lab, .has-card) h1 {
  margin: 0;
  font-size: 44px;
}
.is-lab .agenda-time {
  gap: 28px;
  font-size: 26px;
}
.is-lab .agenda-time b {
  font-size: 84px;
}
.agenda-buttons {
  flex: none;
  display: flex;
  gap: 14px;
}
</style>
