<!-- Explains a failed check with one sentence and one figure. The slot leads back to the picture. -->
<script setup lang="ts">
import type { RunLink } from '@peerlab/engine'
import { formatExcerpt } from '@peerlab/engine/judging'
import { computed, ref, watch } from 'vue'
import { describeCommands } from '../../../ui/labs/code/commands.ts'
import LabIcon from '../../../ui/labs/LabIcon.vue'
import CodeText from '../CodeText.vue'
import StatusMark from '../steps/StatusMark.vue'
import CallList from './CallList.vue'
import { sentenceOf, type Failure } from './failure.ts'
import MeasurementChart from './MeasurementChart.vue'
import SequenceDebugger from './SequenceDebugger.vue'
import { strings } from './strings.ts'

const { failure } = defineProps<{ failure: Failure; isOutdated?: boolean }>()
const emit = defineEmits<{ debug: [link: RunLink] }>()

/** A longer sentence gets smaller type, to leave room for the figure. */
const maxLargeSentenceLength = 110

const diagram = computed(() => failure.diagram)
const figure = computed(() => failure.diagram?.figure)
const figureKey = ref(0)
watch(figure, () => figureKey.value++)
</script>

<template>
  <div class="failure-pane">
    <div>
      <div class="thumbnail"><slot /></div>
      <p class="verdict">
        <StatusMark :passed="false" />
        <b>{{ failure.heading }}</b>
        <span class="soft">{{ isOutdated ? strings.outdated : diagram?.setting }}</span>
      </p>
      <p class="sentence" :class="{ 'is-long': sentenceOf(failure).length > maxLargeSentenceLength }">
        <template v-if="diagram">
          <CodeText :text="diagram.sentence.should + strings.but" />
          <b><CodeText :text="`${diagram.sentence.but}.`" /></b>
        </template>
        <span v-else>{{ failure.message }}</span>
      </p>
      <p v-if="diagram?.note" class="note soft"><CodeText :text="describeCommands(diagram.note)" /></p>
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
      <MeasurementChart v-if="figure?.kind === 'measurement'" class="drawing" :figure="figure" />
      <CallList v-else-if="figure?.kind === 'calls'" class="drawing" :figure="figure" />
      <pre v-if="failure.logs">{{ formatExcerpt(failure.logs).join('\n') }}</pre>
      <button v-if="failure.link" type="button" class="quiet replay" @click="emit('debug', failure.link)">
        <LabIcon name="play" /><span>{{ strings.replay }}</span>
      </button>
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
.thumbnail {
  margin-left: 10px;
  float: right;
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
  color: var(--tone-b);
}
.sentence {
  margin: 4px 0;
  font-size: 21px;
  line-height: 1.35;
}
.is-long {
  font-size: 18px;
}
.is-long b {
  font-weight: 600;
}
.drawing {
  flex: 1;
}
.replay {
  align-self: end;
}
</style>
