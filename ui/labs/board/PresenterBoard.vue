<!-- The presenter's screen during a lab: who is stuck and why, who asked for help, and who sent code. -->
<script setup lang="ts">
import { computed, nextTick, reactive, ref, useTemplateRef } from 'vue'
import { messageOf } from '../../../shared/contain.ts'
import { hasRun, helpQueueEntry, spotlightEntry } from '../../../stage/protocol/lab-board.ts'
import type { BoardCommand, LabBoard, PersonState } from '../../../stage/protocol/lab-board.ts'
import { room } from '../../room/room-state.ts'
import { titleOfLab } from '../labs.ts'
import BoardTimer from './BoardTimer.vue'
import CodePanel from './CodePanel.vue'
import HelpQueue from './HelpQueue.vue'
import RulePanel from './RulePanel.vue'
import { sendCommand } from './send-command.ts'
import StopSummary from './StopSummary.vue'
import { strings } from './strings.ts'
import StuckGroups from './StuckGroups.vue'
import { useSelection } from './use-selection.ts'
import './board.css'

const { board, step } = defineProps<{
  board: LabBoard
  /** Set while the presenter is on this lab's step of a plan, whose slide has a countdown and shows the progress. */
  step?: { readonly slide: number; readonly minutes: number } | undefined
  /** A problem that the presenter has to see, such as a lost connection. */
  alert?: string | undefined
}>()
const emit = defineEmits<{ close: [] }>()

const text = strings.board
const { sent, group, choose, hold, release } = useSelection(() => board)
const drafts = reactive(new Map<string, string | undefined>())
const problem = ref<string>()
const detail = useTemplateRef('detail')
const spotlight = computed(() => room.get(spotlightEntry))
const backLabel = computed(() => (step ? text.backToProgress : text.backToSlide))
const count = (state: PersonState): number => board.stops.reduce((sum, stop) => sum + stop[state], 0)
const census = computed(() => {
  const states = (['stuck', 'moving', 'offline'] as const).filter((state) => state === 'moving' || count(state) > 0)
  const parts = new Intl.ListFormat('en').formatToParts(states).map(({ value }) => {
    const state = states.find((each) => each === value)
    return { state, text: state === undefined ? value : text.state(count(state), state) }
  })
  return [...parts, { state: undefined, text: '.' }]
})
const headline = computed(() => {
  const [largest] = board.groups
  const sharesRule = largest?.hasRule && hasRun(largest.id) && largest.people.length > 1
  return sharesRule ? text.sameRule(largest.people.length) : text.stuckPeople(count('stuck'))
})

async function run(command: BoardCommand): Promise<void> {
  problem.value = await sendCommand(command).then(() => undefined, messageOf)
  if (command.action === 'show-slide') choose(undefined)
}

/** On a phone, the panel is below the list. */
async function select(key: string | number): Promise<void> {
  choose(key)
  await nextTick()
  detail.value?.scrollIntoView({ block: 'nearest' })
}

function editQuestion(id: string, draft: string | undefined): void {
  choose(id)
  drafts.set(id, draft)
}
</script>

<template>
  <main class="lab-board" :aria-label="text.title">
    <p v-if="alert || problem" class="lab-board-alert" role="alert">{{ alert || problem }}</p>
    <header>
      <div class="lab-board-title">
        <button type="button" class="lab-board-link" @click="emit('close')">{{ text.back }}</button>
        <b>{{ strings.labName(titleOfLab(board.lab) ?? board.lab) }}</b>
        <p>
          <span>{{ text.shows[spotlight?.kind ?? (step ? 'progress' : 'slide')] }}&ensp;</span>
          <button v-if="spotlight" type="button" class="lab-board-link" @click="run({ action: 'show-slide' })">
            {{ text.hide }}
          </button>
          <button
            v-else-if="!step"
            type="button"
            class="lab-board-link"
            @click="run({ action: 'show-progress', lab: board.lab })"
          >
            {{ text.showProgress }}
          </button>
        </p>
      </div>
      <StopSummary :stops="board.stops" />
      <BoardTimer v-if="step" v-bind="step" />
    </header>
    <div class="lab-board-body" :class="{ 'has-code': sent }">
      <section class="lab-board-list">
        <h1>{{ headline }}</h1>
        <p class="lab-board-census">
          <span>{{ text.of(count('stuck') + count('moving') + count('offline')) }}&nbsp;</span>
          <template v-for="({ text: part, state }, i) of census" :key="i">
            <b v-if="state" :data-state="state">{{ part }}</b>
            <span v-else>{{ part }}</span>
          </template>
          <span v-if="board.submitted > 0">&ensp;{{ text.submitted(board.submitted, board.unsubmitted) }}</span>
        </p>
        <StuckGroups
          v-if="board.groups.length > 0"
          :groups="board.groups"
          :selected="group?.id"
          @select="select"
          @offer="run({ action: 'offer-help', ids: $event })"
        />
        <p v-else class="placeholder">{{ text.definition }}</p>
        <div v-if="board.sentCode.length > 0" class="lab-board-sent">
          <b>{{ strings.code.sent(board.sentCode.length) }}</b>
          <button
            v-for="{ name, number } of board.sentCode"
            :key="number"
            type="button"
            class="lab-board-button"
            :aria-pressed="number === sent?.number"
            @click="select(number)"
          >
            {{ strings.code.sender(name, number) }}
          </button>
        </div>
      </section>
      <div ref="detail" class="lab-board-detail" @pointerenter="hold" @pointerleave="release">
        <CodePanel v-if="sent" :key="sent.id" v-bind="{ sent, backLabel }" @command="run" />
        <RulePanel
          v-else-if="group"
          :key="group.id"
          v-bind="{ lab: board.lab, group, backLabel }"
          :draft="drafts.get(group.id)"
          @update:draft="editQuestion(group.id, $event)"
          @command="run"
        />
      </div>
      <HelpQueue
        :lab="board.lab"
        :requests="room.get(helpQueueEntry) ?? []"
        @helped="run({ action: 'mark-helped', id: $event })"
      />
    </div>
  </main>
</template>
