<!-- Draws a label that `placeLabels` has placed. Give it the class `direct` if it's among the data. -->
<script setup lang="ts">
import { lineHeight, type Placed } from './labels.ts'

defineProps<{ label: Placed }>()
</script>

<template>
  <text :text-anchor="label.anchor" :style="{ fontSize: `${label.fontSize}px` }">
    <tspan
      v-for="(line, i) of label.lines"
      :key="i"
      :x="label.x"
      :y="label.box.top + (i + 0.5) * lineHeight * label.fontSize"
      dy="0.35em"
      v-text="line"
    />
  </text>
</template>

<style scoped>
/* The outline keeps a label legible where it crosses a line. */
.direct {
  font-weight: 700;
  paint-order: stroke;
  stroke: var(--paper);
  stroke-linejoin: round;
  stroke-width: 5px;
}
</style>
