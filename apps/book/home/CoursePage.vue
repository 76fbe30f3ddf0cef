<!-- The book's home page, with an interactive network and the list of chapters. -->
<script setup lang="ts">
import { computed } from 'vue'
import { chapters, decks } from 'virtual:course'
import { coursePath, deckPath } from '../../../course/decks/deck-link.ts'
import { moduleAddress, siteAddress } from '../addresses.ts'
import HomeNetwork from './HomeNetwork.vue'
import { essayId } from '../outline.ts'
import { countRead, progress } from '../progress/progress.ts'
import { strings } from '../strings.ts'

defineProps<{ isMissing?: boolean }>()
const at = computed(() => progress.now.at)
const essay = chapters.find(({ id }) => id === essayId)
const numbered = chapters.filter((chapter) => chapter !== essay)
const moduleCount = new Set(numbered.map(({ module }) => module)).size
</script>

<template>
  <main class="course-page">
    <p v-if="isMissing" role="alert">{{ strings.missing }}</p>
    <h1>{{ strings.home.title }}</h1>
    <p class="tagline">{{ strings.home.tagline }}</p>
    <p class="actions">
      <a v-if="essay" class="button is-main" :href="moduleAddress(essay.id)">{{ strings.home.essay(essay.title) }}</a>
      <a v-if="at" class="button" :href="`${moduleAddress(at.module)}#${at.anchor ?? at.number}`">
        {{ strings.resume(at.title) }}
      </a>
      <a v-else class="button" :href="moduleAddress(numbered[0]!.id)">{{ strings.home.start }}</a>
    </p>
    <p class="intro needs-script">{{ strings.home.intro }}</p>
    <HomeNetwork class="needs-script" />
    <img class="without-script" loading="lazy" :src="siteAddress('read/stills/home.svg')" :alt="strings.home.network" />
    <p class="about needs-script">{{ strings.home.about(numbered.length) }}</p>
    <h2>{{ strings.chapters }}</h2>
    <ol>
      <li v-for="chapter of numbered" :key="chapter.id">
        <a :href="moduleAddress(chapter.id)">
          <span class="number">{{ chapter.number }}</span>
          <b>{{ chapter.title }}</b>
          <span class="question">{{ chapter.question }}</span>
        </a>
        <span class="status">
          <span>{{ strings.minutes(chapter.minutes) }}</span>
          <progress
            v-if="countRead(chapter) > 0"
            :value="countRead(chapter)"
            :max="chapter.outline.length"
            :aria-label="strings.home.done"
          ></progress>
        </span>
      </li>
    </ol>
    <template v-if="decks.length > 0">
      <h2>{{ strings.home.decks }}</h2>
      <ol>
        <li v-for="({ id, title, question }, i) of decks" :key="id">
          <a :href="siteAddress(deckPath(id))">
            <span class="number">{{ moduleCount + i + 1 }}</span>
            <b>{{ title }}</b>
            <span class="question">{{ question }}</span>
          </a>
          <span class="status">{{ strings.slides }}</span>
        </li>
      </ol>
    </template>
    <p>
      <a :href="siteAddress('read/manual/student-guide/#join-a-client-team')">{{ strings.home.clientTeam }}</a>
    </p>
    <p>
      <a :href="siteAddress(coursePath)">{{ strings.home.workshop }}</a>
    </p>
  </main>
</template>

<style scoped>
h1 {
  margin: 0;
  font-size: clamp(44px, 5vw, 60px);
}
.tagline {
  max-width: 720px;
  margin: 4px 0 0;
  font-size: clamp(20px, 2.2vw, 25px);
  line-height: 1.35;
}
.actions {
  display: flex;
  flex-wrap: wrap;
  gap: 12px;
}
.intro {
  margin: 0;
  color: var(--soft);
}
img {
  max-width: 100%;
}
.about {
  max-width: var(--text);
}
ol {
  padding: 0;
  margin: 0 0 32px;
  list-style: none;
}
li {
  display: grid;
  align-items: center;
  padding: 12px 0;
  border-top: 1px solid var(--hairline);
  column-gap: 24px;
  grid-template-columns: minmax(0, 1fr) 110px;
}
li a {
  display: grid;
  grid-template-columns: 44px minmax(0, 1fr);
  text-decoration: none;
}
li a:hover b {
  text-decoration: underline;
}
.number {
  color: var(--soft);
  font-family: var(--font-heading);
  font-size: 24px;
  font-weight: 700;
  grid-row: span 2;
  line-height: 1.2;
}
.question {
  color: var(--ink);
}
.status {
  display: grid;
  color: var(--soft);
  font-size: 16px;
}
progress {
  width: 110px;
  accent-color: var(--tone-good);
}
@media (max-width: 700px) {
  li {
    grid-template-columns: minmax(0, 1fr);
  }
  .status {
    display: flex;
    align-items: center;
    padding-left: 44px;
    gap: 16px;
  }
}
</style>
