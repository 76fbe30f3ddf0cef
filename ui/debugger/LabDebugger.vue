<!-- Replays a run of the student's code, and shows any node's state at any event. -->
<script setup lang="ts">
import type { RunLink } from '@peerlab/engine'
import { computed, onMounted, reactive, ref, useTemplateRef } from 'vue'
import { splitCode } from '../../course/labs/code-spans.ts'
import { formatMs } from '../../recording/debugger/describe-call.ts'
import DemoNetwork from '../views/network/DemoNetwork.vue'
import RetryButton from '../demo/RetryButton.vue'
import LabIcon from '../labs/LabIcon.vue'
import PaneDivider from '../page/PaneDivider.vue'
import { strings as playerStrings } from '../player/strings.ts'
import { usePlayer } from '../player/use-player.ts'
import { spacedPlaces } from './spaced-places.ts'
import StepList from './StepList.vue'
import StepView from './StepView.vue'
import { strings } from './strings.ts'
import { useDebugger } from './use-debugger.ts'
import './debugger.css'

const { link } = defineProps<{ link: RunLink }>()

const player = usePlayer(link.spec, ref(true), undefined, { stopsAtFailure: true })
const { labNodes, start, node, steps, index, shown, problem, goTo, goToStep, select } = useDebugger(player, link)

const size = computed(() => player.recording.value?.data.size ?? 0)
const failingEvent = computed(() =>
  link.failure !== undefined && link.playhead !== undefined ? start.value : undefined,
)
/** The failure message, split into parts so that each mention of a node can be rendered as a button. */
const failureParts = computed(() =>
  (link.failure ?? '').split(/\b(node \d+)\b/).map((text, i) => {
    const named = i % 2 === 1 ? Number(text.slice('node '.length)) : Infinity
    return { text, node: named < size.value ? named : undefined }
  }),
)
const choices = computed(() => [...new Set([...(labNodes.value ?? []), node.value ?? 0])].sort((a, b) => a - b))
const notice = computed(() => {
  if (labNodes.value?.length === 0) return strings.noLabCode
  if (node.value === undefined) return strings.loading
  if (steps.value?.length === 0) return strings.isBuiltIn(node.value)
  if (steps.value !== undefined && index.value < 0) return strings.hasNotStarted(node.value)
  return shown.value?.step.node === node.value ? undefined : strings.loading
})

/** The network pane's share of the debugger, in percent. */
const initialSize = { width: 42, height: 45 }
const networkSize = reactive({ ...initialSize })
const paneSizes = computed(() => ({
  '--left': `${networkSize.width}%`,
  '--top': `${networkSize.height}fr`,
  '--bottom': `${100 - networkSize.height}fr`,
}))

const root = useTemplateRef('root')
onMounted(() => root.value?.focus({ preventScroll: true }))

/** The clicked button may disappear, and the keys only work while the focus is inside the debugger. */
function keepFocus(): void {
  root.value?.focus({ preventScroll: true })
}

function onKey(event: KeyboardEvent): void {
  const { key, target, altKey, ctrlKey, metaKey, defaultPrevented } = event
  if (altKey || ctrlKey || metaKey || defaultPrevented) return
  if (target instanceof HTMLInputElement || target instanceof HTMLSelectElement) return
  const last = (steps.value?.length ?? 0) - 1
  const earlier = index.value - 1
  const later = index.value + 1
  const next = { ArrowUp: earlier, ArrowLeft: earlier, ArrowDown: later, ArrowRight: later, Home: 0, End: last }[key]
  if (next === undefined) return
  event.preventDefault()
  goToStep(next)
}
</script>

<template>
  <section
    ref="root"
    class="lab-debugger debugger-panel"
    data-keeps-focus
    tabindex="-1"
    :aria-label="strings.name"
    @keydown="onKey"
  >
    <p v-if="link.failure" class="failure" tabindex="0">
      <b>{{ `${strings.failed}: ` }}</b>
      <template v-for="(part, i) of failureParts" :key="i">
        <button v-if="part.node !== undefined" type="button" class="link" @click="select(part.node)">
          {{ part.text }}
        </button>
        <template v-else>
          <component
            :is="kind === 'prose' ? 'span' : 'code'"
            v-for="({ kind, text }, j) of splitCode(part.text)"
            :key="j"
            >{{ text }}</component
          >
        </template>
      </template>
      <span v-if="link.playhead === undefined" class="soft note">{{ strings.noFailingEvent }}</span>
    </p>
    <div v-if="player.problem.value ?? problem" class="failure" role="alert">
      <p>{{ player.problem.value ?? problem }}</p>
      <RetryButton class="control" :player="player" />
    </div>
    <div class="controls">
      <select
        class="control"
        :aria-label="strings.selectNode"
        :value="node"
        @change="select(Number(($event.target as HTMLSelectElement).value))"
      >
        <option v-for="each of choices" :key="each" :value="each">{{ strings.node(each) }}</option>
      </select>
      <button
        type="button"
        class="control"
        :aria-label="strings.previous"
        :title="strings.keys"
        :aria-disabled="index <= 0"
        @click="goToStep(index - 1)"
      >
        <LabIcon name="up" />
      </button>
      <button
        type="button"
        class="control"
        :aria-label="strings.next"
        :title="strings.keys"
        :aria-disabled="index + 1 >= (steps?.length ?? 0)"
        @click="goToStep(index + 1)"
      >
        <LabIcon name="down" />
      </button>
      <span class="soft position" :aria-live="player.isPlaying.value ? 'off' : 'polite'">
        {{ steps && index >= 0 ? strings.position(index, steps.length) : '' }}
      </span>
      <button v-if="failingEvent" type="button" class="control" @click="goTo(failingEvent)">
        {{ strings.toFailure }}
      </button>
    </div>
    <div class="panes" :style="paneSizes">
      <div class="network">
        <DemoNetwork :player="player" active :place="spacedPlaces" is-selecting :selection="node" @select="select" />
      </div>
      <PaneDivider
        v-model="networkSize.height"
        class="row-divider"
        orientation="horizontal"
        :initial="initialSize.height"
        :aria-label="strings.resizeRows"
      />
      <StepList
        class="pane events"
        :aria-label="strings.events(node ?? 0)"
        :steps="steps ?? []"
        :index="index"
        :failing-event="failingEvent?.event"
        @go="(goToStep($event), keepFocus())"
      />
      <PaneDivider
        v-model="networkSize.width"
        class="column-divider"
        orientation="vertical"
        :initial="initialSize.width"
        :aria-label="strings.resizeColumns"
      />
      <div class="pane detail" tabindex="0">
        <p v-if="notice" class="soft" role="status">{{ player.problem.value ? '' : notice }}</p>
        <StepView v-else-if="shown" :step="shown.step" :detail="shown.detail" @go="(goTo($event), keepFocus())" />
      </div>
    </div>
    <div class="controls">
      <button type="button" class="control play" @click="player.togglePlay()">
        {{ player.isPlaying.value ? playerStrings.pause : playerStrings.play }}
      </button>
      <input
        type="range"
        min="0"
        step="any"
        :max="player.end.value"
        :value="player.playhead.value"
        :aria-label="playerStrings.timeline"
        :aria-valuetext="formatMs(player.readout.value)"
        @input="player.seek(Number(($event.target as HTMLInputElement).value))"
      />
      <span class="soft clock">{{ formatMs(player.readout.value) }}</span>
      <slot />
    </div>
  </section>
</template>
