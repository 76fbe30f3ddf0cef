<!-- Says whether the code is saved and free of errors, and leads to the next error if it isn't. -->
<script setup lang="ts">
import { strings } from '../strings.ts'
import { languageClient } from './language/client.ts'

defineProps<{
  /** Says where the code is saved. Undefined if it isn't. */
  savedText: string | undefined
  compiles: boolean
  /** Undefined until the first type check finishes. */
  typeErrorCount: number | undefined
}>()
defineEmits<{ compileError: []; typeError: [] }>()
</script>

<template>
  <p class="soft">
    <span v-if="savedText">{{ `${savedText} · ` }}</span>
    <span class="types">
      <button v-if="!compiles" type="button" class="text-link" @click="$emit('compileError')">
        {{ strings.checks.doesNotCompile }}
      </button>
      <template v-else-if="languageClient.status.value === 'unavailable'">
        <span>{{ `${strings.editor.typesUnavailable} ` }}</span>
        <button type="button" class="text-link" @click="languageClient.load()">{{ strings.editor.retry }}</button>
      </template>
      <span v-else-if="typeErrorCount === undefined">{{ strings.editor.typesLoading }}</span>
      <span v-else-if="typeErrorCount === 0">{{ strings.editor.noTypeErrors }}</span>
      <button v-else type="button" class="text-link" @click="$emit('typeError')">
        {{ strings.editor.typeErrors(typeErrorCount) }}
      </button>
    </span>
  </p>
</template>
