<!-- Lets the presenter read a volunteer's code and its failure, and choose the lines for the projector. -->
<script setup lang="ts">
import { computed, nextTick, onMounted, ref, shallowRef, useTemplateRef } from 'vue'
import { messageOf } from '../../../shared/contain.ts'
import { excerptLines, spotlightEntry } from '../../../stage/protocol/lab-board.ts'
import type { BoardCommand, CodePreview, SentCode } from '../../../stage/protocol/lab-board.ts'
import { room } from '../../room/room-state.ts'
import FailureSentence from './FailureSentence.vue'
import FittedFigure from './FittedFigure.vue'
import { sendCommand } from './send-command.ts'
import { strings } from './strings.ts'

const { sent } = defineProps<{ sent: SentCode; backLabel: string }>()
const emit = defineEmits<{ command: [command: BoardCommand] }>()

const text = strings.code
const preview = shallowRef<CodePreview | null>(null)
const problem = ref<string>()
const file = ref('')
const firstLine = ref(1)
const lines = computed(() => preview.value?.files.find(({ path }) => path === file.value)?.lines ?? [])
const place = computed(() => (preview.value?.place.file === file.value ? preview.value.place : undefined))
const listing = useTemplateRef('listing')
const isShown = computed(() => {
  const spotlight = room.get(spotlightEntry)
  if (spotlight?.kind !== 'code' || spotlight.id !== sent.id) return false
  return spotlight.code.file === file.value && spotlight.code.firstLine === firstLine.value
})
const isChosen = (line: number): boolean => line >= firstLine.value && line < firstLine.value + excerptLines

function startAt(line: number): void {
  firstLine.value = Math.max(1, Math.min(line, lines.value.length - excerptLines + 1))
}

const centerOn = (line: number): void => startAt(line - Math.floor(excerptLines / 2))

async function open(path: string): Promise<void> {
  file.value = path
  // A faulty line needs its surroundings, whereas a handler is read from its first line.
  if (place.value?.isFault) centerOn(place.value.line)
  else startAt(place.value?.line ?? 1)
  await nextTick()
  listing.value?.children[firstLine.value - 1 + Math.floor(excerptLines / 2)]?.scrollIntoView({ block: 'center' })
}

onMounted(async () => {
  try {
    preview.value = await sendCommand({ action: 'preview-code', id: sent.id })
    await open(preview.value!.place.file)
  } catch (error) {
    problem.value = messageOf(error)
  }
})
</script>

<template>
  <section class="lab-board-panel">
    <div class="caption">
      <span>{{ text.title(text.choice(text.sender(sent.name, sent.number), sent.score)) }}</span>
      <button type="button" class="lab-board-link" @click="emit('command', { action: 'dismiss-code', id: sent.id })">
        {{ text.dismiss }}
      </button>
    </div>
    <template v-if="preview">
      <h2 v-if="preview.diagram"><FailureSentence :diagram="preview.diagram" /></h2>
      <h2 v-else>{{ text.passes }}</h2>
      <div v-if="preview.files.length > 1" class="files">
        <button
          v-for="{ path } of preview.files"
          :key="path"
          type="button"
          class="lab-board-link"
          :aria-pressed="path === file"
          @click="open(path)"
        >
          {{ path }}
        </button>
      </div>
      <div
        ref="listing"
        class="listing"
        tabindex="0"
        role="group"
        :aria-label="file"
        @keydown.up.stop="startAt(firstLine - 1)"
        @keydown.down.stop="startAt(firstLine + 1)"
      >
        <div
          v-for="(line, i) of lines"
          :key="i"
          :class="{ 'is-chosen': isChosen(i + 1), 'is-marked': place?.isFault && i + 1 === place.line }"
          @click="centerOn(i + 1)"
        >
          <span>{{ i + 1 }}</span>
          <code>{{ line }}</code>
        </div>
      </div>
      <FittedFigure v-if="preview.diagram?.figure || preview.diagram?.comparison" :diagram="preview.diagram" />
      <button v-if="isShown" type="button" class="lab-board-action" @click="emit('command', { action: 'show-slide' })">
        {{ backLabel }}
      </button>
      <button
        v-else
        type="button"
        class="lab-board-action"
        @click="emit('command', { action: 'show-code', id: sent.id, file, firstLine })"
      >
        {{ text.show }}
      </button>
      <small :class="{ 'is-live': isShown }">{{ isShown ? strings.rule.isShown : text.showNote }}</small>
    </template>
    <p v-else class="placeholder" role="status">{{ problem ?? text.checking }}</p>
  </section>
</template>

<style scoped>
.files {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 16px;
  font-family: var(--font-mono);
  overflow-wrap: anywhere;
}
.files [aria-pressed='true'] {
  color: var(--ink);
  font-weight: 700;
  text-decoration: none;
}
.listing {
  min-height: 150px;
  flex: 2.4 1 0px;
  overflow: auto;
  border: 1px solid var(--hairline);
  border-radius: 8px;
  color: var(--soft);
  cursor: pointer;
  font: 14px/1.35 var(--font-mono);
}
.listing > div {
  display: grid;
  gap: 8px;
  grid-template-columns: 4ch minmax(0, 1fr);
}
.listing span {
  text-align: right;
}
code {
  font: inherit;
  overflow-wrap: anywhere;
  tab-size: 2;
  white-space: pre-wrap;
}
.is-chosen {
  background: color-mix(in srgb, var(--tone-good) 10%, transparent);
  color: var(--ink);
}
.is-marked {
  box-shadow: inset 4px 0 var(--tone-bad);
  font-weight: 700;
}
@media (max-width: 900px) {
  .listing {
    min-height: 300px;
  }
}
</style>
