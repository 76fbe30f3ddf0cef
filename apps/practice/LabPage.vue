<!-- Leads a student through a lab: one task, its code, and a picture of what that code does. -->
<script setup lang="ts">
import { refAutoReset, until, useMediaQuery } from '@vueuse/core'
import { computed, nextTick, provide, ref, useTemplateRef, watch } from 'vue'
import { nodeLab } from '../../network/wire/frames.ts'
import type { SourceLine } from '../../recording/debugger/tracer.ts'
import { describeCommands } from '../../ui/labs/code/commands.ts'
import { labs } from '../../ui/labs/code/labs.ts'
import type { LoadedLab } from './loading/load-lab.ts'
import PaneDivider from '../../ui/page/PaneDivider.vue'
import ApiReference from './ApiReference.vue'
import ChapterFrame from './ChapterFrame.vue'
import CheckBar from './checks/CheckBar.vue'
import { useTaskCheck } from './checks/use-task-check.ts'
import ChecksNotice from './ChecksNotice.vue'
import CodeText from './CodeText.vue'
import { findBrief } from './design/design-source.ts'
import DesignPanel from './design/DesignPanel.vue'
import { strings as designStrings } from './design/strings.ts'
import EditorPanel from './editor/EditorPanel.vue'
import EditorStatus from './editor/EditorStatus.vue'
import { useFollowedEvent } from './editor/use-followed-event.ts'
import { sentenceOf } from './failure/failure.ts'
import IncidentDesk from './incident/IncidentDesk.vue'
import { strings as incidentStrings } from './incident/strings.ts'
import LabDrawer from './LabDrawer.vue'
import LabHeader from './LabHeader.vue'
import LabPrintout from './LabPrintout.vue'
import LabReadme from './LabReadme.vue'
import LabTabs from './LabTabs.vue'
import { loadAhead } from './loading/load-ahead.ts'
import NetworkPanel from './network/NetworkPanel.vue'
import LiveCaption from './picture/LiveCaption.vue'
import OutputPane from './picture/OutputPane.vue'
import { sceneOf } from './picture/scene-of.ts'
import { usePicture } from './picture/use-picture.ts'
import GuessForm from './predictions/GuessForm.vue'
import QuestionList from './questions/QuestionList.vue'
import { readmeActionsKey } from './readme-actions.ts'
import ResultsStep from './results/ResultsStep.vue'
import RoomButton from './RoomButton.vue'
import SearchBar from './search/SearchBar.vue'
import SearchButton from './search/SearchButton.vue'
import SearchCard from './search/SearchCard.vue'
import SearchPane from './search/SearchPane.vue'
import { useSearch } from './search/use-search.ts'
import LabIntro from './steps/LabIntro.vue'
import LabStepper from './steps/LabStepper.vue'
import { intro, nextTask, stepAfter, type Step } from './steps/steps.ts'
import TaskText from './steps/TaskText.vue'
import { strings } from './strings.ts'
import { useCheckKeys } from './use-check-keys.ts'
import { useDrawer, type DrawerName } from './use-drawer.ts'
import { useLabNavigation, type Pane } from './use-lab-navigation.ts'
import { useLabSharing } from './use-lab-sharing.ts'
import { useWork } from './use-work.ts'
import SyncNotice from './workspace/SyncNotice.vue'

const { lab, linked, chapterUrl } = defineProps<{
  lab: LoadedLab
  linked?: string | undefined
  chapterUrl?: string | undefined
}>()

const labWork = useWork(lab, labs)
const { work, results, outdated, source, code, compiled, compileProblem, change, codeNow } = labWork
const drawer = useDrawer(codeNow)
const { step, tab, open, go } = useLabNavigation(lab, () => linked, labWork, drawer)
const task = computed(() => lab.tasks[step.value])
const details = computed(() => {
  const text = lab.text.tasks[step.value]
  return text?.details ? text.requirement + text.details : ''
})
const isLastStep = computed(() => step.value === lab.tasks.length)
const search = useSearch(lab, isLastStep, labWork)
const { isOpen: isSearchOpen, extras } = search
const isResults = computed(() => isLastStep.value && !isSearchOpen.value)
const hasEditor = computed(() => task.value !== undefined || isSearchOpen.value)
const typingPauseMs = 1000
const isTyping = refAutoReset(false, typingPauseMs)
watch(source, () => (isTyping.value = true))
const picture = usePicture(
  lab,
  computed(() => sceneOf(lab, step.value, () => code.value?.source)),
  code,
  compileProblem,
  isTyping,
)
const hasDashboard = picture.scene.value === undefined
// The compiler is several times as large as the picture's files, so it waits for them unless the code needs it.
void until(() => hasDashboard || picture.run.value || picture.problem.value)
  .toBeTruthy()
  .then(() => {
    labWork.warmUpCompiler()
    return loadAhead('tools')
  })
const checks = useTaskCheck(lab, step, labWork)
const sharing = useLabSharing(lab, labWork, checks)
// An archive has no results, so we check its code unless the student has edited it since.
watch(
  () => work.value.loadedAt,
  (loadedAt = -1) => loadedAt >= (work.value.editedAt ?? 0) && results.value.unchecked.length > 0 && checks.checkRest(),
  { immediate: true },
)
// A student who moves on or asks for a check has finished typing.
watch([step, checks.isCompiling], () => (isTyping.value = false))
const failure = computed(() => (isSearchOpen.value ? search : checks).failure.value)
const isOutdated = computed(() => (isSearchOpen.value ? search : checks).isOutdated.value)

/** The window is too narrow for two columns. The stylesheets use the same breakpoint. */
const isSmall = useMediaQuery('(max-width: 900px)')
const shows = (pane: Pane): boolean => !isSmall.value || tab.value === pane
// Results checks tasks that the student hasn't read yet, so those still open on their text.
watch([step, failure], ([current], [previous]) => {
  if (current === previous && failure.value?.diagram) tab.value = 'picture'
})
const tabs = computed((): Pane[] => (task.value ? ['task', 'code', 'picture'] : ['code', 'picture']))
watch([isSearchOpen, () => search.status.value?.kind], ([isOpen, kind]) => {
  // Typing stops a search, and that mustn't take the student away from the code.
  if (!isOpen || kind === 'stopped') return
  tab.value = 'picture'
  drawer.open(undefined)
})

/** Whether the task and the picture share a column. */
const isStacked = computed(() => !isSmall.value && !hasDashboard)
const isTaskCollapsed = ref(false)
/** Hints open above the editor, where an answer's 80 columns fit and the picture keeps its space. */
const hintArea = useTemplateRef('hintArea')
const column = useTemplateRef('column')
// A task always opens with its text in view, even if it has failed before.
watch([step, () => failure.value?.diagram], ([current, diagram], [previous]) => {
  if (current === previous && diagram === undefined) return
  isTaskCollapsed.value = current === previous
  column.value?.scrollTo(0, 0)
})

/** The chapter loads on first use, and then keeps the reader's place. */
const hasOpenedChapter = ref(false)
watch(drawer.name, (name) => (hasOpenedChapter.value ||= name === 'chapter'))
const drawers = [chapterUrl && 'chapter', 'api', lab.id === nodeLab && 'network'].filter(Boolean) as DrawerName[]

function showStep(next: Step): void {
  isSearchOpen.value = false
  go(next)
}

function showTab(next: Pane): void {
  tab.value = next
  if (drawer.name.value !== 'run') drawer.open(undefined)
}
// On a small screen, a run stays under the Picture tab, so that the student can switch between it and the code.
watch(drawer.run, () => {
  if (hasEditor.value) tab.value = 'picture'
})
const isDrawerParked = computed(() => drawer.name.value === 'run' && hasEditor.value && !shows('picture'))
/** Questions and predictions bring their own runs, which shouldn't appear beside the results' picture. */
const isDrawerWide = computed(
  () => isResults.value && (drawer.name.value === 'questions' || drawer.name.value === 'run'),
)

/** In the design lab, controls take the editor's place until the student asks for the file. */
const brief = computed(() => task.value && findBrief(lab, step.value))
const design = useTemplateRef('design')
const isEditingDesign = ref(false)
const showsControls = computed(() => brief.value !== undefined && !isEditingDesign.value)

const editor = useTemplateRef('editor')
const highlights = useFollowedEvent(
  source,
  { open: () => void openPane('code'), scrollTo: (line) => editor.value?.scrollTo(line) },
  computed(() => (isOutdated.value ? undefined : failure.value?.diagram?.code)),
)

/** An incident's dashboard has the page to itself, until the student opens the task or the code beside it. */
const desk = useTemplateRef('desk')
const sidePane = ref<'task' | 'code'>()
const hasCodeDrawer = computed(() => hasDashboard && task.value !== undefined && !isSmall.value)
const isCodeClosed = computed(() => hasCodeDrawer.value && sidePane.value === undefined)
/** A wrong answer has no run to draw, so the dashboard stays in view. */
const wrongAnswer = computed(() => (hasCodeDrawer.value && failure.value?.isChoice ? failure.value : undefined))
async function openPane(pane: 'task' | 'code', line?: SourceLine): Promise<void> {
  sidePane.value = pane
  tab.value = pane
  await nextTick()
  if (line !== undefined) await editor.value?.scrollTo(line)
}

async function check(): Promise<void> {
  if (step.value === intro) go(nextTask(lab, work.value.passed))
  drawer.open(undefined)
  search.stop()
  isSearchOpen.value = false
  design.value?.saveDefaults()
  await checks.check()
  if (!compiled.value.isInterrupted) editor.value?.goToCompileError()
}

function proceed(): void {
  if (step.value === intro) go(nextTask(lab, work.value.passed))
  else if (checks.passes.value) go(stepAfter(lab, step.value))
  else void check()
}

useCheckKeys((key) => {
  if (isSearchOpen.value) void search.start()
  else if (key === 'Enter') proceed()
  else void check()
})

provide(readmeActionsKey, { run: drawer.play, check, open })

const checkBar = computed(() => ({
  checks,
  index: step.value,
  isLast: stepAfter(lab, step.value) === lab.tasks.length,
  onProceed: proceed,
}))

/** The left pane's share of the page, in percent. It fits 80 columns of code in a window that's 1280 pixels wide. */
const initialShare = hasDashboard ? 48 : 60
const share = ref(initialShare)

defineExpose({ flush: labWork.flush })
</script>

<template>
  <div
    class="lab-page"
    :class="{ 'is-stacked': isStacked, 'has-code-drawer': hasCodeDrawer, 'is-code-closed': isCodeClosed }"
    :data-side-pane="hasCodeDrawer ? sidePane : undefined"
  >
    <LabHeader
      v-bind="{ lab, drawer, drawers, outdated, isResults }"
      :passed="work.passed"
      :unchecked="results.unchecked"
    >
      <LabStepper
        v-bind="{ lab, step, outdated }"
        :passed="work.passed"
        :failed="results.failed"
        :is-menu="isSmall"
        @go="showStep"
      />
      <template #actions><RoomButton v-bind="{ lab, labWork, sharing, isResults }" /></template>
    </LabHeader>
    <ChecksNotice v-if="sharing.hasOldChecks.value" :lab-work="labWork" />
    <SyncNotice :lab="lab.id" :lab-work="labWork" />
    <LabTabs
      v-if="isSmall && hasEditor"
      :model-value="tab"
      :tabs
      :labels="strings.tabs"
      :aria-label="lab.title"
      @update:model-value="showTab"
    />
    <main :style="{ '--left': `${share}%` }">
      <ResultsStep
        v-if="isResults"
        class="whole"
        :class="{ 'is-covered': isDrawerWide }"
        v-bind="{ lab, labWork, checks, sharing, picture, drawer, hasQuiz: extras?.hasQuiz }"
      >
        <SearchCard v-if="extras?.hasSearch" :search><SearchButton :search /></SearchCard>
      </ResultsStep>
      <div v-show="step === intro || (hasEditor && shows('code'))" class="left">
        <LabIntro v-if="step === intro" :lab="lab" :next="nextTask(lab, work.passed)"
          ><GuessForm v-bind="{ lab, labWork }"
        /></LabIntro>
        <div v-if="task && desk?.isInstrumented && sidePane === 'code' && shows('code')" class="graph-help soft">
          <span>{{ incidentStrings.graphHelp }}</span>
          <pre>{{ incidentStrings.graphExamples }}</pre>
        </div>
        <div ref="hintArea" class="hint-area" />
        <DesignPanel
          v-if="brief && showsControls"
          ref="design"
          :key="brief.id"
          v-bind="{ brief, labWork }"
          :file="lab.files[0]!"
          @edit-file="isEditingDesign = true"
        >
          <CheckBar v-if="!isSmall" v-bind="checkBar" />
        </DesignPanel>
        <button v-else-if="brief" type="button" class="button" @click="isEditingDesign = false">
          {{ designStrings.useControls }}
        </button>
        <EditorPanel
          v-if="!showsControls"
          v-show="hasEditor && shows('code')"
          v-slot="{ status }"
          ref="editor"
          :class="{ 'has-failure': failure && !isOutdated }"
          v-bind="{ lab, labWork, highlights }"
          :task="task?.id"
        >
          <EditorStatus v-if="isSmall || hasCodeDrawer" class="editor-status" v-bind="status" />
          <SearchBar v-else-if="isSearchOpen" :search><EditorStatus v-bind="status" /></SearchBar>
          <CheckBar v-else v-bind="checkBar"><EditorStatus v-bind="status" /></CheckBar>
        </EditorPanel>
      </div>
      <PaneDivider
        v-if="!isResults"
        v-model="share"
        class="divider"
        orientation="vertical"
        :initial="initialShare"
        :aria-label="strings.editor.resize"
      />
      <div
        v-show="!isResults"
        ref="column"
        class="task-column"
        :class="{ 'is-covered': isStacked && drawer.name.value }"
      >
        <div v-if="task" v-show="shows('task')" class="task-pane">
          <TaskText
            :key="task.id"
            v-model:is-collapsed="isTaskCollapsed"
            :lab="lab"
            :index="step"
            :source="source"
            :hint-count="work.hints[task.id] ?? 0"
            :can-collapse="isStacked"
            :hint-target="isStacked ? hintArea : null"
            @hint="change({ hints: { ...work.hints, [task.id]: (work.hints[task.id] ?? 0) + 1 } })"
            @api="drawer.open('api', $event)"
            @details="drawer.toggle('details')"
          />
          <LabReadme v-if="hasCodeDrawer && sidePane === 'task'" :lab="lab.id" :html="details" />
        </div>
        <SearchPane
          v-if="isSearchOpen"
          v-show="shows('picture')"
          :class="{ 'is-covered': drawer.name.value }"
          v-bind="{ search, drawer }"
          @check="check"
        />
        <OutputPane
          v-else-if="!isResults || hasDashboard"
          v-show="!isResults && shows('picture')"
          v-slot="{ isHidden }"
          :class="{ 'is-covered': drawer.name.value }"
          :failure="wrongAnswer ? undefined : failure"
          v-bind="{ picture, isOutdated, drawer, source }"
        >
          <IncidentDesk
            v-if="hasDashboard"
            v-show="!isHidden"
            ref="desk"
            v-bind="{ lab, labWork, step, isTyping }"
            :is-hidden="isHidden || isResults || !shows('picture')"
            @restart="go(0)"
            @open-task="openPane('task')"
            @open-code="openPane('code', $event)"
          />
        </OutputPane>
      </div>
      <LabDrawer
        :class="[isDrawerWide ? 'whole' : 'right', { 'is-covered': isDrawerParked }]"
        v-bind="{ drawer, source }"
      >
        <ApiReference v-if="drawer.name.value === 'api'" :lab="lab.id" :member="drawer.member.value" />
        <LabReadme v-if="task && drawer.name.value === 'details'" :lab="lab.id" :html="details" />
        <!-- These stay mounted so that they keep the student's settings, answers, and connection. -->
        <LabReadme v-show="drawer.name.value === 'explore'" :lab="lab.id" :html="lab.text.outro" />
        <QuestionList :is-open="drawer.name.value === 'questions'" :code="compileProblem ? undefined : code" />
        <NetworkPanel v-if="lab.id === nodeLab" v-show="drawer.name.value === 'network'" :code-now="codeNow" />
        <ChapterFrame v-if="hasOpenedChapter" v-show="drawer.name.value === 'chapter'" :url="chapterUrl" />
      </LabDrawer>
    </main>
    <p v-if="!isStacked && compiled.isInterrupted" class="trouble desk-notice" role="alert">{{ compileProblem }}</p>
    <p v-if="desk?.warning" class="trouble desk-notice" role="status">{{ desk.warning }}</p>
    <p v-if="wrongAnswer && !isOutdated" class="trouble desk-notice">
      <b><CodeText :text="`${wrongAnswer.heading}. ${sentenceOf(wrongAnswer)} `" /></b>
      <CodeText :text="describeCommands(wrongAnswer.diagram?.note ?? '')" />
    </p>
    <div v-if="hasCodeDrawer" class="code-bar">
      <button
        v-for="(label, pane) in incidentStrings.panes"
        :key="pane"
        type="button"
        class="button"
        :aria-expanded="sidePane === pane"
        @click="sidePane = sidePane === pane ? undefined : pane"
      >
        {{ sidePane === pane ? incidentStrings.hide(pane) : label }}
      </button>
      <CheckBar v-bind="checkBar"><span class="soft">{{ incidentStrings.replays }}</span></CheckBar>
    </div>
    <CheckBar v-if="isSmall && task" v-bind="checkBar">
      <p v-if="failure && !isOutdated" class="pinned"><CodeText :text="sentenceOf(failure)" /></p>
      <LiveCaption v-else-if="!hasDashboard" class="pinned" :picture="picture" />
    </CheckBar>
    <SearchBar v-if="isSmall && isSearchOpen" :search />
    <LabPrintout :lab="lab" />
  </div>
</template>
