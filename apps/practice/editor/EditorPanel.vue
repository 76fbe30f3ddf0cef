<!-- The editor with its file tabs and its tools. It opens at the current task's code. -->
<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { taskPlace } from '../../../course/labs/task-place.ts'
import type { Files, Lab } from '../../../ui/labs/code/labs.ts'
import { allFiles } from '../../../ui/labs/code/work.ts'
import FilePicker from '../FilePicker.vue'
import { download, downloadLab } from '../files.ts'
import LabTabs from '../LabTabs.vue'
import PopupMenu from '../PopupMenu.vue'
import { linkTo } from '../steps/steps.ts'
import { strings } from '../strings.ts'
import type { LabWork } from '../use-work.ts'
import VersionList from '../VersionList.vue'
import { syncStatus } from '../workspace/connect.ts'
import { describeLocation } from '../workspace/save-status.ts'
import CodeEditor from './CodeEditor.vue'
import type { LineHighlight, ScrollTarget } from './event-highlights.ts'
import { planFolds } from './plan-folds.ts'

const { lab, labWork, task } = defineProps<{
  lab: Lab
  labWork: LabWork
  task: string | undefined
  highlights: readonly LineHighlight[]
}>()

const { work, isSaved, notice, uncheckedLabs, isStarter, compiled, change, replace, undo, deleteVersion } = labWork
const file = ref(lab.files[0]!)
const editor = useTemplateRef('editor')
const fileError = ref('')
const savedText = computed(() => describeLocation(work.value.files, syncStatus(lab.id), isSaved.value))

async function openTask(): Promise<void> {
  // Without a task, as in Try to break it, any part of the code may matter.
  if (task === undefined) return editor.value?.unfoldAll()
  const place = taskPlace(lab, task, work.value.files)
  file.value = place.file
  await nextTick()
  editor.value?.openAt(place.line, planFolds(work.value.files[place.file]!, lab.starter[place.file]!, place))
}
watch(() => task, openTask, { immediate: true })

function restore(files: Files): void {
  replace(files)
  fileError.value = ''
  void openTask()
}

function onLoad(status: string): void {
  fileError.value = status
  void openTask()
}

async function exportVersion(files: Files): Promise<void> {
  fileError.value = await download(`peerlab-${lab.id}-earlier`, { [lab.id]: allFiles({ ...work.value, files }) })
}

async function downloadFiles(): Promise<void> {
  fileError.value = await downloadLab(lab, work.value)
}

function onChange(text: string): void {
  change({ files: { ...work.value.files, [file.value]: text } })
}

async function inFile(name: string, action: () => void): Promise<void> {
  if (!lab.files.includes(name)) return
  file.value = name
  await nextTick()
  action()
}

function goToCompileError(): void {
  const [fault] = compiled.value.faults
  if (fault !== undefined) void inFile(fault.file, () => editor.value?.goTo(fault))
}

defineExpose({
  goToCompileError,
  scrollTo: (target: ScrollTarget) => inFile(target.file, () => editor.value?.scrollTo(target)),
})
</script>

<template>
  <section class="editor-panel panel">
    <div class="bar">
      <LabTabs v-if="lab.files.length > 1" v-model="file" :tabs="lab.files" :aria-label="strings.files.label" />
      <b v-else>{{ file }}</b>
      <div class="tools soft">
        <PopupMenu>
          <template #label>{{ strings.files.history }}</template>
          <template #default="{ close }">
            <div class="actions">
              <button type="button" class="button" :disabled="isStarter" @click="(close(), restore(lab.starter))">
                {{ strings.files.starter }}
              </button>
              <button v-if="work.before" type="button" class="button" @click="(close(), undo(), openTask())">
                {{ strings.files.undo }}
              </button>
            </div>
            <VersionList
              :lab="lab"
              :versions="work.versions ?? []"
              @restore="(close(), restore($event.files))"
              @export="exportVersion($event.files)"
              @delete="deleteVersion"
            />
          </template>
        </PopupMenu>
        <FilePicker :lab :label="strings.files.load" @done="onLoad" />
        <button type="button" class="quiet" :title="strings.files.downloadTitle" @click="downloadFiles">
          {{ strings.files.download }}
        </button>
      </div>
    </div>
    <p v-if="notice" class="trouble" role="alert">
      <span>{{ `${notice} ` }}</span>
      <a v-for="each of uncheckedLabs" :key="each.id" class="text-link" :href="linkTo(each, each.tasks.length)">
        {{ strings.files.checkLab(each.id) }}
      </a>
      <button type="button" class="text-link" @click="notice = ''">{{ strings.files.dismiss }}</button>
    </p>
    <p v-if="!savedText" class="trouble" role="alert">{{ strings.files.notSaved }}</p>
    <p v-if="fileError" class="trouble" role="alert">{{ fileError }}</p>
    <CodeEditor
      ref="editor"
      :key="file"
      :file="file"
      :text="work.files[file] ?? ''"
      :files="allFiles(work)"
      :faults="compiled.faults.filter((fault) => fault.file === file)"
      :highlights="highlights.filter((highlight) => highlight.file === file)"
      @change="onChange"
    />
    <slot
      :status="{
        savedText,
        compiles: compiled.faults.length === 0,
        typeErrorCount: editor?.typeErrors?.length,
        onCompileError: goToCompileError,
        onTypeError: () => editor?.goToNextTypeError(),
      }"
    />
  </section>
</template>

<style scoped>
.editor-panel {
  display: flex;
  flex-direction: column;
  font-size: 15px;
}
.bar,
.tools,
.actions {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 20px;
}
.bar {
  position: relative;
  min-height: clamp(32px, 6vh - 12px, 42px);
  flex: none;
  padding: 0 20px;
  border-bottom: 1px solid var(--hairline);
}
.tabs {
  font-size: 14px;
}
.tabs + .tools {
  font-size: 14px;
  gap: 12px;
}
.tools {
  margin-left: auto;
}
.actions {
  gap: 8px;
}
.trouble {
  padding: 6px 12px;
  margin: 6px;
}
.trouble a {
  display: inline-block;
  margin-right: 16px;
}
</style>
