<script setup lang="ts">
import type { RunLink, RunSpec } from '@peerlab/engine'
import type { SentPacket } from '@peerlab/engine/measures'
import { computed, inject, provide, ref, shallowRef, watch } from 'vue'
import { resolveBeats, type Beat, type ResultColumn } from '../../recording/beats.ts'
import { findBeatProblem } from '../../recording/check-beats.ts'
import { findControlProblem, parameterValue, resolveControls, type Control } from '../../recording/controls.ts'
import { storyboardOf, type DemoStep } from '../../recording/demo-steps.ts'
import type { BeatValues } from '../player/beat-runs.ts'
import BeatStage from './beats/BeatStage.vue'
import { controlsKey } from './beats/strings.ts'
import { useBeats } from './beats/use-beats.ts'
import { usePrintedBeat } from './beats/use-printed-beat.ts'
import { codeDemoKey } from './code-demo-key.ts'
import { initialSpec } from './initial-spec.ts'
import { differsFrom } from './what-if.ts'
import { describeLinkMismatch } from '../player/run-link.ts'
import { clock, inUnit, strings } from '../player/strings.ts'
import { fallbackKey } from '../player/fallback-key.ts'
import { nodeTagsKey } from '../views/network/node-tags-key.ts'
import { useLabBeats } from './presented/use-lab-beats.ts'
import { usePhoneNodes } from './presented/use-phone-nodes.ts'
import { usePresentedDemo } from './presented/use-presented-demo.ts'
import { usePrintedPress } from '../page/printed-pages.ts'
import { useKeys } from '../page/use-keys.ts'
import { useDemoSync } from './presented/use-demo-sync.ts'
import { useShownDemo } from './presented/use-shown-demo.ts'
import { useVolunteers } from './presented/use-volunteers.ts'
import { usePlayer } from '../player/use-player.ts'
import { playKey } from '../player/player-state.ts'
import DemoBar from './DemoBar.vue'
import DemoChart from './DemoChart.vue'
import DemoControl from './DemoControl.vue'
import DemoCosts from './DemoCosts.vue'
import DemoDrawer from './DemoDrawer.vue'
import DemoPicture from './DemoPicture.vue'
import DemoWhy from './DemoWhy.vue'
import DemoWorking from './DemoWorking.vue'
import DemoProblem from './DemoProblem.vue'
import StageNote from './presented/StageNote.vue'
import { useHost, useSlide } from '../page/host.ts'

const props = defineProps<{
  /** The ID of the scenario to run, or a module's scenario object. */
  scenario: string | { readonly id: string }
  /** Overrides for the scenario's default parameters. */
  set?: { readonly [name: string]: unknown }
  seed?: number | string
  /** Scripted actions to include in the run. */
  actions?: RunSpec['actions']
  /** What each press of Next shows. A demo with beats hides its controls until the presenter asks for them. */
  beats?: readonly Beat[]
  /** The caption before the first beat. */
  intro?: string
  results?: readonly ResultColumn[]
  values?: BeatValues
  /** Where the results go. With `panels`, each labeled beat also keeps its picture. Defaults to `beside`. */
  arrange?: 'beside' | 'below' | 'panels'
  /** A metric to plot over time for each beat, in place of the view. */
  chart?: string
  /** Shorthand for beats: the further runs that Next plays in turn. */
  steps?: readonly DemoStep[]
  /** The two or three parameters to show as controls. Defaults to the scenario's choice. */
  controls?: readonly Control[]
  headline?: string
  /** The view to show, if the scenario has several. See views/views.ts. */
  view?: string | undefined
  costs?: readonly string[]
  /** Set to `lab` to run the student's code instead of the built-in protocol. The scenario must have a lab. */
  protocol?: 'lab'
  /** The ID of a lab whose code selects what this demo runs, rather than implementing a protocol. */
  chosenBy?: string
  /** The simulated time to show when the slide is printed, in milliseconds. A live demo always starts at 0. */
  at?: number
  /** The link that opened this demo. The player shows a warning if the run doesn't match it. */
  link?: RunLink
  /** True if the demo is on a regular page rather than a slide. */
  standalone?: boolean
  /** Suspends a standalone demo while it's out of view, so that it uses no CPU. */
  isHidden?: boolean
}>()

useHost().onDemo?.()
const isActive = props.standalone ? computed(() => !props.isHidden) : useSlide().isActive
const isPrinted = !props.standalone && useSlide().renderContext.value === 'print'

const initial = props.link?.spec ?? initialSpec(props)
const storyboard = computed(() => storyboardOf(initial.scenario, props))
const beatProblem = storyboard.value && findBeatProblem(initial, storyboard.value)
const beatList = resolveBeats(initial, beatProblem === undefined ? (storyboard.value?.beats ?? []) : [])
const player = usePlayer(beatList[0]?.spec ?? initial, isActive, undefined, {
  prefetch: beatList.map(({ spec }) => spec),
  sharesRuns: isPrinted,
  fitsActions: (): boolean => cast?.showsTags.value === true,
})
const labBeats = !props.standalone && beatList[0]?.spec.lab !== undefined ? useLabBeats(player) : undefined
const story =
  beatList.length > 0 ? useBeats(beatList, player, (): void => void (isPrinted || sync?.touch()), labBeats) : undefined
const showsControls = computed(() => story?.showsControls.value ?? true)
if (isPrinted && story) {
  const keepsResults = Boolean(storyboard.value?.results?.length || props.chart || props.arrange === 'panels')
  usePrintedBeat(story, keepsResults)
}
const lab = computed(() => props.chosenBy ?? player.lab.value)
const sync = props.standalone || (isPrinted && story) ? undefined : useDemoSync([player], player, isActive, story)
const cast = sync && usePhoneNodes(player, isActive, sync.touch, invitedPicture)
if (!props.standalone) useShownDemo([player], [], story)
provide(nodeTagsKey, cast?.tags)

/** An invitation moves on from a close-up to the next full beat. */
function invitedPicture(): { readonly view: string | undefined } | undefined {
  if (story === undefined) return { view: props.view }
  const beat = story.list.slice(story.index.value).find(({ closeUp }) => !closeUp)
  return beat === undefined || props.chart !== undefined ? undefined : { view: beat.view ?? props.view }
}
defineExpose({ player, touch: () => sync?.touch() })
const { shown: volunteer, credit } = useVolunteers(() => lab.value)
/** Beats name the author themselves, and the playground runs the presenter's file whether or not it's shared. */
const showsCredit = computed(() => lab.value !== undefined && !labBeats && (!props.standalone || volunteer.value))

/** Filtered by the current scenario, because the `controls` prop lags briefly when the scenario changes. */
const controls = computed(() =>
  resolveControls(player.scenario.value, props.controls ?? player.scenario.value.presentation.controls),
)
const customControls = props.controls?.filter((control) => typeof control !== 'string') ?? []
const propsProblem = beatProblem ?? findControlProblem(player.scenario.value, customControls)
const controlNames = controls.value.map(({ name }) => name)
inject(codeDemoKey, undefined)?.(player, controlNames)
const isScripted = !props.standalone && props.chosenBy === undefined
const isWhatIf = story?.isWhatIf ?? computed(() => isScripted && differsFrom(initial, player.spec.value))
if (sync !== undefined) {
  const keepsParameters = props.chosenBy !== undefined
  usePresentedDemo({
    players: [player],
    clock: player,
    touch: sync.touch,
    controls,
    cast,
    keepsParameters,
    beats: story,
  })
}
const headline = computed(() => props.headline ?? player.scenario.value.presentation.headline)
const costs = computed(() => props.costs ?? player.scenario.value.presentation.costs)
const isDrawerOpen = ref(false)
const shownView = ref(props.view)
const why = shallowRef<{ readonly about: number | SentPacket; readonly byKeyboard: boolean; readonly number: number }>()

/** Keyboard shortcuts are handled outside the demo's element, so each shortcut has to report the interaction itself. */
function showRecorded(): void {
  sync?.touch()
  void player.showRecorded()
}

function togglePlay(): void {
  sync?.touch()
  player.togglePlay()
}

/** Number keys focus a control. The arrow keys then change its value, and Enter returns focus to the deck. */
const side = ref<HTMLElement>()
function focusControl(number: number): void {
  const controls = side.value?.querySelectorAll<HTMLElement>('.demo-control :is(input, select)')
  controls?.[number - 1]?.focus()
}
if (!props.standalone)
  useKeys(
    {
      [fallbackKey]: showRecorded,
      [playKey]: togglePlay,
      ...(story && { [controlsKey]: story.toggleControls }),
      ...Object.fromEntries([1, 2, 3].map((number) => [number, () => focusControl(number)])),
    },
    isActive,
  )

/** The counter remounts the panel, so that inspecting the same node at a different time shows a fresh explanation. */
function openExplanation(about: number | SentPacket, byKeyboard: boolean): void {
  why.value = { about, byKeyboard, number: (why.value?.number ?? 0) + 1 }
}

/** A one-line summary for the status row. Screen readers also announce it when playback stops. */
const status = computed(() => {
  const recording = player.recording.value
  if (recording === undefined) return ''
  const time = player.readout.value
  const definition = player.scenario.value.measures.find(({ name }) => name === headline.value)
  const value = inUnit(recording.measureAt(headline.value, time), definition?.unit ?? '')
  const packets = strings.packetsInFlight(recording.packetsAt(time))
  return strings.status(clock(time), definition?.label ?? headline.value, value, packets)
})

/** Applies only to the run that the link opened. After the user changes anything, a mismatch is expected. */
const linkMismatch = computed(() => {
  const recording = player.recording.value
  return recording === undefined || player.spec.value !== initial
    ? undefined
    : describeLinkMismatch(props.link, recording.data)
})
/** Announces only changes that happen while the slide is active, not its initial state. */
const announcement = ref('')
watch([player.isPlaying, player.recording], () => {
  if (!player.isPlaying.value && !story) announcement.value = isActive.value ? status.value : ''
})
watch(isActive, () => (announcement.value = ''))

const printedTimeMs = isPrinted && !story ? props.at && usePrintedPress(0, props.at) : undefined
watch(player.recording, (recording, previous) => {
  const startTimeMs = props.link?.playhead ?? printedTimeMs
  if (previous === undefined && recording !== undefined && startTimeMs !== undefined) player.seek(startTimeMs)
})
</script>

<template>
  <div
    class="demo"
    :class="{ 'is-standalone': standalone, 'has-beats': story, 'is-what-if': isWhatIf }"
    :aria-busy="(!player.isCurrent.value || player.cache.missing.length > 0) && player.problem.value === undefined"
    :data-frame="at"
    :data-events="player.recording.value?.data.events"
    v-bind="sync?.touches"
  >
    <StageNote v-if="sync?.isAlone.value" @follow="sync.follow()" />
    <BeatStage
      v-if="story"
      v-bind="{ beats: story, player, controls, view, intro, results: storyboard?.results, values, arrange, chart }"
      @why="openExplanation"
    />
    <DemoPicture
      v-else
      :player="player"
      :active="isActive"
      :view="view"
      @why="openExplanation"
      @view="shownView = $event"
    />
    <p v-if="!story" class="status" aria-hidden="true">{{ status }}</p>
    <div v-if="showsControls" ref="side" class="side">
      <div v-if="!story" class="panel grow"><DemoChart :player="player" :measure="headline" /></div>
      <div v-if="!story && costs.length > 0" class="panel"><DemoCosts :player="player" :costs="costs" /></div>
      <div v-if="controls.length > 0" class="panel controls">
        <DemoControl
          v-for="{ name, parameter, range } of controls"
          :key="name"
          v-bind="{ name, parameter, range }"
          :value="parameterValue(player.spec.value, name)"
          @change="(story ?? player).setParameter(name, $event)"
        />
      </div>
    </div>
    <DemoBar
      v-if="showsControls"
      class="bar"
      :player="player"
      :can-embed="standalone"
      :view="shownView"
      @more="isDrawerOpen = !isDrawerOpen"
    />
    <DemoDrawer
      v-if="isDrawerOpen && showsControls"
      :player="player"
      :lab="lab"
      :cast="cast"
      @close="isDrawerOpen = false"
      @why="openExplanation"
    />
    <DemoWhy
      v-if="why"
      :key="why.number"
      :player="player"
      :about="why.about"
      :by-keyboard="why.byKeyboard"
      @close="why = undefined"
    />
    <div v-if="propsProblem" class="problem" role="alert">{{ propsProblem }}</div>
    <DemoProblem v-else-if="player.problem.value" :player="player">
      <button v-if="!standalone" type="button" @click="player.showRecorded()">{{ strings.showRecorded }}</button>
    </DemoProblem>
    <DemoWorking
      v-else-if="player.eventsSoFar.value !== undefined"
      class="working"
      :events="player.eventsSoFar.value"
      @stop="player.stop()"
    />
    <p v-if="linkMismatch" class="mismatch" role="status">{{ linkMismatch }}</p>
    <p v-else-if="player.isRecorded.value" class="working" role="status">{{ strings.isRecorded }}</p>
    <p v-else-if="credit && showsCredit" class="working">{{ credit.label }}</p>
    <p class="unseen" aria-live="polite">{{ announcement }}</p>
  </div>
</template>

<style scoped src="./demo.css" />
