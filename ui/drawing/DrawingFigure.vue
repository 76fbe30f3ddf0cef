<!-- A drawing in a chapter, which the reader can edit in place. -->
<script setup lang="ts">
import { toRef } from 'vue'
import type { DrawnRun } from '../../recording/drawn-run.ts'
import DrawingEditor from './DrawingEditor.vue'
import { strings } from './strings.ts'
import { useEditor } from './use-editor.ts'

const props = defineProps<{ run: DrawnRun; isActive: boolean }>()
const editor = useEditor(props.run, toRef(props, 'isActive'))
</script>

<template>
  <DrawingEditor :editor="editor" is-figure>
    <button type="button" class="quiet start-over" @click="editor.startOver">{{ strings.startOver }}</button>
  </DrawingEditor>
</template>

<style scoped>
.start-over {
  flex: none;
  margin-left: auto;
  text-decoration: underline;
}
</style>
