<!-- The links to the chapters and demos in a participant's summary. -->
<script setup lang="ts">
import { isolate } from '../../shared/text-direction.ts'
import type { SessionSummary } from '../../stage/protocol/summary.ts'
import { strings } from './strings.ts'

const { root } = defineProps<{
  day: Pick<SessionSummary, 'chapters' | 'demos'>
  /** The URL of the course, with a trailing slash. Without one, the titles aren't links. */
  root: string | undefined
}>()

/** We name index.html because the server redirects phones from `/` to the voting page. */
const demoUrl = (link: string): string | undefined =>
  root && `${root}index.html#/playground/${link.replace(/^peerlab:/, '')}`
const chapterUrl = (module: string): string | undefined => root && `${root}read/${encodeURIComponent(module)}/`
</script>

<template>
  <h2 v-if="day.chapters.length > 0">{{ strings.day.chapters }}</h2>
  <ul>
    <li v-for="{ module, title } of day.chapters" :key="module">
      <a :href="chapterUrl(module)" target="_blank">{{ isolate(title) }}</a>
    </li>
  </ul>
  <h2 v-if="day.demos.length > 0">{{ strings.day.demos }}</h2>
  <ul>
    <li v-for="{ title, runs } of day.demos" :key="title">
      <a v-if="runs.length === 1" :href="demoUrl(runs[0]!.link)" target="_blank">{{ isolate(title) }}</a>
      <template v-else>
        <div>{{ isolate(title) }}</div>
        <template v-for="({ label, link }, i) of runs" :key="i">
          <span v-if="i > 0"> · </span
          ><a :href="demoUrl(link)" target="_blank">{{ isolate(label || strings.day.run(i + 1)) }}</a>
        </template>
      </template>
      <slot :runs="runs" />
    </li>
  </ul>
</template>
