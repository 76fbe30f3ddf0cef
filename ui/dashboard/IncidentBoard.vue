<!-- Runs an incident and shows its dashboard, either as it originally happened or with a lab's current code. -->
<script setup lang="ts">
import { type RunSpec } from '@peerlab/engine'
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { formatTime } from '../../recording/telemetry/format.ts'
import LabDebugger from '../debugger/LabDebugger.vue'
import type { BoardView } from './board-view.ts'
import BoardMenu from './BoardMenu.vue'
import DebriefPanel from './DebriefPanel.vue'
import MitigationConsole from './MitigationConsole.vue'
import RunClock from './RunClock.vue'
import { strings } from './strings.ts'
import TelemetryBoard from './TelemetryBoard.vue'
import { useIncident } from './use-incident.ts'
import type { RunCode } from './use-telemetry.ts'

const props = defineProps<{
  /** The run to show. If it has a `lab`, the dashboard opens with that lab's code. */
  spec: RunSpec
  /** The lab whose code the user can run and debug. Without one, only the original incident is available. */
  lab?: string | undefined
  /** Changing this value reruns the lab's code. */
  codeVersion?: unknown
  /** Called before the lab's code runs. It may throw an error that's meant for the user. */
  prepareCode?: () => Promise<void>
  /** Runs the lab's code, for a page that can do so without starting a worker each time. */
  runCode?: RunCode
  /** Postpones runs while the dashboard is out of view. */
  isHidden?: boolean
  isSlide?: boolean
}>()
const view = defineModel<BoardView>('view', { default: () => ({}) })
const {
  scenario,
  takesCommands,
  commands,
  now,
  showsMine,
  conditions,
  allConditions,
  shown,
  problem,
  telemetry,
  isStale,
  altersOutage,
  shadesOriginal,
  baseline,
  debugged,
  nodeNames,
  debuggerProblem,
  openDebugger,
} = useIncident(props, view)

const change = (changed: BoardView): void => {
  view.value = { ...view.value, ...changed }
}
const incident = computed(() => (takesCommands.value && !props.isSlide ? scenario.value?.incident : undefined))
const runLabel = computed(
  () =>
    `${strings.seed} ${props.spec.seed} · ${showsMine.value ? strings.runs.mine : strings.runs.original} · ${conditions.value as string}`,
)
const fleet = computed(() => telemetry.value?.nodes.map(({ name }) => name) ?? [])
const debugNode = computed(
  () => telemetry.value?.nodes.find(({ name }) => name === view.value.node) ?? telemetry.value?.nodes[0],
)
const debugTime = computed(() => view.value.pinnedTime ?? telemetry.value?.alert?.firedAt ?? 0)

const showsDebrief = ref(false)
const root = useTemplateRef('root')
function goBack(): void {
  debugged.value = undefined
  showsDebrief.value = false
  void nextTick(() => root.value?.querySelector<HTMLElement>('.board-menu summary')?.focus())
}
</script>

<template>
  <section
    ref="root"
    class="incident-board"
    :class="{ 'is-stale': isStale }"
    :aria-label="strings.name"
    :aria-busy="shown.isRunning.value || (!telemetry && !problem)"
  >
    <template v-if="debugged">
      <LabDebugger :link="debugged">
        <button type="button" class="control" @click="goBack">{{ strings.back }}</button>
      </LabDebugger>
      <small class="board-note"
        >{{ strings.nodeNames }}: {{ nodeNames.map((name, node) => `${node}\u00a0${name}`).join(', ') }}</small
      >
    </template>
    <template v-else-if="showsDebrief && scenario">
      <button type="button" class="board-control back" @click="goBack">{{ strings.back }}</button>
      <DebriefPanel v-bind="{ scenario, lab, prepareCode }" :seed="spec.seed" :mitigation="commands.join()" />
    </template>
    <template v-else>
      <div v-if="problem ?? debuggerProblem" class="board-problem" role="alert">
        <span>{{ problem ?? debuggerProblem }}</span>
        {{ ' ' }}
        <button v-if="problem" type="button" class="board-control" @click="shown.retry()">{{ strings.retry }}</button>
      </div>
      <TelemetryBoard v-if="telemetry" v-model:view="view" v-bind="{ telemetry, baseline, now, isSlide }" ends-now>
        <RunClock v-if="incident" v-bind="{ incident, now }" @seek="change({ now: $event })" />
        <component :is="isSlide ? 'div' : BoardMenu">
          <div v-if="lab !== undefined" class="board-switch" role="group" :aria-label="strings.runs.label">
            <button
              v-for="isMine of [false, true]"
              :key="String(isMine)"
              type="button"
              class="board-control"
              :aria-pressed="showsMine === isMine"
              @click="change({ showsMine: isMine })"
            >
              {{ isMine ? strings.runs.mine : strings.runs.original }}
            </button>
          </div>
          <template v-if="!isSlide">
            <label v-if="showsMine" :title="strings.compareTitle"
              ><span>{{ strings.compare }}</span> <input v-model="shadesOriginal" type="checkbox"
            /></label>
            <label>
              <span>{{ strings.conditions }}</span>
              <select
                class="board-control"
                :value="conditions"
                @change="change({ conditions: ($event.target as HTMLSelectElement).value })"
              >
                <option v-for="each of allConditions" :key="each">{{ each }}</option>
              </select>
            </label>
            <slot />
            <button v-if="now && view.now" type="button" class="board-control" @click="change({ now: undefined })">
              {{ strings.clock.rewind }}
            </button>
            <button v-if="now" type="button" class="board-control" @click="change({ now: telemetry.durationMs })">
              {{ strings.clock.finish }}
            </button>
            <button
              v-if="lab !== undefined && debugNode"
              type="button"
              class="board-control"
              :title="strings.debugTitle(debugNode.name)"
              @click="openDebugger(debugNode, debugTime)"
            >
              {{ strings.debug(formatTime(debugTime)) }}
            </button>
            <button
              v-if="scenario?.incident.mitigations"
              type="button"
              class="board-control"
              @click="showsDebrief = true"
            >
              {{ strings.debrief.open }}
            </button>
          </template>
        </component>
        <span v-if="!isSlide" class="board-note run-label">{{ runLabel }}</span>
        <template #action>
          <slot
            name="action"
            :alters-outage="altersOutage"
            :now="now"
            :fleet="fleet"
            :nodes="[...new Set([...fleet, ...nodeNames.toSorted()])]"
          >
            <div v-if="incident && !$slots['action']" class="board-card board-action board-form">
              <b class="panel-title">{{ strings.console.title }}</b>
              <MitigationConsole v-bind="{ incident, commands, now }" :target="view.highlighted" @change="change" />
            </div>
          </slot>
        </template>
        <template #source="{ title }"><slot name="source" :title="title" /></template>
        <template #footer><slot name="footer" /></template>
      </TelemetryBoard>
      <div v-else-if="!problem" class="board-loading" role="status">
        {{ isHidden ? strings.name : strings.loading }}
      </div>
    </template>
  </section>
</template>

<style scoped>
.incident-board {
  display: flex;
  flex-direction: column;
  height: 100%;
  gap: 8px;
}
.back {
  align-self: start;
}
.telemetry-board,
.debrief-panel {
  min-height: 0;
  flex: auto;
}
/* A chapter has no height of its own for the debugger to fill. */
.incident-board > .lab-debugger {
  min-height: 420px;
  flex: 1 1 420px;
}
.is-stale :deep(:is(.board-alert, .board-panels, .log-panel)) {
  opacity: var(--stale-opacity, 0.4);
  transition: opacity 0.2s 0.4s;
}
.board-problem {
  position: sticky;
  z-index: 3;
  top: 0;
  padding: 8px 14px;
  border: 2px solid var(--tone-bad);
  border-radius: 10px;
  background: var(--panel);
  font-size: 18px;
  overflow-wrap: anywhere;
  white-space: pre-line;
}
small {
  font-size: 14px;
  line-height: 1.3;
}
.board-loading {
  display: grid;
  min-height: 240px;
  color: var(--soft);
  place-content: center;
}
@media print {
  .board-loading {
    display: none;
  }
}
</style>
