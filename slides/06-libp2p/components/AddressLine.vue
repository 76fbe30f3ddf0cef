<!-- A multiaddr as one line of text, with a labeled bracket over each component. -->
<script setup lang="ts">
import { computed } from 'vue'

const { parts, characterWidth = 27 } = defineProps<{
  parts: readonly { readonly text: string; readonly label: string; readonly isGone?: boolean }[]
  characterWidth?: number
}>()

const placed = computed(() => {
  let end = 0
  return parts.map((part) => {
    const width = characterWidth * part.text.length
    end += width
    const fill = part.isGone ? 'fill-bad bold-text' : part.text.startsWith('/p2p/') ? 'fill-good bold-text' : ''
    return { ...part, left: end - width, width, fill }
  })
})
</script>

<template>
  <g text-anchor="middle">
    <g v-for="{ text, label, isGone, left, width, fill } of placed" :key="left" :transform="`translate(${left} 0)`">
      <text :class="fill" :x="width / 2" y="26">{{ label }}</text>
      <template v-if="isGone">
        <rect class="attack" x="8" y="42" :width="width - 10" height="56" rx="10" stroke-dasharray="8 7" />
        <text class="big-text mono-text" :class="fill" :x="width / 2" y="80">no /{{ text.split('/')[1] }}</text>
      </template>
      <template v-else>
        <path class="axis" :d="`M6 48v-8H${width - 4}v8`" />
        <text
          class="mono-text"
          :class="fill"
          :x="width / 2"
          y="88"
          :style="{ fontSize: `${1.58 * characterWidth}px` }"
          >{{ text }}</text
        >
      </template>
    </g>
  </g>
</template>
