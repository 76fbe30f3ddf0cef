<!-- Compares the lab's `diagnosis()` with what happened in the run. -->
<script setup lang="ts">
import type { Incident } from '@peerlab/engine'
import { debrief, type Debrief, type Diagnosis } from '@peerlab/engine/judging'
import { onMounted, onScopeDispose, ref, shallowRef } from 'vue'
import { RunClient } from '../player/run-client.ts'
import DebriefTimeline from './DebriefTimeline.vue'
import PostmortemText from './PostmortemText.vue'
import { strings } from './strings.ts'

const {
  scenario,
  seed,
  mitigation = '',
  lab,
  prepareCode,
} = defineProps<{
  scenario: Incident
  /** Default: the seed in the diagnosis. */
  seed?: number | undefined
  /** The commands to replay if the diagnosis has none. */
  mitigation?: string
  lab?: string | undefined
  prepareCode?: (() => Promise<void> | void) | undefined
}>()

const client = new RunClient()
onScopeDispose(() => client.dispose())
const result = shallowRef<Debrief>()
const problem = ref<string>()

async function readDiagnosis(): Promise<Diagnosis> {
  if (lab === undefined) return {}
  await prepareCode?.()
  const reply = (await client.call({ lab, function: 'diagnosis', arguments: [null] }))[0]!
  if (!reply.ok) throw new Error(`diagnosis() failed: ${reply.error.message}`)
  return (reply.value ?? {}) as Diagnosis
}

onMounted(async () => {
  try {
    const given = await readDiagnosis()
    const stated = given['seed'] as number
    const isOtherSeed = seed !== undefined && Boolean(stated) && stated !== seed
    if (isOtherSeed) problem.value = strings.debrief.otherSeed(stated)
    const answers = isOtherSeed ? {} : given
    // This only runs the built-in node, so it doesn't need a worker.
    result.value = debrief(scenario, seed ?? stated, { ...answers, mitigation: answers['mitigation'] || mitigation })
  } catch (error) {
    problem.value = strings.debrief.unavailable((error as Error).message.replace(/\.$/, ''))
  }
})
</script>

<template>
  <section class="debrief-panel" :aria-label="strings.debrief.title">
    <div>
      <h2>{{ strings.debrief.title }}</h2>
      <p v-if="problem" role="alert">{{ problem }}</p>
      <p v-else-if="!result" role="status">{{ strings.loading }}</p>
      <p v-for="answer of result?.answers" :key="answer.question">
        <span>{{ answer.question }}</span> <b>{{ answer.actual }}</b> <span>{{ strings.debrief.verdict(answer) }}</span>
      </p>
      <DebriefTimeline v-if="result" class="timeline" :debrief="result" />
    </div>
    <div v-if="result"><PostmortemText :postmortem="result.postmortem" /></div>
  </section>
</template>

<style scoped>
.debrief-panel {
  display: grid;
  overflow: auto;
  font-size: 15px;
  gap: 0 40px;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 30em), 1fr));
}
h2 {
  margin: 12px 0;
  font-size: 20px;
}
p {
  margin: 2px 0;
}
.timeline {
  margin-top: 12px;
}
</style>
