<!-- The field guide: real-world P2P systems, each with a small simulation of its core idea. -->
<script setup lang="ts">
import { computed, ref, resolveComponent } from 'vue'
import { withoutRegionMarkers } from '../../../course/decks/excerpts.ts'
import { systems } from '../../../course/field-guide/index.ts'
import { linkToRun, matchesSearch, type System } from '../../../course/field-guide/system.ts'
import { mentions } from '../../term-names.ts'
import { strings } from '../strings.ts'
import LookupPage from './LookupPage.vue'

/** Without `root`, the page is a route of the slides. */
const { root } = defineProps<{ root?: string }>()
const routerLink = root === undefined ? resolveComponent('RouterLink') : undefined

const samples = import.meta.glob<string>(
  ['../../../course/field-guide/code/*.ts', '!**/*.d.ts', '../../../slides/06-libp2p/code/protocol.ts'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
)

/** Vite keys each file by its shortest path from here, which omits `slides/` for a sample in a deck. */
const sampleAt = (path: string): string =>
  withoutRegionMarkers(Object.entries(samples).find(([key]) => path.endsWith(key.replaceAll('../', '')))?.[1] ?? '')

const searchText = ref('')
const matchingSystems = computed(() =>
  systems.filter((system) => matchesSearch(system, searchText.value)).sort((a, b) => rankOf(a) - rankOf(b)),
)

/** The closer the query is to a system's name, the earlier it comes. A match in the description comes last. */
function rankOf({ name }: System): number {
  const query = searchText.value.trim().toLowerCase()
  return [
    mentions(name, query),
    name.toLowerCase().startsWith(query),
    name.toLowerCase().includes(query),
    true,
  ].indexOf(true)
}

const factsOf = ({ finds, moves, center, taught, status }: System) => [
  [strings.systems.finds, finds],
  [strings.systems.moves, moves],
  [strings.systems.center, center],
  [strings.systems.taught, taught],
  [strings.systems.status(status.month), status.text],
]
</script>

<template>
  <LookupPage
    v-model="searchText"
    :root="root"
    here="systems"
    :title="strings.systems.title"
    :search="strings.systems.search"
  >
    <section v-for="system of matchingSystems" :id="system.id" :key="system.id" class="entry">
      <div>
        <h3>{{ system.name }}</h3>
        <small>{{ system.years }}</small>
        <component :is="routerLink" v-if="routerLink" :to="linkToRun(system, '/playground')">{{
          strings.systems.run
        }}</component>
        <a v-else :href="linkToRun(system, `${root}slides.html#/playground`)">{{ strings.systems.run }}</a>
        <small>{{ system.shows }}</small>
      </div>
      <div>
        <dl>
          <template v-for="[name, text] of factsOf(system)" :key="name">
            <dt>{{ name }}</dt>
            <dd>{{ text }}</dd>
          </template>
        </dl>
        <small>
          <template v-for="({ name, url }, index) of system.sources" :key="url">
            <template v-if="index > 0">, </template>
            <a :href="url" target="_blank" rel="noreferrer">{{ name }}</a>
          </template>
        </small>
        <details v-if="system.code !== undefined">
          <summary>{{ strings.systems.code }}</summary>
          <pre><code>{{ sampleAt(system.code) }}</code></pre>
        </details>
      </div>
    </section>
    <p v-if="matchingSystems.length === 0">{{ strings.systems.none }}</p>
  </LookupPage>
</template>

<style scoped>
dl {
  display: grid;
  margin: 0 0 8px;
  grid-template-columns: 160px 1fr;
  gap: 4px 16px;
}
dt {
  color: var(--soft);
  font-weight: 400;
}
/* Long lines of code scroll instead of widening the page. */
.entry > div {
  min-width: 0;
}
pre {
  overflow-x: auto;
}
pre code {
  font: 14px / 1.4 var(--font-mono);
}
@media screen and (max-width: 600px) {
  dl {
    grid-template-columns: minmax(0, 1fr);
  }
  dd {
    margin-bottom: 8px;
  }
}
</style>
