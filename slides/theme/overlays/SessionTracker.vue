<!-- Follows the presenter through the deck, to resolve the pending prediction and to list the modules that were shown. -->
<script setup lang="ts">
import { useNav } from '@slidev/client'
import { watchEffect } from 'vue'
import { chapterEntry } from '../../../stage/protocol/messages.ts'
import { courseModules } from '../../modules.ts'
import { room } from '../../../ui/room/room-state.ts'
import { shownDemo } from '../../../ui/demo/presented/shown-demo.ts'
import { isAnswered, predictions } from '../../../ui/votes/pending-prediction.ts'

const { slides, currentSlideNo, isPrintMode } = useNav()

watchEffect(() => {
  const pending = predictions.pending()
  if (pending === undefined || isPrintMode.value) return
  const since = slides.value.slice(pending.slide, currentSlideNo.value).map(({ meta }) => meta.slide.frontmatter)
  if (isAnswered(pending.id, since, shownDemo.value?.hasEnded() === true))
    predictions.resolve(pending, currentSlideNo.value)
})

watchEffect(() => {
  if (isPrintMode.value) return
  const cover = slides.value.slice(0, currentSlideNo.value).findLast(({ meta }) => 'module' in meta.slide.frontmatter)
  const module = cover?.meta.slide.frontmatter['module']
  if (typeof module !== 'string' || module === '' || room.get(chapterEntry(module)) !== undefined) return
  const listed = courseModules.find(({ id }) => id === module)
  if (listed?.hasChapter === false) return
  // A plan can skip a module's cover, in which case its first slide has another title.
  const title = listed?.title ?? cover?.meta.slide.title
  room.say(chapterEntry(module), title ?? module)
})
</script>

<template>
  <slot />
</template>
