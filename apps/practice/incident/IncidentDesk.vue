<!-- Ties an incident's dashboard to the student's work: it shows the current task's run, and that task's one action. -->
<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import type { SourceLine } from '../../../recording/debugger/tracer.ts'
import type { BoardView } from '../../../ui/dashboard/board-view.ts'
import MitigationConsole from '../../../ui/dashboard/MitigationConsole.vue'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import IncidentPanel from '../IncidentPanel.vue'
import type { LabWork } from '../use-work.ts'
import AnswerField from './AnswerField.vue'
import { withoutAnswers } from './diagnosis-source.ts'
import { findMetricSources } from './metric-source.ts'
import { strings } from './strings.ts'
import { useDiagnosis } from './use-diagnosis.ts'
import { useIncidentSeed } from './use-incident-seed.ts'

const { lab, labWork, step } = defineProps<{
  lab: Lab
  labWork: LabWork
  step: number
  isHidden: boolean
  isTyping?: boolean
}>()
const emit = defineEmits<{ restart: []; openTask: []; openCode: [line?: SourceLine] }>()

const { work, code, compileProblem, codeNow } = labWork
const seed = useIncidentSeed(lab, work)
const { incident, answers, otherSeed, commands, answer, startOver } = useDiagnosis(lab, labWork, seed)

// The points were for answers that a reset has just removed.
watch(labWork.isStarter, (isStarter) => isStarter && labWork.change({ passed: [] }))

const task = computed(() => lab.tasks[step])
const questions = computed(() => Object.entries(incident.questions).filter(([, each]) => each.task === task.value?.id))
const isMitigating = computed(() => task.value?.id === 'mitigate' && incident.mitigations !== undefined)
const isFixing = computed(() => task.value !== undefined && questions.value.length === 0 && !isMitigating.value)

/** A new answer doesn't change the run, so it shouldn't start another. */
const nodeCode = computed(() => code.value && withoutAnswers(code.value.source))
const starterCode = withoutAnswers(lab.files.map((name) => lab.starter[name]).join('\n'))

const selection = shallowRef<BoardView>({})
const select = (changed: BoardView): void => {
  selection.value = { ...selection.value, ...changed }
}
/** The diagnosis and the fix are about the outage that nobody responds to. */
const view = computed(() => ({ ...selection.value, commands: isMitigating.value ? commands.value : [] }))
watch([nodeCode, isFixing], ([text = starterCode]) => select({ showsMine: text !== starterCode }), { immediate: true })
watch(
  [task, seed],
  () =>
    select({
      conditions: incident.drills?.find((drill) => drill === task.value?.id) ?? 'incident',
      now: isFixing.value ? incident.durationMs : undefined,
    }),
  { immediate: true },
)

function onCommands({ commands: next = [], now }: BoardView): void {
  answer({ mitigation: next.join(', ') })
  select({ now, conditions: 'incident' })
}

const isInstrumented = starterCode.includes('instrument(')
function addGraph(): void {
  const handlers = lab.files.flatMap((file) =>
    work.value.files[file]!.split('\n').flatMap((text, i) =>
      text.includes('onMessage(') ? { file, line: i + 1 } : [],
    ),
  )
  emit('openCode', handlers[0])
}

function onAnswer(name: string, value: string | number, nodes: readonly string[]): void {
  answer({ [name]: value })
  // The student's own graphs would otherwise mix the affected node with a healthy one.
  if (isInstrumented && name === 'node' && nodes.includes(String(value))) select({ node: String(value) })
}

defineExpose({
  isInstrumented,
  warning: computed(() => otherSeed.value && strings.otherSeed(otherSeed.value, seed.value)),
})
</script>

<template>
  <IncidentPanel
    v-model:seed="seed"
    v-bind="{ lab, view, codeNow, isHidden, isTyping }"
    :code-version="compileProblem ?? nodeCode"
    @update:view="selection = $event"
  >
    <template #action="{ now, nodes, fleet, altersOutage }">
      <div v-if="otherSeed" class="board-card board-action board-form" role="alert">
        <b class="panel-title">{{ strings.otherSeed(otherSeed, seed) }}</b>
        <span>{{ strings.oldFix }}</span>
        <button type="button" class="board-control" @click="(startOver(lab.starter), emit('restart'))">
          {{ strings.clearAll }}
        </button>
        <button type="button" class="board-control" @click="(startOver(), emit('restart'))">
          {{ strings.clearAnswers }}
        </button>
        <button type="button" class="board-control" @click="seed = otherSeed">{{ strings.backTo(otherSeed) }}</button>
      </div>
      <div v-else-if="task" class="board-card board-action board-form">
        <div class="position">
          <b>{{ strings.position(step, lab.tasks.length) }}</b>
          <button type="button" class="board-link" @click="emit('openTask')">{{ strings.instructions }}</button>
        </div>
        <b class="panel-title">{{ task.title }}</b>
        <span v-if="altersOutage && !isFixing" role="status">
          {{ strings.alteredOutage }}
          <button type="button" class="board-link" @click="select({ showsMine: false })">
            {{ strings.showOriginal }}
          </button>
        </span>
        <template v-if="isFixing || !answers">
          <span>{{ isFixing ? strings.fix : strings.notEditable }}</span>
          <span v-if="task.id === 'recover' && incident.mitigations">{{ strings.outsideCause }}</span>
          <button type="button" class="board-control" @click="emit('openCode')">{{ strings.openCode }}</button>
        </template>
        <MitigationConsole
          v-else-if="isMitigating"
          v-bind="{ incident, commands, now }"
          :target="view.highlighted"
          @change="onCommands"
        />
        <template v-else>
          <AnswerField
            v-for="[name, question] of questions"
            :key="name"
            :question
            :nodes="question.kind === 'node' && question.isOwn ? fleet : nodes"
            :value="answers[name]"
            @answer="onAnswer(name, $event, fleet)"
          />
        </template>
      </div>
    </template>
    <template #source="{ title }">
      <button
        v-for="(place, i) of findMetricSources(work.files, title)"
        :key="i"
        type="button"
        class="board-link"
        @click="emit('openCode', place)"
      >
        {{ `${place.file}:${place.line}` }}
      </button>
    </template>
    <template #footer>
      <button v-if="isInstrumented" type="button" class="board-control" @click="addGraph">
        {{ strings.addGraph }}
      </button>
    </template>
  </IncidentPanel>
</template>

<style scoped>
.position {
  display: flex;
  justify-content: space-between;
}
</style>
