<!-- Steps through a failure's diagram, and shows what changed at the selected event. -->
<script setup lang="ts">
import type { RunLink } from '@peerlab/engine'
import type { SequenceFigure } from '@peerlab/engine/judging'
import { computed, inject, ref, watch } from 'vue'
import { sendingLine } from '../../../course/failures/failure-html.ts'
import { formatTime } from '../../../course/failures/strings.ts'
import ChangedValues from '../../../ui/debugger/ChangedValues.vue'
import { sourceViewerKey } from '../../../ui/debugger/source-viewer.ts'
import StepView from '../../../ui/debugger/StepView.vue'
import { strings as debuggerStrings } from '../../../ui/debugger/strings.ts'
import LabIcon from '../../../ui/labs/LabIcon.vue'
import CodeText from '../CodeText.vue'
import type { Failure } from './failure.ts'
import SequenceDiagram from './SequenceDiagram.vue'
import StateRows from './StateRows.vue'
import { strings } from './strings.ts'
import { useEventDetail } from './use-event-detail.ts'
import '../../../ui/debugger/debugger.css'

const { failure, figure } = defineProps<{ failure: Failure; figure: SequenceFigure }>()
const emit = defineEmits<{ debug: [link: RunLink] }>()

const { events, messages, nodes, timers } = figure
/** A check that calls the student's methods directly has no simulation whose state we could show. */
const hasState = events.some(({ event }) => event !== undefined)
const marked =
  messages.find(({ fault }) => fault)?.sentAt ??
  timers?.find(({ fault }) => fault)?.setAt ??
  events.findIndex(({ fault }) => fault)
const lastRow = marked < 0 ? events.length - 1 : marked
const stateRow = events.findIndex(({ event }) => event !== undefined && event === failure.diagram?.state?.event)
/** No code runs at a deadline, so we open at the event before it. */
const symptomRow = events[lastRow]!.kind === 'deadline' ? Math.max(0, lastRow - 1) : lastRow
const faultRow = stateRow < 0 ? symptomRow : stateRow
const index = ref(faultRow)
const row = computed(() => events[index.value]!)
const { shown, notice } = useEventDetail(failure, () => row.value)
const isExpanded = ref(false)
const faultState = failure.diagram?.state
const showsFaultState = computed(() => faultState !== undefined && index.value === faultRow)
/** Until the student starts to step, the card shows only state that bears on the fault. */
const hasStepped = ref(false)
watch(index, () => (hasStepped.value = true))

function move(step: number): void {
  if (events[index.value + step] !== undefined) index.value += step
}

function debugAt(node: number, playhead: number, event: number | undefined): void {
  if (failure.link !== undefined) emit('debug', { spec: failure.link.spec, node, playhead, event })
}

// At the fault, the editor marks only the responsible line.
const viewer = inject(sourceViewerKey, undefined)
watch(shown, (current, _, onCleanup) => {
  if (viewer && current && index.value !== faultRow) onCleanup(viewer.follow(current.detail))
})
</script>

<template>
  <div class="sequence-debugger" @keydown.up.prevent="move(-1)" @keydown.down.prevent="move(1)">
    <SequenceDiagram
      v-model="index"
      :figure="figure"
      :line="failure.diagram && sendingLine(failure.diagram)"
      @node="debugAt($event, row.time, row.event)"
    />
    <div class="event-card panel">
      <div class="bar">
        <p>
          <b>{{ nodes.find(({ node }) => node === row.node)?.label }}</b>
          <span>{{ strings.at(formatTime(row.time)) }}</span>
          <span v-if="shown">{{ `: ${shown.step.title}` }}</span>
        </p>
        <span class="soft position">{{ debuggerStrings.position(index, events.length) }}</span>
        <button type="button" class="button" :aria-label="debuggerStrings.previous" @click="move(-1)">
          <LabIcon name="up" />
        </button>
        <button type="button" class="button" :aria-label="debuggerStrings.next" @click="move(1)">
          <LabIcon name="down" />
        </button>
      </div>
      <div
        v-if="hasState && (faultState || hasStepped || isExpanded)"
        class="state debugger-panel"
        :class="{ 'is-expanded': isExpanded, 'is-stepping': hasStepped }"
        tabindex="0"
        @keydown.up.down.stop
      >
        <div v-if="faultState" class="fault-state" :class="{ 'is-hidden': !showsFaultState }">
          <p v-if="stateRow < 0" class="soft"><CodeText :text="faultState.title" /></p>
          <StateRows :rows="faultState.rows" />
        </div>
        <div v-if="isExpanded || !showsFaultState" class="event-state">
          <p v-if="!shown" class="soft">{{ notice }}</p>
          <StepView v-else-if="isExpanded" v-bind="shown" @go="debugAt($event.node, $event.time, $event.event)" />
          <ChangedValues v-else :detail="shown.detail" />
        </div>
      </div>
      <div class="more">
        <button
          v-if="hasState"
          type="button"
          class="quiet soft"
          :aria-expanded="isExpanded"
          @click="isExpanded = !isExpanded"
        >
          <LabIcon :name="isExpanded ? 'down' : 'right'" />
          <span>{{ strings.everything }}</span>
        </button>
        <slot />
      </div>
    </div>
  </div>
</template>

<style scoped>
.sequence-debugger {
  display: flex;
  flex-direction: column;
  gap: 6px;
}
.sequence-diagram {
  flex: 1;
}
.event-card {
  display: flex;
  flex-direction: column;
}
.bar,
.more {
  display: flex;
  align-items: center;
  padding: 3px 6px 3px 16px;
  gap: 0 6px;
}
.bar {
  border-bottom: 1px solid var(--hairline);
}
.bar p {
  overflow: hidden;
  flex: 1;
  margin: 0;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.bar p::first-letter {
  text-transform: uppercase;
}
.position {
  margin-right: 6px;
}
@media (max-width: 500px) {
  .bar p {
    line-height: 1.25;
    white-space: normal;
  }
}
.bar .button {
  width: 32px;
  padding: 3px 0;
}
/* The state at the fault sets the height even while it's hidden, which keeps the diagram still during stepping. */
.state {
  position: relative;
  overflow: auto;
  padding: 6px 16px 2px;
}
.is-stepping {
  min-height: 52px;
}
.event-state > .changed-values :deep(li) {
  display: block;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.fault-state {
  font-size: 14px;
}
.is-expanded > .fault-state {
  margin-bottom: 10px;
}
.is-hidden {
  visibility: hidden;
}
.is-expanded > .is-hidden {
  display: none;
}
.state:not(.is-expanded) > .event-state {
  position: absolute;
  inset: 6px 16px 0;
}
.is-expanded {
  height: 32vh;
}
.more {
  flex-wrap: wrap;
  justify-content: space-between;
  padding: 3px 16px 4px 14px;
  font-size: 14px;
}
</style>
