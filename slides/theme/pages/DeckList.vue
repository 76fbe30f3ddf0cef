<!-- Links to each module's deck by the question that it answers. -->
<script setup lang="ts">
import { coursePath, deckPath } from '../../../course/decks/deck-link.ts'
import { courseModules } from '../../modules.ts'
import { strings } from '../strings.ts'

defineProps<{ slidesUrl: string }>()
</script>

<template>
  <nav class="deck-list" :aria-label="strings.start.decks">
    <a v-for="({ id, title, question }, index) of courseModules" :key="id" :href="slidesUrl + deckPath(id)">
      <span class="number">{{ index + 1 }}</span>
      <b>{{ title }}</b>
      <span class="question">{{ question }}</span>
    </a>
    <a :href="slidesUrl + coursePath">
      <span class="number" aria-hidden="true">→</span>
      <b>{{ strings.start.allSlides }}</b>
    </a>
  </nav>
</template>

<style scoped>
.deck-list {
  columns: 15em 2;
  column-gap: 1.2em;
  font-size: max(15px, 0.63em);
  line-height: 1.2;
}
a {
  display: grid;
  min-height: 4.5em;
  box-sizing: border-box;
  align-content: start;
  padding: 0.4em 0;
  border-top: 1px solid var(--hairline);
  break-inside: avoid;
  color: var(--ink);
  grid-template-columns: 1.8em 1fr;
  text-decoration: none;
}
b {
  color: var(--tone-good);
}
a:hover b {
  text-decoration: underline;
}
.number {
  color: var(--soft);
  grid-row: span 2;
}
</style>
