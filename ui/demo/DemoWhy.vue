<script setup lang="ts">
import type { SentPacket } from '@peerlab/engine/measures'
import { onMounted, ref } from 'vue'
import { useReturnFocus } from '../page/return-focus.ts'
import { useEscape } from '../page/use-escape.ts'
import { clock, strings } from '../player/strings.ts'
import type { Player } from '../player/use-player.ts'
import { useExplanation } from './use-explanation.ts'

const { player, about, byKeyboard } = defineProps<{
  player: Player
  /** The node or packet to explain. */
  about: number | SentPacket
  /**
   * If true, the panel takes focus. After a mouse click, focus stays on the deck so that the arrow keys keep working.
   */
  byKeyboard: boolean
}>()
const emit = defineEmits<{ close: [] }>()
const title = typeof about === 'number' ? strings.whyNode(about) : strings.whyPacket(about.from, about.to)
const { nodeState, explanation, problem } = useExplanation(player, () => about)

const box = ref<HTMLElement>()
useReturnFocus(box)
useEscape(box, () => emit('close'))
onMounted(() => {
  if (byKeyboard) box.value?.focus()
})
</script>

<template>
  <aside ref="box" class="demo-why" tabindex="-1" role="dialog" :aria-label="title" @keydown.stop>
    <header>
      <b>{{ title }}</b>
      <button type="button" @click="emit('close')">{{ strings.close }}</button>
    </header>
    <div role="status">
      <p v-if="problem">{{ problem }}</p>
      <p v-if="explanation" class="answer">{{ explanation.answer }}.</p>
    </div>
    <ol v-if="explanation">
      <li v-for="(step, i) in explanation.steps.slice(-9)" :key="i">
        <span class="time">{{ clock(step.time) }}</span> <span>node {{ step.node }} {{ step.text }}</span>
      </li>
    </ol>
    <details v-if="nodeState !== null">
      <summary>{{ strings.nodeState }}</summary>
      <pre tabindex="0">{{ JSON.stringify(nodeState, null, 1) }}</pre>
    </details>
  </aside>
</template>

<style scoped>
.demo-why {
  position: absolute;
  z-index: 2;
  inset: 0 auto 62px 0;
  width: 560px;
  max-width: 100%;
  padding: 14px 22px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--panel);
  font-size: 18px;
  overflow: auto;
}
/* On a slide, this leaves room for the More panel. */
.demo-drawer ~ .demo-why {
  width: 528px;
}
header {
  display: flex;
  justify-content: space-between;
  font-size: 22px;
}
button {
  border: 0;
  background: none;
  color: var(--soft);
  cursor: pointer;
  font: inherit;
}
.answer {
  margin: 8px 0 !important;
  font-size: 20px !important;
}
ol {
  margin: 0 !important;
  padding: 0;
  list-style: none !important;
}
li {
  margin: 4px 0 !important;
}
.time {
  color: var(--soft);
  font-family: var(--font-mono);
}
pre {
  max-height: 200px;
  overflow: auto;
}
</style>
