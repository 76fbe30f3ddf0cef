<!-- Starts or stops the search. It's one button, so that it keeps the keyboard focus. -->
<script setup lang="ts">
import { computed } from 'vue'
import { searchTitle } from '../../../course/labs/search-status.ts'
import { strings as pageStrings } from '../strings.ts'
import { strings } from './strings.ts'
import type { Search } from './use-search.ts'

const { search } = defineProps<{ search: Search }>()

const { status, isOutdated, start, stop } = search
const label = computed(() => {
  if (status.value === undefined) return searchTitle
  if (status.value.kind === 'running') return pageStrings.stop
  return status.value.kind === 'survived' && !isOutdated.value ? strings.more : strings.again
})
</script>

<template>
  <button type="button" class="button search-button" @click="status?.kind === 'running' ? stop() : start()">
    {{ label }}
  </button>
</template>

<style scoped>
.search-button {
  flex: none;
  padding: 8px 14px;
  font-size: 16px;
}
</style>
