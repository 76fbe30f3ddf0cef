<!-- Labels the participants' nodes. Put it in a positioned element whose top left corner is the origin of `places`. -->
<script setup lang="ts">
import { computed, inject, useTemplateRef } from 'vue'
import { nodeTagsKey } from './node-tags-key.ts'
import { placeTags } from './place-tags.ts'
import type { Places } from './places.ts'
import { useLabelBoxes } from './use-label-boxes.ts'

defineProps<{ places: Places }>()

const tags = inject(nodeTagsKey, undefined)
const elements = useTemplateRef<HTMLElement[]>('tag')
const labels = useLabelBoxes(computed(() => elements.value?.[0]?.parentElement ?? undefined))
</script>

<template>
  <span
    v-for="{ node, text, left, top, width } of tags ? placeTags(tags, places, labels) : []"
    ref="tag"
    :key="node"
    class="name"
    :style="{ left: `${left + width / 2}px`, top: `${top}px` }"
  >
    {{ text }}
  </span>
</template>

<style scoped>
/* A tag has no color or shape of its own, because those show a node's state. */
.name {
  position: absolute;
  padding: 0 5px;
  border: 1px solid var(--soft);
  border-radius: 6px;
  background: var(--panel);
  font-size: 18px;
  font-weight: 600;
  line-height: 20px;
  pointer-events: none;
  transform: translateX(-50%);
  white-space: nowrap;
}
</style>
