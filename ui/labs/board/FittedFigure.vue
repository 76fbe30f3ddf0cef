<!-- Draws a failure's figure as large as its frame allows. -->
<script setup lang="ts">
import type { FailureDiagram } from '@peerlab/engine/judging'
import { computed, useTemplateRef, type Ref } from 'vue'
import { figureHtml, narrowWidth } from '../../../course/failures/failure-html.ts'
import { layOutSequence } from '../../../course/failures/sequence-layout.ts'
import { headingSvg, sequenceSvg } from '../../../course/failures/sequence-svg.ts'
import { failureStyles } from '../../../course/failures/styles.ts'
import { comparisonHtml } from '../../../course/failures/values-html.ts'
import { html } from '../../../shared/html.ts'
import { useSize } from '../../page/use-size.ts'

const { diagram, maxScale = 1 } = defineProps<{
  diagram: FailureDiagram
  /** At 1, the figure's text is about 15 px. */
  maxScale?: number
}>()

/** In a flatter sequence diagram, the labels would cover the arrows. */
const minSequenceHeight = 230

const frameSize = useSize(useTemplateRef('frame') as Ref<HTMLElement | undefined>)
const contentSize = useSize(useTemplateRef('content') as Ref<HTMLElement | undefined>)

const drawing = computed(() => {
  const { figure, comparison } = diagram
  const width = Math.max(narrowWidth, frameSize.value.width / maxScale)
  if (figure === undefined)
    return { width, markup: html`<div class="failure-figure">${comparison && comparisonHtml(comparison)}</div>` }
  if (figure.kind !== 'sequence') return { width, markup: figureHtml(figure, { width }) }
  // A sequence that has to shrink is laid out again, so that it still spans the frame.
  const height = Math.max(1, frameSize.value.height / maxScale)
  const neededHeight = layOutSequence(figure, width, Math.max(height, minSequenceHeight)).height
  const layout = layOutSequence(figure, width * Math.min(2, neededHeight / height), neededHeight)
  const markup = html`<div class="failure-figure">${headingSvg(figure, layout)}${sequenceSvg(figure, layout)}</div>`
  return { width: layout.width, markup }
})
const scale = computed(() => {
  const { width, height } = frameSize.value
  return Math.min(width / drawing.value.width, height / Math.max(1, contentSize.value.height))
})
</script>

<template>
  <div ref="frame" class="fitted-figure">
    <Teleport to="head"><component :is="'style'">{{ failureStyles.text }}</component></Teleport>
    <div ref="content" :style="{ width: `${drawing.width}px`, scale }" v-html="drawing.markup.text" />
  </div>
</template>

<style scoped>
.fitted-figure {
  position: relative;
  min-width: 0;
  flex: 1;
}
.fitted-figure > div {
  position: absolute;
  top: 50%;
  left: 50%;
  translate: -50% -50%;
}
</style>
