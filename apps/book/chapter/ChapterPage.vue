<!-- The page around a chapter: its table of contents, and links to the neighboring chapters. -->
<script setup lang="ts">
import { useMounted } from '@vueuse/core'
import { defineAsyncComponent, onMounted, ref, watch } from 'vue'
import { chapters } from 'virtual:course'
import { moduleAddress } from '../addresses.ts'
import EnlargedFigure from '../EnlargedFigure.vue'
import type { OutlineSection } from '../outline.ts'
import { isPrinting } from '../printing.ts'
import { placeIn } from '../progress/progress.ts'
import { strings } from '../strings.ts'
import { useFigureKeys } from './use-figure-keys.ts'
import { useReadingPlace } from './use-reading-place.ts'
import { useReadingProgress } from './use-reading-progress.ts'
import '../pictures.css'
import './chapter.css'
import '../print.css'

const { id } = defineProps<{ id: string }>()

/** It brings the whole glossary, which the text shouldn't have to wait for. */
const TermNote = defineAsyncComponent(() => import('../TermNote.vue'))
const isMounted = useMounted()

const index = chapters.findIndex((chapter) => chapter.id === id)
const before = chapters[index - 1]
const next = chapters[index + 1]
const { number, outline, minutes, question } = chapters[index]!

const article = ref<HTMLElement>()
useReadingPlace(article, id)
useReadingProgress(id, outline)
useFigureKeys(article)

/** Where the reader stopped on an earlier visit. The progress isn't available until the page has mounted. */
const stoppedAt = ref<OutlineSection>()
watch(isMounted, () => {
  const place = placeIn({ id, outline })
  if (location.hash === '' && place?.anchor !== outline[0]!.anchor) stoppedAt.value = place
})

/** Collapsed details wouldn't be printed, so we expand them for printing and collapse them again afterward. */
let expanded: readonly HTMLDetailsElement[] = []
onMounted(() =>
  watch(
    isPrinting,
    (printed) => {
      if (printed) expanded = [...article.value!.querySelectorAll<HTMLDetailsElement>('details:not([open])')]
      for (const element of expanded) element.open = printed
    },
    { immediate: true, flush: 'sync' },
  ),
)
</script>

<template>
  <main class="chapter" :class="{ 'is-essay': !number }">
    <header>
      <p>{{ number ? strings.chapter(number) : strings.essay }} · {{ strings.minutes(minutes) }}</p>
      <p v-if="number" class="question">{{ question }}</p>
      <p class="without-script">{{ strings.stillsOnly }}</p>
      <a v-if="stoppedAt" class="button" :href="`#${stoppedAt.anchor}`">{{ strings.resume(stoppedAt.title) }}</a>
      <nav class="contents" :aria-label="strings.contents">
        <details>
          <summary>{{ strings.contents }}</summary>
          <ol>
            <li v-for="{ anchor, title } of outline.slice(1)" :key="anchor">
              <a :href="`#${anchor}`">{{ title }}</a>
            </li>
          </ol>
        </details>
      </nav>
    </header>
    <article ref="article"><slot /></article>
    <nav class="neighbors" :aria-label="strings.chapters">
      <a v-if="before" :href="moduleAddress(before.id)">
        <small>{{ strings.before }}</small> <span>{{ before.title }}</span>
      </a>
      <a v-if="next" class="next" :href="moduleAddress(next.id)">
        <small>{{ strings.next }}</small> <span>{{ [next.title, next.question].filter(Boolean).join(': ') }}</span>
      </a>
    </nav>
    <TermNote v-if="isMounted" />
    <EnlargedFigure />
  </main>
</template>
