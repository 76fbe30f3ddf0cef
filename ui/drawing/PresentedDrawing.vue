<!-- The presenter's editor. It covers the window, and shares every edit with the session. -->
<script setup lang="ts">
import { onMounted, ref, watch } from 'vue'
import { gossipLab } from '../../recording/drawn-run.ts'
import VolunteerSelect from '../demo/presented/VolunteerSelect.vue'
import { room } from '../room/room-state.ts'
import DrawingEditor from './DrawingEditor.vue'
import { drawingEntry, type SharedDrawing } from './shared-drawing.ts'
import { strings } from './strings.ts'
import type { Playback } from './use-drawn-run.ts'
import { useEditor } from './use-editor.ts'

const { drawing } = defineProps<{ drawing: SharedDrawing }>()
const emit = defineEmits<{ close: [] }>()

const editor = useEditor(drawing.run)

function share(playback?: Playback): void {
  const { run, newLink, puzzle } = editor.step.value
  const { target, showsHops } = puzzle ?? {}
  room.say(drawingEntry, { run, newLink, target, showsHops, playback, slide: drawing.slide })
}
watch(editor.step, ({ run }) => run !== drawing.run && share())
// The presenter may also be drawing on the remote.
watch(
  () => drawing.run,
  (run) => JSON.stringify(run) !== JSON.stringify(editor.run.value) && editor.apply({ run, note: '' }),
)

const dialog = ref<HTMLDialogElement>()
onMounted(() => {
  dialog.value!.showModal()
  // With the focus on a button, the deck would ignore the clicker.
  dialog.value!.focus()
})
</script>

<template>
  <dialog ref="dialog" tabindex="-1" :aria-label="strings.draw" @close="emit('close')">
    <DrawingEditor :editor="editor" @playback="share">
      <VolunteerSelect v-if="editor.run.value.protocol === 'lab'" :lab="gossipLab" />
      <button type="button" class="leads" @click="emit('close')">{{ strings.backToSlide }}</button>
    </DrawingEditor>
  </dialog>
</template>

<style scoped>
dialog {
  width: 100%;
  max-width: none;
  height: 100%;
  max-height: none;
  padding: 16px clamp(12px, 3vw, 40px);
  border: 0;
  outline: none;
  background: var(--paper);
}
</style>
