<!-- Lets the audience pick one of the lab's briefs and watch the student's design for it run. -->
<script setup lang="ts">
import { useIsSlideActive, useSlideContext } from '@slidev/client'
import { Demo } from '@peerlab/ui/components'
import { computed, nextTick, onMounted, onScopeDispose, ref, shallowRef, watch } from 'vue'
import { briefs, type Brief } from '../../../labs/15-design/contract/briefs.ts'
import { runKey } from '../../../recording/beats.ts'
import { demoEntry, labEntry } from '../../../stage/protocol/messages.ts'
import { fileOf } from '../../../ui/labs/labs.ts'
import { RunClient, Superseded } from '../../../ui/player/run-client.ts'
import { wayOut } from '../../../ui/player/run-place.ts'
import { room } from '../../../ui/room/room-state.ts'
import type { StageState } from '../../../ui/demo/presented/stage-state.ts'
import { isServed } from '../../../ui/room/served.ts'
import { startingRun, briefOf, designFrom, beatsOf, displayByBrief, resultsOf, values, type Design } from './designs.ts'

const describeNoDesign = (file: string): string =>
  `You have no design yet, so this run uses the default settings. Adjust them, paste the run’s link into ${file}, and save.`

const lab = '15-design'
const isActive = useIsSlideActive()
const demo = ref<InstanceType<typeof Demo>>()
const { $page, $renderContext } = useSlideContext()
const presenterBrief = computed(() => {
  const spec = room.get(demoEntry($page.value))?.specs[0]
  return spec && briefOf(spec)
})
const brief = shallowRef(presenterBrief.value ?? briefs[0]!)
watch(presenterBrief, (next) => (brief.value = next ?? brief.value))
const shown = computed(() => displayByBrief[brief.value.id]!)

const designs = shallowRef<{ readonly [brief: string]: Design }>({})
/** The error message if calling the lab file's `design` function failed. */
const loadError = ref<string>()
const problem = computed(() => loadError.value ?? designs.value[brief.value.id]?.problem)
const noDesign = isServed
  ? describeNoDesign(fileOf(lab))
  : 'This run uses the design brief’s default settings. To see your own designs, run npx peerlab start futures on your computer.'

const spec = computed(() => designs.value[brief.value.id]?.spec ?? startingRun(brief.value))

let client: RunClient | undefined
onScopeDispose(() => client?.dispose())

/** Loads every design in a dedicated worker, in case the lab file has an infinite loop. */
async function loadDesigns(): Promise<void> {
  client?.dispose()
  const currentClient = new RunClient()
  client = currentClient
  try {
    const replies = await currentClient.call({ lab, function: 'design', arguments: briefs.map(({ id }) => id) })
    designs.value = Object.fromEntries(briefs.map((each, i) => [each.id, designFrom(each, replies[i]!)]))
    loadError.value = undefined
  } catch (error) {
    if (!(error instanceof Superseded)) loadError.value = error instanceof Error ? error.message : String(error)
  } finally {
    currentClient.dispose()
  }
}

/** A demo's beats are fixed, so each run gets a new demo, which starts out following the presenter's state. */
async function pick(next: Brief): Promise<void> {
  brief.value = next
  if (room.leads.value) {
    const state: StageState = { specs: [spec.value], playhead: 0, isPlaying: false, speed: 1, beat: 0 }
    room.say(demoEntry($page.value), state)
  } else {
    await nextTick()
    demo.value?.touch()
    demo.value?.player.show(spec.value, 0)
  }
}

/** The version of the lab file that we last loaded. */
let loadedVersion: unknown = null
async function reloadIfChanged(): Promise<void> {
  const version = room.get(labEntry(lab))
  if (!isActive.value || version === loadedVersion) return
  const isFirst = loadedVersion === null
  loadedVersion = version
  await loadDesigns()
  if (!isFirst && room.leads.value) await pick(brief.value)
}

onMounted(() => {
  watch([isActive, () => room.get(labEntry(lab))], () => void reloadIfChanged(), { immediate: true })
})
</script>

<template>
  <div class="designs" :class="{ 'is-slide': $renderContext !== 'page' }">
    <div class="briefs">
      <button
        v-for="each in briefs"
        :key="each.id"
        type="button"
        class="theme-button"
        :aria-pressed="each === brief"
        @click="pick(each)"
      >
        {{ each.id }}
      </button>
    </div>
    <p v-if="problem" class="problem" role="alert">{{ `${problem}\n${wayOut(lab)}` }}</p>
    <p v-else-if="problem === ''" class="problem hint" role="status">{{ noDesign }}</p>
    <Demo
      ref="demo"
      :key="runKey(spec)"
      class="run"
      :class="{ 'is-standalone': $renderContext === 'page' }"
      :scenario="spec.scenario"
      :link="{ spec }"
      :beats="beatsOf(brief, spec)"
      arrange="panels"
      :values="values"
      :chosen-by="lab"
      :view="shown.view"
      :results="resultsOf(brief)"
      :controls="shown.controls"
    />
  </div>
</template>

<style scoped>
.designs {
  display: flex;
  min-height: 0;
  flex-direction: column;
  gap: 10px;
}
.briefs {
  display: flex;
  gap: 10px;
}
.is-slide:has(.hides-controls) :is(.briefs, .hint) {
  display: none;
}
button[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}
.designs p {
  margin: 0 !important;
  font-size: var(--chart-font, 18px) !important;
  line-height: 1.3;
}
.problem {
  color: var(--tone-bad);
  white-space: pre-wrap;
}
.run :deep(.beat-results) {
  --amount: 44px;
}
.run {
  flex: 1;
}
</style>
