<!-- The playground's first page. Its URL always holds the drawing and its puzzle, so a reload keeps them. -->
<script setup lang="ts">
import { toLink, type RunLink } from '@peerlab/engine'
import { refDebounced } from '@vueuse/core'
import { computed, onBeforeUnmount, watch } from 'vue'
import { useRouter } from 'vue-router'
import { drawnRunOf, specOf, type DrawnRun } from '../../../recording/drawn-run.ts'
import DrawingEditor from '../../../ui/drawing/DrawingEditor.vue'
import { resultKey } from '../../../ui/drawing/edits.ts'
import { twoCities } from '../../../ui/drawing/presets.ts'
import { numberOf, puzzles, type Puzzle } from '../../../ui/drawing/puzzles.ts'
import { strings } from '../../../ui/drawing/strings.ts'
import { useEditor } from '../../../ui/drawing/use-editor.ts'
import SiteMenu from '../../../ui/page/SiteMenu.vue'
import { describeLinkMismatch } from '../../../ui/player/run-link.ts'
import { simulationsPath } from './simulations.ts'
import { usePageTitle } from './use-page-title.ts'

const props = defineProps<{
  link?: RunLink | undefined
  /** A puzzle's number, as the URL has it. Without a link, the puzzle opens at its start. */
  puzzle?: string | undefined
  problem?: string | undefined
}>()

usePageTitle('Playground')

const linked = computed(() => {
  const puzzle = puzzles[Number(props.puzzle) - 1]
  const run = props.link ? drawnRunOf(props.link.spec) : puzzle?.start
  return run && { run, puzzle }
})
const editor = useEditor(linked.value?.run ?? twoCities, undefined, linked.value?.puzzle)
const { step, player } = editor

function pathOf({ run, puzzle }: { readonly run: DrawnRun; readonly puzzle?: Puzzle | undefined }): string {
  const spec = specOf(run)
  return spec === undefined ? '/playground' : toLink(spec, { puzzle: numberOf(puzzle) }, '/playground')
}

/** Browsers throttle pages that update the URL too often, which a held key would do. */
const urlDebounceMs = 400
const path = computed(() => pathOf(step.value))
const settledPath = refDebounced(path, urlDebounceMs)
const router = useRouter()
let isMounted = true
onBeforeUnmount(() => (isMounted = false))
// The user may have left, or opened a broken link, since the edit.
watch(settledPath, (next) => isMounted && props.problem === undefined && router.replace(next))
watch(linked, (next) => {
  if (next !== undefined && pathOf(next) !== settledPath.value) editor.open(next.run, '', next.puzzle)
})

/** The list of simulations opens dropped trace files. */
function offerToOpenTrace({ dataTransfer }: DragEvent): void {
  if (dataTransfer?.types.includes('Files')) void router.push(simulationsPath)
}

const alert = computed(() => {
  if (props.puzzle !== undefined && linked.value?.puzzle === undefined)
    return strings.puzzle.unknown(props.puzzle, puzzles.length)
  const outcome = player.outcome.value
  const isLinkedRun = outcome && linked.value && resultKey(outcome.run) === resultKey(linked.value.run)
  return isLinkedRun ? describeLinkMismatch(props.link, outcome.recording.data) : undefined
})
</script>

<template>
  <main class="drawing-page" @dragenter="offerToOpenTrace">
    <SiteMenu root="./" here="playground" />
    <p v-if="alert" role="alert">{{ alert }}</p>
    <div v-if="problem" class="broken" role="alert">
      <h1>{{ strings.brokenLink }}</h1>
      <p>{{ strings.copyAgain }}</p>
      <small>{{ strings.invalidLink(problem) }}</small>
      <RouterLink to="/playground">{{ strings.draw }}</RouterLink>
    </div>
    <div v-else class="editor">
      <DrawingEditor :editor="editor">
        <RouterLink class="leads" :to="simulationsPath">{{ strings.allSimulations }}</RouterLink>
      </DrawingEditor>
    </div>
  </main>
</template>

<style scoped>
.drawing-page {
  display: flex;
  height: 100svh;
  flex-direction: column;
  gap: 8px;
  padding: 0 clamp(12px, 3.2vw, 40px) 16px;
  background: var(--paper);
}
.editor {
  min-height: 480px;
  flex: 1 1 0;
}
[role='alert'] {
  margin: 0;
  color: var(--tone-bad);
  font: 17px var(--font-text);
  overflow-wrap: anywhere;
}
.broken {
  display: grid;
  justify-items: start;
  gap: 12px;
  color: var(--ink);

  h1 {
    font: 700 34px/1.25 var(--font-heading);
  }
  a {
    color: var(--tone-good);
  }
}
</style>
