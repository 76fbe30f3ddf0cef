<!-- The versions of a lab's files that were replaced by a reset, a loaded file, another tab, or a change on disk. -->
<script setup lang="ts">
import type { Lab } from '../../ui/labs/code/labs.ts'
import { strings } from './strings.ts'
import type { Version } from '../../ui/labs/code/work.ts'

const { lab } = defineProps<{ lab: Lab; versions: readonly Version[] }>()
const emit = defineEmits<{ restore: [version: Version]; export: [version: Version]; delete: [version: Version] }>()

const canRestore = ({ files }: Version): boolean => lab.files.some((name) => name in files)

function describe(version: Version): string {
  if (!canRestore(version)) return Object.keys(version.files).join(', ')
  const lineCount = Object.values(version.files).join('').trimEnd().split('\n').length
  return strings.versions.describe(version.editedAt, lineCount)
}

function confirmDelete(version: Version): void {
  if (confirm(strings.versions.confirmDelete(describe(version)))) emit('delete', version)
}
</script>

<template>
  <div class="version-list">
    <p>{{ versions.length > 0 ? strings.versions.title(versions.length) : strings.versions.none }}</p>
    <ul>
      <li v-for="(version, index) of versions" :key="index">
        <span>{{ describe(version) }}</span>
        <button v-if="canRestore(version)" type="button" class="button" @click="emit('restore', version)">
          {{ strings.versions.restore }}
        </button>
        <button type="button" class="button" @click="emit('export', version)">{{ strings.versions.export }}</button>
        <button type="button" class="button" @click="confirmDelete(version)">{{ strings.versions.delete }}</button>
      </li>
    </ul>
  </div>
</template>

<style scoped>
p {
  margin: 12px 0 0;
  color: var(--soft);
}
ul {
  padding: 0;
  margin: 0;
}
li {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 8px;
  align-items: center;
  margin: 6px 0;
}
span {
  flex: 1 1 280px;
}
</style>
