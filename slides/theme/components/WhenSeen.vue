<!-- Renders its slot lazily, when it scrolls into view. Use it in lists that are longer than the window. -->
<script setup lang="ts">
import { useIntersectionObserver } from '@vueuse/core'
import { ref } from 'vue'

const container = ref<HTMLElement>()
const isSeen = ref(false)
useIntersectionObserver(
  container,
  (entries) => {
    if (entries.some((entry) => entry.isIntersecting)) isSeen.value = true
  },
  { rootMargin: '300px' },
)
</script>

<template>
  <div ref="container" class="when-seen"><slot v-if="isSeen" /></div>
</template>

<style scoped>
.when-seen {
  width: 100%;
  height: 100%;
}
</style>
