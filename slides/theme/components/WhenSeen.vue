<!-- Makes what is in its slot when it comes into sight: for lists with more than a window shows. -->
<script setup lang="ts">
import { onBeforeUnmount, onMounted, ref } from 'vue'

const { isFirst = false } = defineProps<{
  /** Where the list begins to be read. */
  isFirst?: boolean
}>()
const place = ref<HTMLElement>()
const isSeen = ref(false)
const observer = new IntersectionObserver(
  (entries) => {
    if (entries.some((entry) => entry.isIntersecting)) isSeen.value = true
  },
  { rootMargin: '300px' },
)
onMounted(() => {
  if (isFirst) place.value!.scrollIntoView({ block: 'center' })
  observer.observe(place.value!)
})
onBeforeUnmount(() => observer.disconnect())
</script>

<template>
  <div ref="place" class="when-seen"><slot v-if="isSeen" /></div>
</template>

<style scoped>
.when-seen {
  width: 100%;
  height: 100%;
}
</style>
