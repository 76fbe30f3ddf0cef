<!-- Shows free-text answers as a word cloud. A word's size and color reflect how many people sent it. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { countWords, type WordCount } from '../../shared/count-words.ts'
import { useFont } from '../page/use-font.ts'
import { strings } from './strings.ts'
import { countFontSize, layOutCloud, lineHeight } from './cloud-layout.ts'

const { answers, width, height } = defineProps<{ answers: readonly string[]; width: number; height: number }>()
defineEmits<{ select: [word: WordCount] }>()

const svg = ref<SVGElement>()
const font = useFont(svg)
const words = computed(() => countWords(answers))
const placed = computed(() => layOutCloud(words.value, { width, height: height - 30, measure: font.value.heading }))

function tierOf({ times }: WordCount): string {
  if (times === 1) return 'is-single'
  return times >= 0.6 * words.value[0]!.times ? 'is-top' : 'is-repeated'
}
</script>

<template>
  <svg
    ref="svg"
    class="word-cloud"
    :viewBox="`${-width / 2} ${15 - height / 2} ${width} ${height}`"
    role="img"
    :aria-label="words.map(({ text, times }) => `${text}: ${times}`).join(', ')"
  >
    <g
      v-for="word of placed"
      :key="word.text"
      class="word"
      :class="tierOf(word)"
      :style="{ transform: `translate(${word.x}px, ${word.y}px)` }"
      @dblclick="$emit('select', word)"
    >
      <!-- A nested SVG clips its content, so that stacked accents can't cover other words. -->
      <svg :x="-word.width / 2 - 8" :y="-word.height / 2 - 6" :width="word.width + 16" :height="word.height + 12">
        <text
          v-for="(line, i) of word.lines"
          :key="i"
          class="line"
          :x="8 + (word.fontSize * Math.max(...word.lines.map(font.heading))) / 2"
          :y="6 + (i + 0.5) * lineHeight * word.fontSize"
          :style="{ fontSize: `${word.fontSize}px` }"
          v-text="line"
        />
        <text
          v-if="word.times > 1"
          class="count"
          :x="word.width + 8"
          :y="6 + 0.4 * word.fontSize"
          :style="{ fontSize: `${countFontSize}px` }"
          v-text="word.times"
        />
      </svg>
    </g>
    <text v-if="placed.length < words.length" class="more" :y="height / 2">
      {{ strings.votes.moreWords(words.length - placed.length) }}
    </text>
  </svg>
</template>

<style scoped>
.word-cloud {
  width: 100%;
  height: 100%;
}
text {
  dominant-baseline: central;
  text-anchor: middle;
}
.word {
  font-family: var(--font-heading);
  fill: var(--ink);
  font-optical-sizing: none;
  font-weight: 700;
  user-select: none;
}
.is-top {
  fill: var(--tone-good);
}
.is-repeated {
  fill: var(--tone-second);
}
.line {
  unicode-bidi: plaintext;
}
.count {
  fill: var(--soft);
  text-anchor: end;
}
.more {
  fill: var(--soft);
  font-size: 22px;
}
@media (prefers-reduced-motion: no-preference) {
  .word {
    transition: transform 0.4s;
  }
}
</style>
