<!--
  One lab: on the left what to read, the checks and the run; on the right the student's file, which a small screen has in
  one more tab.
-->
<script setup lang="ts">
import type { RunLink, RunSpec } from '@peerlab/engine'
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import type { Finding } from '@peerlab/engine/judging'
import CheckList from './CheckList.vue'
import CheckNews from './CheckNews.vue'
import CodeEditor from './CodeEditor.vue'
import { actionOf } from './commands.ts'
import type { Fault } from './compile.ts'
import FilePicker from './FilePicker.vue'
import { download } from './files.ts'
import type { Lab } from './labs.ts'
import type { LabCode } from './messages.ts'
import QuestionList from './QuestionList.vue'
import RoomButton from './RoomButton.vue'
import { runWith } from './run-place.ts'
import RunPanel from './RunPanel.vue'
import { strings } from './strings.ts'
import { useChecks } from './use-checks.ts'
import { useSmallScreen } from './use-small-screen.ts'
import { useWork } from './use-work.ts'
import VersionList from './VersionList.vue'

const { lab } = defineProps<{ lab: Lab }>()

type Tab = keyof typeof strings.tabs
const isSmall = useSmallScreen()
const tabs = computed(() => (Object.keys(strings.tabs) as Tab[]).filter((each) => isSmall.value || each !== 'file'))
const tab = ref<Tab>('task')
watch(isSmall, () => tab.value === 'file' && open('task'))
const tabList = ref<HTMLElement>()
const panel = ref<HTMLElement>()

const { work, isKept, notice, isStarter, compiled, change, replace, undo, deleteVersion, codeNow } = useWork(lab)
const checks = useChecks((task, hasPassed) => {
  const others = work.value.passed.filter((id) => id !== task)
  change({ passed: hasPassed ? [...others, task] : others })
})
const file = ref(lab.files[0]!)
const editor = ref<InstanceType<typeof CodeEditor>>()
const trouble = ref('')

const source = computed(() => work.value.files[lab.files[0]!])
const points = computed(() => {
  const { passed } = work.value
  const done = lab.tasks.filter(({ id }) => passed.includes(id))
  const sum = (some: typeof lab.tasks): number => some.reduce((total, task) => total + task.points, 0)
  return lab.graded ? strings.points(sum(done), sum(lab.tasks)) : strings.tasks(done.length, lab.tasks.length)
})

const asked = ref(0)
async function check(): Promise<void> {
  open('checks')
  const code = await codeNow()
  if (code === undefined) checks.stop()
  else void checks.check(code)
  asked.value++
}

/** What the player shows, each with a number of its own. */
const shown = shallowRef<{ run: RunLink; number: number; source: string; caption: string | undefined }>()
let runs = 0

async function see(run: RunLink, caption?: string, judged?: LabCode): Promise<void> {
  const code = judged ?? (await codeNow())
  if (code === undefined) shown.value = undefined
  else {
    runWith(code)
    shown.value = { run, number: ++runs, source: code.source, caption }
  }
  tab.value = 'run'
  // The button that led here may be gone, and the keyboard would begin at the top of the page again.
  void nextTick(() => document.activeElement === document.body && panel.value?.focus())
}

/** With the lab's code in it, unless that only chooses runs. */
const withCode = (spec: RunSpec): RunSpec => (lab.choosesRuns ? spec : { ...spec, lab: lab.id })

function seeFinding({ spec, why, happened }: Finding): void {
  // With the code that was judged: it may have been changed since.
  void see({ spec: withCode(spec), playhead: why.at(-1)?.time }, happened, checks.judged.value)
}

function open(next: Tab): void {
  if (next !== 'run') tab.value = next
  else if (shown.value === undefined) void see({ spec: withCode({ scenario: lab.scenario, seed: 1 }) })
  else tab.value = 'run'
  void nextTick(() => panel.value?.scrollTo(0, 0))
}

/** A command of the README: see readme-plugin.ts. */
function follow({ target }: Event): void {
  const command = target instanceof HTMLElement ? target.dataset['command'] : undefined
  if (command === undefined) return
  const action = actionOf(command)
  if (action.kind === 'run') void see(action.run)
  else if (action.kind === 'check') void check()
  else open(action.kind === 'hint' ? 'checks' : 'questions')
}

/** Arrow keys go from tab to tab, as screen readers expect. */
function turn(step: number): void {
  const all = tabs.value
  open(all[(all.indexOf(tab.value) + step + all.length) % all.length]!)
  void nextTick(() => tabList.value?.querySelector<HTMLElement>('[aria-selected=true]')?.focus())
}

async function goTo(fault: Fault): Promise<void> {
  file.value = fault.file
  if (isSmall.value) open('file')
  await nextTick()
  editor.value?.goTo(fault)
}
</script>

<template>
  <div class="lab-page">
    <CheckNews :checks="checks" :tasks="lab.tasks.length" :faults="compiled.faults" :asked="asked" />
    <header>
      <a href="#">{{ strings.back }}</a>
      <h1>{{ lab.title }}</h1>
      <span class="soft">{{ points }}</span>
      <RoomButton :lab="lab.id" :files="work.files" :passed="work.passed" :is-checking="checks.isWorking.value" />
      <button v-if="checks.isWorking.value" type="button" class="button" @click="checks.stop()">
        {{ strings.stop }}
      </button>
      <button type="button" class="button is-main" :title="strings.editor.keys" @click="check">
        {{ strings.check }}
      </button>
    </header>
    <main :class="{ 'shows-file': tab === 'file' }">
      <section class="panel reading">
        <div
          ref="tabList"
          class="tabs"
          role="tablist"
          :aria-label="lab.title"
          @keydown.right="turn(1)"
          @keydown.left="turn(-1)"
        >
          <button
            v-for="each of tabs"
            :id="`tab-${each}`"
            :key="each"
            type="button"
            role="tab"
            :aria-controls="each === 'file' ? 'file-panel' : 'tab-panel'"
            :aria-selected="tab === each"
            :tabindex="tab === each ? 0 : -1"
            @click="open(each)"
          >
            {{ strings.tabs[each] }}
          </button>
        </div>
        <div id="tab-panel" ref="panel" class="body" role="tabpanel" tabindex="0" :aria-labelledby="`tab-${tab}`">
          <article v-if="tab === 'task'" class="readme" @click="follow">
            <p class="soft">{{ strings.task }}</p>
            <!-- This project's own text, made HTML when the site was built. -->
            <div v-html="lab.readme"></div>
          </article>
          <CheckList
            v-else-if="tab === 'checks'"
            :lab="lab"
            :checks="checks"
            :passed="work.passed"
            :hints="work.hints"
            :faults="compiled.faults"
            :is-outdated="checks.judged.value !== undefined && checks.judged.value.source !== source"
            @hint="(task) => change({ hints: { ...work.hints, [task]: (work.hints[task] ?? 0) + 1 } })"
            @see="seeFinding"
            @fault="goTo"
          />
          <RunPanel
            v-else-if="tab === 'run' && shown"
            :run="shown.run"
            :number="shown.number"
            :caption="shown.caption"
            :is-outdated="shown.source !== source"
            @again="see(shown.run)"
          />
          <p v-else-if="tab === 'run'" class="empty">{{ strings.run.broken }}</p>
          <QuestionList v-else-if="tab === 'questions'" :code-now="codeNow" @see="see" />
        </div>
      </section>
      <section id="file-panel" class="panel writing">
        <div class="bar">
          <select v-if="lab.files.length > 1" v-model="file" class="button">
            <option v-for="name of lab.files" :key="name">{{ name }}</option>
          </select>
          <b v-else>{{ file }}</b>
          <span class="space"></span>
          <button v-if="work.before" type="button" class="button" @click="undo">{{ strings.files.undo }}</button>
          <button v-else-if="!isStarter" type="button" class="button" @click="replace(lab.starter)">
            {{ strings.files.starter }}
          </button>
          <FilePicker
            :labs="[lab]"
            :label="strings.files.load"
            @load="((trouble = ''), replace($event[lab.id]!))"
            @trouble="trouble = $event"
          />
          <button
            type="button"
            class="button"
            :title="strings.files.downloadTitle"
            @click="download(`peerlab-${lab.id}`, { [lab.id]: work.files })"
          >
            {{ strings.files.download }}
          </button>
        </div>
        <VersionList
          v-if="work.versions?.length"
          :lab="lab"
          :versions="work.versions"
          @restore="replace($event.files)"
          @delete="deleteVersion"
        />
        <p v-if="notice" class="trouble" role="alert">{{ notice }}</p>
        <p v-if="!isKept" class="trouble" role="alert">{{ strings.files.notKept }}</p>
        <p v-if="trouble" class="trouble" role="alert">{{ trouble }}</p>
        <CodeEditor
          ref="editor"
          :key="file"
          class="editor"
          :file="file"
          :text="work.files[file] ?? ''"
          :faults="compiled.faults.filter((fault) => fault.file === file)"
          @change="change({ files: { ...work.files, [file]: $event } })"
          @check="check"
        />
      </section>
    </main>
  </div>
</template>

<style scoped>
.lab-page {
  display: flex;
  height: 100vh;
  min-height: 560px;
  flex-direction: column;
  gap: 12px;
  padding: 12px 20px 16px;
}
header,
.bar {
  display: flex;
  gap: 12px;
  align-items: center;
}
header {
  gap: 20px;
}
h1 {
  overflow: hidden;
  flex: 1;
  margin: 0;
  font-size: 26px;
  text-overflow: ellipsis;
  white-space: nowrap;
}
main {
  display: grid;
  min-height: 0;
  flex: 1;
  gap: 16px;
  grid-template-columns: minmax(0, 10fr) minmax(0, 11fr);
}
.panel {
  display: flex;
  overflow: hidden;
  min-height: 0;
  flex-direction: column;
}
.tabs {
  display: flex;
  flex: none;
  border-bottom: 1px solid var(--hairline);
}
.tabs button {
  padding: 8px 18px;
  border: 0;
  border-bottom: 3px solid transparent;
  background: none;
  color: var(--soft);
  cursor: pointer;
}
.tabs [aria-selected='true'] {
  border-bottom-color: var(--ink);
  color: var(--ink);
  font-weight: 600;
}
.tabs :focus-visible,
.body:focus-visible {
  outline-offset: -4px;
}
.body {
  overflow: auto;
  min-height: 0;
  flex: 1;
}
.empty {
  padding: 0 20px;
}
.bar {
  flex: none;
  padding: 7px 12px 7px 18px;
  border-bottom: 1px solid var(--hairline);
  font-family: var(--font-text);
}
.space {
  flex: 1;
}
.trouble {
  margin: 8px;
}
.editor {
  flex: 1;
}
@media (max-width: 900px) {
  .lab-page {
    height: 100dvh;
    min-height: 440px;
    gap: 8px;
    padding: 8px;
  }
  header {
    flex-wrap: wrap;
    gap: 4px 16px;
    padding: 0 8px;
  }
  h1 {
    flex: 1 1 260px;
    font-size: 19px;
    white-space: normal;
  }
  main {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  .panel {
    flex: 1;
  }
  .shows-file .reading {
    flex: none;
  }
  .shows-file .body,
  main:not(.shows-file) .writing {
    display: none;
  }
  .tabs button {
    min-height: 44px;
    flex: auto;
    padding: 8px 6px;
  }
  .bar {
    flex-wrap: wrap;
    gap: 8px;
    padding: 7px 8px;
  }
}
@media (max-width: 600px) {
  h1 {
    flex-basis: 100%;
    order: 1;
  }
  header > .soft {
    flex: 1;
  }
  .space {
    flex-basis: 100%;
  }
  .bar :deep(.button) {
    padding-inline: 8px;
    font-size: 16px;
  }
}
/* On paper: what is read, whole, and nothing to press. */
@media print {
  .lab-page,
  main {
    display: block;
    height: auto;
  }
  .panel,
  .body {
    overflow: visible;
    border: 0;
  }
  header > :not(h1),
  .tabs,
  .writing {
    display: none;
  }
}
</style>
