<script setup lang="ts">
import type { RunLink, RunSpec } from '@peerlab/engine'
import type { SentPacket } from '@peerlab/engine/measures'
import { useIsSlideActive, useSlideContext } from '@slidev/client'
import { computed, provide, ref, shallowRef, watch } from 'vue'
import { differenceFrom } from '../player/link-of.ts'
import { clock, inUnit, strings } from '../player/strings.ts'
import { fallbackKey } from '../recorded/fallback-key.ts'
import { nodeNames } from '../stage-client/node-names.ts'
import { useCast } from '../stage-client/use-cast.ts'
import { useKeys } from '../stage-client/use-keys.ts'
import { useStage } from '../stage-client/use-stage.ts'
import { useVolunteers } from '../stage-client/use-volunteers.ts'
import { usePlayer } from '../player/use-player.ts'
import { labFor } from '../labs.ts'
import { playKey } from '../player/player-state.ts'
import { wayOut } from '../player/run-place.ts'
import DemoBar from './DemoBar.vue'
import DemoChart from './DemoChart.vue'
import DemoControl from './DemoControl.vue'
import DemoCosts from './DemoCosts.vue'
import DemoDrawer from './DemoDrawer.vue'
import DemoPicture from './DemoPicture.vue'
import DemoWhy from './DemoWhy.vue'
import DemoWorking from './DemoWorking.vue'
import RetryButton from './RetryButton.vue'
import StageNote from './StageNote.vue'

const props = defineProps<{
  /** A scenario's id. */
  scenario: string
  /** Parameters that differ from the scenario's defaults. */
  set?: { readonly [name: string]: unknown }
  seed?: number
  /** What is done in the run from the beginning. */
  actions?: RunSpec['actions']
  /** The two or three parameters that are controls; default: the scenario's. */
  controls?: readonly string[]
  headline?: string
  /** The picture, where the scenario has several: see views/views.ts. */
  view?: string | undefined
  costs?: readonly string[]
  /** `lab`: the student's own file, in the place of the scenario's protocol. The scenario must have a lab. */
  protocol?: 'lab'
  /** The lab whose file chooses what is run here, and has no protocol. */
  chosenBy?: string
  /** The frame that a printed page shows: where the playhead stands, in ms. On stage a demo begins at the beginning. */
  at?: number
  /** What a link says that led here: the player tells when the run is another one. */
  link?: RunLink
  /** Not on a slide, but on a page of its own. */
  standalone?: boolean
  /** A standalone demo is out of sight: it uses no processor. */
  isHidden?: boolean
}>()

const isActive = props.standalone ? computed(() => !props.isHidden) : useIsSlideActive()
const isPrinted = !props.standalone && useSlideContext().$renderContext.value === 'print'

const initial: RunSpec = props.link?.spec ?? {
  scenario: props.scenario,
  seed: props.seed ?? 1,
  parameters: props.set ?? {},
  ...(props.actions === undefined ? {} : { actions: props.actions }),
  ...(props.protocol === 'lab' ? { lab: labFor(props.scenario) } : {}),
}
const player = usePlayer(initial, isActive)
const lab = computed(() => props.chosenBy ?? player.spec.value.lab)
const stage = props.standalone ? undefined : useStage([player], player, isActive)
const cast = stage && useCast(player, isActive, stage.touch)
provide(nodeNames, cast?.names)
defineExpose({ player, touch: () => stage?.touch() })
const { caption: whoseFile } = useVolunteers(() => lab.value)

/** Those of the scenario that is shown: the slide hears a moment later that it is another one. */
const controls = computed(() => {
  const { parameters, presentation } = player.scenario.value
  return (props.controls ?? presentation.controls).filter((name) => name in parameters)
})
const headline = computed(() => props.headline ?? player.scenario.value.presentation.headline)
const costs = computed(() => props.costs ?? player.scenario.value.presentation.costs)
const isDrawerOpen = ref(false)
const why = shallowRef<{ readonly about: number | SentPacket; readonly byKeyboard: boolean; readonly number: number }>()

/** The key is pressed anywhere, and is a touch all the same. */
function showRecorded(): void {
  stage?.touch()
  void player.showRecorded()
}

function togglePlay(): void {
  stage?.touch()
  player.togglePlay()
}

/** The digits go to the controls; there the arrow keys set the value, and Enter goes back to the deck. */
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
      ...Object.fromEntries([1, 2, 3].map((number) => [number, () => focusControl(number)])),
    },
    isActive,
  )

/** Each question is a new one: a node may be asked again, at another moment. */
function askWhy(about: number | SentPacket, byKeyboard: boolean): void {
  why.value = { about, byKeyboard, number: (why.value?.number ?? 0) + 1 }
}

/** One line of what is going on: for the last row, and for screen readers when the run stands still. */
const status = computed(() => {
  const recording = player.recording.value
  if (recording === undefined) return ''
  const time = player.readout.value
  const definition = player.scenario.value.measures.find(({ name }) => name === headline.value)
  const value = inUnit(recording.measureAt(headline.value, time), definition?.unit ?? '')
  const packets = strings.packetsInFlight(recording.packetsAt(time))
  return strings.status(clock(time), definition?.label ?? headline.value, value, packets)
})

/** Only of the run that the link led to: once something is changed it is another run anyway. */
const difference = computed(() => {
  const recording = player.recording.value
  return recording === undefined || player.spec.value !== initial
    ? undefined
    : differenceFrom(props.link, recording.data)
})
/** What has happened while the slide was shown, and not what it came with. */
const announced = ref('')
watch([player.isPlaying, player.recording], () => {
  if (!player.isPlaying.value) announced.value = isActive.value ? status.value : ''
})
watch(isActive, () => (announced.value = ''))

watch(player.recording, (recording, before) => {
  const at = props.link?.playhead ?? (isPrinted ? props.at : undefined)
  if (before === undefined && recording !== undefined && at !== undefined) player.seek(at)
})
</script>

<template>
  <div
    class="demo"
    :class="{ 'is-standalone': standalone }"
    :aria-busy="!player.isCurrent.value && player.problem.value === undefined"
    :data-events="player.recording.value?.data.events"
    v-bind="stage?.touches"
  >
    <StageNote v-if="stage?.isAlone.value" @follow="stage.follow()" />
    <DemoPicture :player="player" :active="isActive" :view="view" @why="askWhy" />
    <p class="status" aria-hidden="true">{{ status }}</p>
    <div ref="side" class="side">
      <div class="panel grow"><DemoChart :player="player" :measure="headline" /></div>
      <div v-if="costs.length > 0" class="panel"><DemoCosts :player="player" :costs="costs" /></div>
      <div v-if="controls.length > 0" class="panel controls">
        <DemoControl
          v-for="name in controls"
          :key="name"
          :name="name"
          :parameter="player.scenario.value.parameters[name]!"
          :value="player.spec.value.parameters?.[name] ?? player.scenario.value.parameters[name]!.default"
          @change="player.setParameter(name, $event)"
        />
      </div>
    </div>
    <DemoBar
      class="bar"
      :player="player"
      :can-embed="standalone"
      @seed="player.setSeed($event)"
      @more="isDrawerOpen = !isDrawerOpen"
    />
    <DemoDrawer
      v-if="isDrawerOpen"
      :player="player"
      :lab="lab"
      :cast="cast"
      @close="isDrawerOpen = false"
      @why="askWhy"
    />
    <DemoWhy
      v-if="why"
      :key="why.number"
      :player="player"
      :about="why.about"
      :by-keyboard="why.byKeyboard"
      @close="why = undefined"
    />
    <div v-if="player.problem.value" class="problem" role="alert">
      <b>{{ strings.problem }}</b>
      <p>{{ player.problem.value }}</p>
      <p v-if="player.spec.value.lab && player.problem.value !== strings.notLoaded">
        {{ wayOut(player.spec.value.lab) }}
      </p>
      <RetryButton :player="player" />
      <button v-if="!standalone" type="button" @click="player.showRecorded()">{{ strings.showRecorded }}</button>
    </div>
    <DemoWorking
      v-else-if="player.eventsSoFar.value !== undefined"
      class="working"
      :events="player.eventsSoFar.value"
      @stop="player.stop()"
    />
    <p v-if="difference" class="working" role="status">{{ difference }}</p>
    <p v-else-if="player.isRecorded.value" class="working" role="status">{{ strings.isRecorded }}</p>
    <p v-else-if="whoseFile" class="working">{{ whoseFile }}</p>
    <p class="unseen" aria-live="polite">{{ announced }}</p>
  </div>
</template>

<style scoped>
.demo {
  position: relative;
  display: grid;
  width: 100%;
  height: 100%;
  min-height: 0;
  grid-template: minmax(0, 1fr) auto / minmax(0, 1fr) 372px;
  gap: 14px 24px;
}
/* On the network's lower edge, where no node stands. */
.status {
  position: absolute;
  z-index: 1;
  bottom: 66px;
  left: 18px;
  margin: 0 !important;
  color: var(--soft);
  font-size: 18px !important;
  font-variant-numeric: tabular-nums;
  pointer-events: none;
}
.side {
  display: flex;
  min-height: 0;
  flex-direction: column;
  gap: 14px;
}
.panel {
  padding: 12px 18px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--panel);
}
.grow {
  display: flex;
  min-height: 0;
  flex: 1;
}
.bar {
  grid-column: 1 / 3;
}
.problem {
  position: absolute;
  z-index: 3;
  inset: 60px 420px auto 24px;
  padding: 18px 24px;
  border: 2px solid var(--tone-b);
  border-radius: var(--radius);
  background: var(--panel);
  font-size: 20px;
}
.problem p {
  white-space: pre-wrap;
}
.problem button {
  margin-right: 12px;
  padding: 6px 16px;
  border: 1px solid var(--ink);
  border-radius: 8px;
  background: none;
  cursor: pointer;
  font: inherit;
}
.working {
  position: absolute;
  margin: 0 !important;
  inset: 12px auto auto 18px;
  color: var(--soft);
  font-size: 18px !important;
}
/* Beside something else, as on the practice site: the numbers stand under the picture. A slide is no such container. */
@container demo (max-width: 900px) {
  .demo {
    grid-template: minmax(0, 1fr) 180px auto / minmax(0, 1fr);
    gap: 10px;
  }
  .side {
    flex-direction: row;
    gap: 10px;
  }
  .side > .panel {
    min-width: 0;
    flex: 1;
    overflow: auto;
  }
  /* They are all behind "More". */
  .side > .controls {
    display: none;
  }
  .bar {
    grid-column: 1;
  }
  .status {
    display: none;
  }
  .problem {
    inset: 24px 24px auto;
  }
}
</style>
