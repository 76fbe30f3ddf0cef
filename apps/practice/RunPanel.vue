<!-- Plays a simulation in which every node runs the student's code. -->
<script setup lang="ts">
import { findScenario, isIncident, type RunLink } from '@peerlab/engine'
import { shallowRef, useTemplateRef, watch } from 'vue'
import Demo from '../../ui/demo/Demo.vue'
import IncidentBoard from '../../ui/dashboard/IncidentBoard.vue'
import LabDebugger from '../../ui/debugger/LabDebugger.vue'
import { strings as debuggerStrings } from '../../ui/debugger/strings.ts'
import CodeText from './CodeText.vue'
import { strings } from './strings.ts'

const { run, number, isDebugging } = defineProps<{
  run: RunLink
  /** Changing this number starts a new run. */
  number: number
  /** True to start in the debugger instead of the player. */
  isDebugging: boolean
  /** True if the file was edited after the run started. */
  isOutdated: boolean
}>()
defineEmits<{ again: [] }>()

/** The run to show in the debugger, which replaces the player while it's open. */
const debugged = shallowRef<RunLink>()
watch(
  () => number,
  () => (debugged.value = run.spec.lab !== undefined && isDebugging ? run : undefined),
  { immediate: true },
)

const demo = useTemplateRef('demo')
function debugRun(): void {
  const { spec, playhead } = demo.value!.player
  const isSameFailure = run.failure !== undefined && spec.value === run.spec
  debugged.value = isSameFailure ? run : { spec: spec.value, playhead: playhead.value || undefined }
}
</script>

<template>
  <div v-if="isIncident(findScenario(run.spec.scenario))" class="run-panel has-dashboard">
    <p>
      <CodeText :text="run.failure ?? ''" />
      <button v-if="isOutdated" type="button" class="button" @click="$emit('again')">{{ strings.run.again }}</button>
    </p>
    <IncidentBoard :key="number" :spec="run.spec" :lab="run.spec.lab" />
  </div>
  <div v-else-if="debugged" class="run-panel">
    <LabDebugger :key="number" :link="debugged">
      <button v-if="isOutdated" type="button" class="control" @click="$emit('again')">{{ strings.run.again }}</button>
      <button type="button" class="control" @click="debugged = undefined">{{ debuggerStrings.close }}</button>
    </LabDebugger>
  </div>
  <div v-else class="run-panel">
    <p>
      <CodeText :text="run.failure ?? (run.spec.lab ? strings.run.own : strings.run.course)" />
      <button v-if="isOutdated" type="button" class="button" @click="$emit('again')">{{ strings.run.again }}</button>
      <button v-if="run.spec.lab" type="button" class="button" @click="debugRun">{{ debuggerStrings.open }}</button>
    </p>
    <div class="stage">
      <div class="slide"><Demo ref="demo" :key="number" standalone :scenario="run.spec.scenario" :link="run" /></div>
    </div>
  </div>
</template>

<style scoped>
.run-panel {
  display: flex;
  height: 100%;
  flex-direction: column;
  gap: 8px;
  padding: 12px 16px;
}
.has-dashboard:not(:has(.lab-debugger)) {
  height: auto;
  background: var(--paper);
}
p .button {
  margin-left: 8px;
}
p {
  overflow: auto;
  max-height: 84px;
  flex: none;
  margin: 0;
}
.stage {
  position: relative;
  min-height: 0;
  flex: 1;
}
/* Views are laid out in slide pixels, so scale them down the same way a slide is scaled. */
.slide {
  --scale: 0.78;

  position: absolute;
  width: calc(100% / var(--scale));
  height: calc(100% / var(--scale));
  container: demo / inline-size;
  transform: scale(var(--scale));
  transform-origin: 0 0;
}
/* See small-screen.css. */
@media (max-width: 900px) {
  .run-panel {
    height: auto;
    padding: 8px 8px 0;
    background: var(--paper);
  }
  .slide {
    position: static;
    width: auto;
    height: auto;
    container-type: normal;
    transform: none;
  }
}
</style>
