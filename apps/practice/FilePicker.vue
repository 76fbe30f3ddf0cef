<!-- Loads lab files from a .ts file or a ZIP archive. -->
<script setup lang="ts">
import { ref } from 'vue'
import { unpack, type FilesByLab } from './lab-archive.ts'
import type { Lab } from '../../ui/labs/code/labs.ts'
import { strings } from './strings.ts'

const { labs } = defineProps<{
  /** The picker accepts only files that belong to these labs. */
  labs: readonly Lab[]
  label: string
  isQuiet?: boolean
}>()
const emit = defineEmits<{ load: [files: FilesByLab, warning: string]; trouble: [message: string] }>()
const input = ref<HTMLInputElement>()

async function read(): Promise<void> {
  const [file] = input.value?.files ?? []
  if (file === undefined) return
  const { name } = file
  try {
    const tooLarge: string[] = []
    const found = unpack(name, new Uint8Array(await file.arrayBuffer()), labs, (path) => tooLarge.push(path))
    const warning = tooLarge.length === 0 ? '' : strings.files.tooLarge(tooLarge)
    if (Object.keys(found).length > 0) emit('load', found, warning)
    else emit('trouble', warning || strings.files.notFound(name, labs.map(({ files }) => files[0]).join(' or ')))
  } catch {
    emit('trouble', strings.files.unreadable(name))
  } finally {
    input.value!.value = '' // Lets the user pick the same file again.
  }
}
</script>

<template>
  <button type="button" :class="isQuiet ? 'quiet' : 'button'" :title="strings.files.loadTitle" @click="input?.click()">
    {{ label }}
  </button>
  <input ref="input" type="file" accept=".ts,.zip" hidden :aria-label="label" @change="read" />
</template>
