<!-- The course's terms, followed by common misconceptions about its topics. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Explanations, Term } from '../../course-module.ts'
import { courseModules, sources } from '../../modules.ts'
import { mentions, nameKey } from '../../term-names.ts'
import { strings } from '../strings.ts'
import LookupPage from './LookupPage.vue'

const { root = './', explanations } = defineProps<{
  root?: string
  /** Only the book knows its sections. Without them, a link goes through its search page, which opens the right one. */
  explanations?: Explanations
}>()

const searchText = ref('')

/** The best matches come first, and equal ones are in alphabetical order. */
const terms = computed(() =>
  courseModules
    .flatMap(({ id, title, glossary }) =>
      glossary.map((each) => ({ ...each, module: title, address: addressOf(id, each.term), rank: rankOf(each) })),
    )
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => a.rank - b.rank || a.term.localeCompare(b.term, 'en')),
)
const claims = computed(() =>
  courseModules
    .flatMap(({ id, title, claims: moduleClaims }) =>
      moduleClaims.map((each) => ({ ...each, module: title, address: each.passage && addressOf(id, each.claim) })),
    )
    .filter(({ claim, instead }) => [claim, instead].some(matches)),
)

/** Returns undefined if no section explains the term or claim. */
function addressOf(module: string, entry: string): string | undefined {
  if (explanations === undefined) return `${root}read/search/?${new URLSearchParams({ q: entry, module })}`
  const path = explanations[module]?.[entry]?.path
  return path && root + path
}

/** Returns 0 for the term that the reader typed, 1 for a match in a name, 2 for one in the meaning, and otherwise -1. */
function rankOf({ term, also = [], meaning }: Term): number {
  const names = [term, ...also]
  return [names.map(nameKey).includes(nameKey(searchText.value)), names.some(matches), matches(meaning)].indexOf(true)
}

function matches(text: string): boolean {
  return text.toLowerCase().includes(searchText.value.trim().toLowerCase()) || mentions(text, searchText.value)
}
</script>

<template>
  <LookupPage
    v-model="searchText"
    :root="root"
    here="glossary"
    class="glossary"
    :title="strings.glossary.title"
    :search="strings.glossary.search"
  >
    <dl>
      <div v-for="each of terms" :key="each.term" class="entry">
        <dt>
          <span :class="{ 'is-match': each.rank === 0 }">{{ each.term }}</span
          ><span v-if="each.also" class="also">, {{ each.also.join(', ') }}</span>
        </dt>
        <dd>
          <span>{{ each.meaning }}</span>
          <small><component :is="each.address ? 'a' : 'span'" :href="each.address">{{ each.module }}</component></small>
        </dd>
      </div>
    </dl>
    <p v-if="terms.length === 0">{{ strings.glossary.none }}</p>
    <h2>{{ strings.glossary.claims }}</h2>
    <section v-for="each of claims" :key="each.claim" class="entry">
      <h3>“{{ each.claim }}”</h3>
      <p>
        <b>{{ strings.glossary.verdict(each.verdict) }}</b> <span>{{ each.instead }}</span>
        <small>
          <component :is="each.address ? 'a' : 'span'" :href="each.address">{{ each.module }}</component><span>: </span>
          <template v-for="(id, index) of each.sources" :key="id">
            <template v-if="index > 0">, </template>
            <a :href="sources[id]!.url" target="_blank" rel="noreferrer">{{ sources[id]!.name }}</a>
          </template>
        </small>
      </p>
    </section>
  </LookupPage>
</template>

<style scoped>
dl {
  margin: 0;
}
.is-match {
  border-bottom: 3px solid var(--tone-good);
  background: color-mix(in srgb, var(--tone-good) 22%, transparent);
}
.also {
  color: var(--soft);
  font-weight: 400;
}
</style>
