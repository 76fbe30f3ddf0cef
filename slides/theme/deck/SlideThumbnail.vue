<!-- A slide's thumbnail. A title card replaces a picture that needs a simulation, or would give away a prediction. -->
<script setup lang="ts">
import { useNav } from '@slidev/client'
import { computed, ref } from 'vue'
import { directionOf } from '../../../shared/text-direction.ts'
import { provideHost } from '../../../ui/page/host.ts'
import { strings } from '../strings.ts'
import { clickLimitOf } from './clicker-nav.ts'
import { useStandInTitle } from './use-stand-in-title.ts'

const { no } = defineProps<{ no: number }>()
const { slides } = useNav()
const standIn = useStandInTitle(() => no)
const hasDemo = ref(false)
provideHost({ onDemo: () => (hasDemo.value = true) })
// An author's save can move the demo to another slide.
import.meta.hot?.on('vite:afterUpdate', () => (hasDemo.value = false))

const heading = computed((): string => {
  const { title = '', frontmatter } = slides.value[no - 1]!.meta.slide
  const { asks } = frontmatter
  return standIn.value ?? (clickLimitOf(no) === 0 && typeof asks === 'string' ? asks : title)
})
</script>

<template>
  <div v-if="standIn || hasDemo" class="title-card">
    <small v-if="hasDemo">{{ strings.demoCard }}</small>
    <div :dir="directionOf(heading)">{{ heading }}</div>
  </div>
  <slot v-else />
</template>

<style scoped>
.title-card {
  display: grid;
  height: 100%;
  padding: 100px;
  background: var(--paper);
  color: var(--ink);
  font: 700 84px/1.15 var(--font-heading);
  gap: 32px;
  place-content: center;
  text-align: center;
}

small {
  color: var(--soft);
  font-size: 60px;
}
</style>
