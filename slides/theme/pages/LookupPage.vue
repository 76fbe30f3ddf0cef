<!-- The layout of a reference page: a title, a search field, and a list of entries. -->
<script setup lang="ts">
import { onMounted, ref, watch } from 'vue'
import SiteMenu from '../../../ui/page/SiteMenu.vue'
import { useReturnToLink } from '../../../ui/page/use-return-to-link.ts'
import { usePageTitle } from './use-page-title.ts'

const {
  title,
  root = './',
  initialSearch,
} = defineProps<{
  readonly title: string
  readonly search: string
  readonly here: 'glossary' | 'systems'
  /** The site's root. These pages are routes of the slides, and the book prerenders them too. */
  readonly root?: string | undefined
  /** A URL can prefill the search, as in `/glossary?search=TTL`. */
  readonly initialSearch?: unknown
}>()

usePageTitle(title)

const searchText = defineModel<string>({ required: true })
onMounted(() => {
  const saved: unknown = history.state?.search ?? initialSearch
  searchText.value = typeof saved === 'string' ? saved : ''
})
// The history entry keeps the text for the Back button. It also holds the state of the slides' router.
watch(searchText, (search) => history.replaceState({ ...history.state, search }, ''))

const page = ref<HTMLElement>()
useReturnToLink(page)
</script>

<template>
  <main ref="page" class="lookup" @keydown.stop>
    <SiteMenu :root="root" :here="here" />
    <header>
      <h1>{{ title }}</h1>
      <input v-model="searchText" class="needs-script" type="search" :aria-label="search" :placeholder="search" />
    </header>
    <slot />
  </main>
</template>

<style>
.lookup {
  max-width: 1000px;
  min-height: 100vh;
  margin: 0 auto;
  padding: 48px 40px 96px;
  color: var(--ink);
  font-family: var(--font-text);
  font-size: 20px;
  line-height: 1.5;
}
.lookup .site-menu {
  margin: -36px 0 32px;
}
.lookup header {
  display: flex;
  gap: 32px;
  align-items: center;
  justify-content: space-between;
  margin-bottom: 32px;
}
.lookup :is(h1, h2) {
  margin: 0;
  font-family: var(--font-heading);
  font-weight: 700;
}
.lookup h1 {
  font-size: 48px;
}
.lookup h2 {
  margin-top: 72px;
  font-size: 36px;
}
.lookup input {
  width: 320px;
  padding: 6px 16px;
  border: 1px solid var(--soft);
  border-radius: 8px;
  background: var(--panel);
  color: var(--ink);
  font: inherit;
}
/* Each entry has its name on the left and its description on the right. */
.lookup .entry {
  display: grid;
  padding: 16px 0;
  border-top: 1px solid var(--hairline);
  grid-template-columns: 300px 1fr;
  column-gap: 32px;
}
.lookup :is(dt, h3) {
  margin: 0;
  font-size: 20px;
  font-weight: 700;
}
.lookup :is(dd, .entry p) {
  margin: 0;
}
.lookup small {
  display: block;
  color: var(--soft);
  font-size: 18px;
}
.lookup a {
  border-bottom: 1px solid currentColor;
  text-decoration: none;
}
@media (max-width: 900px) {
  .lookup {
    padding: 16px 16px 48px;
  }
  .lookup .site-menu {
    margin: -12px 0 16px;
  }
  .lookup header {
    flex-wrap: wrap;
    gap: 12px 24px;
  }
  .lookup h1 {
    font-size: 34px;
    line-height: 1.2;
  }
  .lookup h2 {
    font-size: 28px;
    line-height: 1.2;
  }
  .lookup input {
    min-width: 0;
    min-height: 44px;
    flex: 1 1 200px;
  }
}
@media print {
  .lookup {
    min-height: 0;
    padding: 0;
    font-size: 15px;
  }
  .lookup input {
    display: none;
  }
  .lookup :is(dt, h3) {
    font-size: 15px;
  }
  .lookup small {
    font-size: 13px;
  }
  .lookup .entry {
    padding: 8px 0;
    break-inside: avoid;
    grid-template-columns: 200px 1fr;
  }
  .lookup h2 {
    break-after: avoid;
  }
}
@media screen and (max-width: 600px) {
  .lookup .entry {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
