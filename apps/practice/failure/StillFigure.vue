<!-- Draws a figure that has no events to step through, at the width of the pane. -->
<script setup lang="ts">
import type { Figure } from '@peerlab/engine/judging'
import { computed, useTemplateRef, type Ref } from 'vue'
import { figureHtml, narrowWidth } from '../../../course/failures/failure-html.ts'
import { useSize } from '../../../ui/page/use-size.ts'

const { figure } = defineProps<{ figure: Figure }>()

const size = useSize(useTemplateRef('frame') as Ref<HTMLElement | undefined>)
const drawing = computed(() => figureHtml(figure, { width: Math.max(narrowWidth, size.value.width) }))
</script>

<template>
  <div ref="frame" class="still-figure" v-html="drawing.text"></div>
</template>

<style scoped>
.still-figure {
  display: grid;
  grid-template: minmax(0, 1fr) auto 4fr / minmax(0, 1fr);
}
.still-figure > :deep(figure) {
  grid-row: 2;
}
</style>
