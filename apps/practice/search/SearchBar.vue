<!-- Takes the check bar's place while the student fixes what the search found. The slot is the editor's status. -->
<script setup lang="ts">
import CodeText from '../CodeText.vue'
import { sentenceOf } from '../failure/failure.ts'
import SearchButton from './SearchButton.vue'
import { strings } from './strings.ts'
import type { Search } from './use-search.ts'

const { search } = defineProps<{ search: Search }>()

const { failure, isOpen } = search
</script>

<template>
  <div class="search-bar">
    <p v-if="failure" class="unseen" role="alert"><CodeText :text="`${failure.heading}. ${sentenceOf(failure)}`" /></p>
    <div class="status"><slot /></div>
    <button type="button" class="quiet" @click="isOpen = false">{{ strings.back }}</button>
    <SearchButton class="is-main" aria-keyshortcuts="Control+Enter" :search />
  </div>
</template>

<style scoped>
.search-bar {
  position: relative;
  display: flex;
  flex: none;
  align-items: center;
  padding: 4px 10px 4px 20px;
  border-top: 1px solid var(--hairline);
  font-size: 15px;
  gap: 16px;
}
.status {
  min-width: 0;
  flex: 1;
}
.status :deep(p) {
  margin: 0;
}
</style>
