<!-- The dashboard of an incident lab, for this student's seed and code. It passes its slots on to the dashboard. -->
<script setup lang="ts">
import type { RunSpec } from '@peerlab/engine'
import { nextPageSeed } from '@peerlab/engine/judging'
import { until } from '@vueuse/core'
import { onScopeDispose, ref, watch } from 'vue'
import { drawIncidentSeed, minIncidentSeed, parseIncidentSeed } from '../../course/labs/incident-seed.ts'
import type { RecordingData } from '../../recording/recording.ts'
import type { BoardView } from '../../ui/dashboard/board-view.ts'
import IncidentBoard from '../../ui/dashboard/IncidentBoard.vue'
import { strings as dashboardStrings } from '../../ui/dashboard/strings.ts'
import type { Lab } from '../../ui/labs/code/labs.ts'
import type { RunnableCode } from '../../ui/labs/code/messages.ts'
import { Superseded } from '../../ui/player/run-client.ts'
import { PictureWorker } from './picture/picture-worker.ts'
import { runWith } from './run-place.ts'
import { strings } from './strings.ts'

const { lab, codeNow, isTyping } = defineProps<{
  lab: Lab
  /** Resolves to undefined if the file doesn't compile. */
  codeNow: () => Promise<RunnableCode | undefined>
  /** Changes shortly after the student stops typing. */
  codeVersion: unknown
  isHidden: boolean
  isTyping?: boolean
}>()
const seed = defineModel<number>('seed', { default: drawIncidentSeed })
const view = defineModel<BoardView>('view', { default: () => ({}) })

const seedText = ref(String(seed.value))
watch(seed, () => (seedText.value = String(seed.value)))

function onSeed({ target }: Event): void {
  const input = target as HTMLInputElement
  const typed = parseIncidentSeed(input.value)
  input.setCustomValidity(typed === undefined ? dashboardStrings.invalidSeed(minIncidentSeed) : '')
  if (input.reportValidity()) takePage(typed!)
}

function takePage(next: number): void {
  view.value = { showsMine: view.value.showsMine ?? false }
  seed.value = next
}

const maxEvents = 300_000
/** Starting a sandbox takes longer than a run, so one serves every edit. */
const worker = new PictureWorker()
onScopeDispose(() => worker.dispose())
let preparedCode: RunnableCode

async function runCode(spec: RunSpec): Promise<RecordingData> {
  const result = await worker.draw({ code: preparedCode, request: { spec, calls: [], maxEvents } })
  if (result === undefined) throw new Superseded()
  if (result.problem !== undefined || result.data === undefined) return failAfterTyping(result.problem)
  return result.data.recording
}

async function prepareCode(): Promise<void> {
  // The first attempt also comes up empty if a newer edit supersedes it.
  const code = (await codeNow()) ?? (await codeNow())
  if (code === undefined) return failAfterTyping(strings.run.broken)
  preparedCode = code
  runWith(code)
}

/** Half-typed code is usually broken. The dashboard ignores this error if a newer edit has started another run. */
async function failAfterTyping(problem: string | undefined): Promise<never> {
  await until(() => isTyping).toBe(false)
  throw new Error(problem)
}
</script>

<template>
  <div class="incident-panel" :style="{ '--stale-opacity': isTyping ? 1 : undefined }">
    <IncidentBoard
      v-model:view="view"
      :spec="{ scenario: lab.scenario, seed }"
      :lab="lab.id"
      v-bind="{ codeVersion, prepareCode, runCode, isHidden }"
    >
      <label>
        <span>{{ dashboardStrings.seed }}</span>
        <input v-model="seedText" class="board-control" inputmode="numeric" @change="onSeed" />
      </label>
      <button
        v-if="lab.assignsSeed"
        type="button"
        class="board-control"
        :title="dashboardStrings.newPageTitle"
        @click="takePage(nextPageSeed(seed, drawIncidentSeed))"
      >
        {{ dashboardStrings.newPage }}
      </button>
      <template v-if="$slots['action']" #action="scope"><slot name="action" v-bind="scope" /></template>
      <template #source="scope"><slot name="source" v-bind="scope" /></template>
      <template #footer><slot name="footer" /></template>
    </IncidentBoard>
  </div>
</template>

<style scoped>
.incident-panel {
  overflow: auto;
  min-height: 0;
  flex: 1 1 0;
}
</style>
