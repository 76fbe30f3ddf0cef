<!--
  Builds up a formula, one term per click. The slot holds the formula and a numbered list that explains each term. Write
  a term as `\term{2}{bad}{f}` (its step, its tone, and its math), and give the matching part of the slide's figure the
  classes `term-2 term-bad`. The slide needs one click for each step after the first. Omit the list if the formula
  labels its own terms.
-->
<script setup lang="ts">
import { ref, watchPostEffect } from 'vue'
import { useSlide } from '../page/host.ts'
import '../styles/formula.css'

const { clicks, renderContext } = useSlide()
const root = ref<HTMLElement>()

watchPostEffect(() => {
  const slide = root.value?.closest('.slidev-layout, section')
  if (!slide) return
  const items = [...root.value!.querySelectorAll('li')]
  let stepCount = items.length
  while (root.value!.querySelector(`.term-${stepCount + 1}`)) stepCount++
  const current = Math.min(clicks.value, stepCount - 1)
  // A reader sets their own pace, so the book shows the whole formula from the start.
  const ahead = renderContext.value === 'page' ? 'shown' : 'ahead'
  for (let step = 0; step < stepCount; step++) {
    const state = step === current ? 'current' : step < current ? 'shown' : ahead
    for (const part of [items[step], ...slide.querySelectorAll(`.term-${step + 1}`)])
      part?.setAttribute('data-term', state)
  }
})
</script>

<template>
  <div ref="root" class="formula-steps"><slot /></div>
</template>

<style scoped>
.formula-steps:not(:has(li)) {
  display: block;
  margin-top: 20px;
}

/* Labels on braces are 70% of this size. */
.formula-steps:not(:has(li)) :deep(.katex-display > .katex) {
  font-size: calc(1.45 * var(--chart-font, 16px));
  text-align: center;
}

.formula-steps:not(:has(li)) :deep(.text) {
  font-family: var(--font-text);
}
</style>
