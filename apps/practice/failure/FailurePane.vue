<!-- Explains a failed check with one sentence and one figure. The slot leads back to the picture. -->
<script setup lang="ts">
import type { RunLink } from '@peerlab/engine'
import { formatExcerpt } from '@peerlab/engine/judging'
import { computed, ref, watch } from 'vue'
import { describeCallers } from '../../../course/failures/describe-callers.ts'
import { explanationHtml } from '../../../course/failures/failure-html.ts'
import { failureStyles } from '../../../course/failures/styles.ts'
import { describeCommands } from '../../../ui/labs/code/commands.ts'
import LabIcon from '../../../ui/labs/LabIcon.vue'
import CodeText from '../CodeText.vue'
import StatusMark from '../steps/StatusMark.vue'
import type { Failure } from './failure.ts'
import SequenceDebugger from './SequenceDebugger.vue'
import StateCard from './StateCard.vue'
import StillFigure from './StillFigure.vue'
import { strings } from './strings.ts'

const { failure } = defineProps<{ failure: Failure; isOutdated?: boolean }>()
const emit = defineEmits<{ debug: [link: RunLink] }>()

const explanation = computed(() => {
  const { diagram } = failure
  return diagram && explanationHtml({ ...diagram, note: describeCommands(diagram.note ?? '') })
})
/** The editor marks the line, unless it's in a helper. For an exception, the place is the main clue, so we repeat it. */
const code = computed(() => {
  const { diagram, code: checked } = failure
  const isInMainFile = checked?.name.split('/').at(-1) === diagram?.code?.file
  return diagram?.code?.kind === 'exception' || (checked && !isInMainFile) ? diagram?.code : undefined
})
const state = computed(() => failure.diagram?.state)
const figure = computed(() => failure.diagram?.figure)
const figureKey = ref(0)
watch(figure, () => figureKey.value++)
</script>

<template>
  <div class="failure-pane">
    <Teleport to="head"><component :is="'style'">{{ failureStyles.text }}</component></Teleport>
    <div>
      <div class="back"><slot /></div>
      <p class="verdict">
        <StatusMark :passed="false" />
        <b>{{ failure.heading }}</b>
        <span class="soft">{{ isOutdated ? strings.outdated : failure.diagram?.setting }}</span>
      </p>
      <div v-if="explanation" v-html="explanation.text"></div>
      <p v-else class="message"><CodeText :text="failure.message" /></p>
      <p v-if="code" class="marked soft">
        <code>{{ code.file }}</code>
        <span>{{ strings.marked(code) }}{{ describeCallers(code.callers) }}</span>
      </p>
    </div>
    <SequenceDebugger
      v-if="figure?.kind === 'sequence'"
      :key="figureKey"
      class="drawing"
      v-bind="{ failure, figure }"
      @debug="emit('debug', $event)"
    >
      <button v-if="failure.link" type="button" class="quiet" @click="emit('debug', failure.link)">
        <LabIcon name="play" /><span>{{ strings.replay }}</span>
      </button>
    </SequenceDebugger>
    <template v-else>
      <StillFigure v-if="figure" class="drawing" :figure="figure" />
      <pre v-if="failure.logs">{{ formatExcerpt(failure.logs).join('\n') }}</pre>
      <component :is="state ? StateCard : 'div'" :class="{ replay: !state }" :state>
        <button v-if="failure.link" type="button" class="quiet" @click="emit('debug', failure.link)">
          <LabIcon name="play" /><span>{{ strings.replay }}</span>
        </button>
      </component>
    </template>
  </div>
</template>

<style scoped>
.failure-pane {
  display: flex;
  min-height: 100%;
  flex-direction: column;
  font-size: 15px;
  gap: 6px;
}
.back {
  margin-left: 10px;
  float: right;
  line-height: 28px;
}
p,
pre {
  margin: 0;
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
.verdict {
  display: flex;
  min-height: 28px;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 8px;
}
b {
  color: var(--tone-bad);
}
.message {
  margin: 4px 0;
  font-size: 18px;
  line-height: 1.35;
}
.marked {
  font-size: 14px;
}
.drawing {
  flex: 1;
}
.replay {
  align-self: end;
}
</style>
