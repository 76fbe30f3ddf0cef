<!-- Says in one sentence what a lab's picture shows. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { PictureRun } from './lab-picture.ts'

const { run } = defineProps<{ run: PictureRun }>()

const caption = computed(() => run.caption())
</script>

<template>
  <span class="picture-caption">
    <b>{{ caption.lead }}</b>
    <template v-for="({ text, tone }, i) of caption.parts" :key="i">
      <b v-if="tone" :style="{ color: `var(--tone-${tone}, var(--ink))` }">{{ text }}</b>
      <span v-else>{{ text }}</span>
    </template>
  </span>
</template>
