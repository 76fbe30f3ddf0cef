<!-- A small drawing of what a lab builds. The files name their colors by class, so that they follow the theme. -->
<script setup lang="ts">
import { computed } from 'vue'

const { lab, module } = defineProps<{ lab?: string; module?: string }>()

const files = import.meta.glob<string>('./drawings/*.svg', { query: '?raw', import: 'default', eager: true })
const svg = computed(() => [lab, module, 'other'].map((name) => files[`./drawings/${name}.svg`]).find(Boolean))
</script>

<template>
  <span class="lab-drawing" aria-hidden="true" v-html="svg"></span>
</template>

<style>
.lab-drawing svg {
  display: block;
  height: 100%;
  margin: auto;
  font: 700 15px var(--font-mono);
  stroke-linecap: round;
  stroke-linejoin: round;
  stroke-width: 1.8;
}
.lab-drawing svg * {
  fill: currentcolor;
}
.lab-drawing .line {
  fill: none;
  stroke: currentcolor;
}
.lab-drawing .hollow {
  fill: var(--panel);
  stroke: currentcolor;
}
.lab-drawing .bold {
  stroke-width: 3.2;
}
.lab-drawing .dashed {
  stroke-dasharray: 2 4;
}
.lab-drawing .blue {
  color: var(--tone-good);
}
.lab-drawing .orange {
  color: var(--tone-bad);
}
.lab-drawing .green {
  color: var(--tone-second);
}
.lab-drawing .purple {
  color: var(--tone-special);
}
.lab-drawing .gray {
  color: var(--idle);
}
.lab-drawing .faint {
  color: var(--hairline);
}
.lab-drawing .ink {
  color: var(--ink);
}
.lab-drawing .paper {
  color: var(--paper);
}
</style>
