<!-- Searches the whole site. -->
<script setup lang="ts">
import { computed, onMounted, ref, shallowRef, watch } from 'vue'
import { explanations } from 'virtual:explanations'
import { useReturnToLink } from '../../ui/page/use-return-to-link.ts'
import { siteAddress } from './addresses.ts'
import { courseEntries, loadManualEntries, type SearchEntry } from './search-entries.ts'
import { createSearch } from './search-index.ts'
import { strings } from './strings.ts'

const input = ref<HTMLInputElement>()
const searchParams = new URLSearchParams(location.search)
const query = ref(searchParams.get('q') ?? '')
// The slides' glossary adds the module of an entry to ask for the section that explains it.
const explanation = explanations[searchParams.get('module') ?? '']?.[query.value]
if (explanation?.path !== undefined) location.replace(siteAddress(explanation.path))
const isFromManual = searchParams.get('from') === 'manual'
const manual = shallowRef<readonly SearchEntry[] | 'loading' | 'failed'>('loading')
const manualLoaded = loadManualEntries().then(
  (entries) => (manual.value = entries),
  () => (manual.value = 'failed'),
)
// Separate indexes keep a word that's common in the course from crowding out the manual's results.
const searchCourse = createSearch(courseEntries)
const searchManual = computed(() => createSearch(typeof manual.value === 'string' ? [] : manual.value))
const results = computed(() => {
  const sources = isFromManual ? [searchManual.value, searchCourse] : [searchCourse, searchManual.value]
  // One index may guess at a typo in a word that the other knows.
  return sources.flatMap((search) => search(query.value)).sort((a, b) => Number(a.isGuess) - Number(b.isGuess))
})
const status = computed(() => {
  if (query.value.trim() === '') return strings.search.hint
  return manual.value === 'loading' ? strings.search.loading : strings.search.found(results.value.length)
})
/** Keeps the query in the URL so that the Back button restores the results. */
watch(query, (text) =>
  history.replaceState(
    null,
    '',
    text === '' ? '.' : `?q=${encodeURIComponent(text)}${isFromManual ? '&from=manual' : ''}`,
  ),
)
const list = ref<HTMLElement>()
useReturnToLink(list, manualLoaded)
onMounted(() => input.value!.focus())
</script>

<template>
  <main class="course-page">
    <h1>{{ strings.search.title }}</h1>
    <input ref="input" v-model="query" type="search" :aria-label="strings.search.title" />
    <p role="status">{{ status }}</p>
    <p v-if="manual === 'failed'" role="alert">{{ strings.search.noManual }}</p>
    <ul ref="list">
      <li v-for="{ name, about, path, excerpt } of results" :key="path + name">
        <a :href="siteAddress(path)">{{ name }}</a> <span class="soft">{{ about }}</span>
        <p>{{ excerpt }}</p>
      </li>
    </ul>
  </main>
</template>

<style scoped>
input {
  width: min(100%, 560px);
  min-height: 52px;
  padding: 8px 18px;
  border: 2px solid var(--soft);
  border-radius: var(--radius);
  background: var(--panel);
  color: var(--ink);
  font: inherit;
}
ul {
  max-width: 820px;
  padding: 0;
  list-style: none;
}
li {
  padding: 12px 0;
  border-top: 1px solid var(--hairline);
}
li a {
  font-weight: 600;
}
li p {
  margin: 4px 0 0;
  overflow-wrap: anywhere;
}
</style>
