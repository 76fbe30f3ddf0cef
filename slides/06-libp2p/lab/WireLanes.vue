<!-- What each side sent, in order from left to right. -->
<script setup lang="ts">
import type { PictureRun } from '@peerlab/ui/pictures'
import type { Lane } from './wire-lanes.ts'

defineProps<{ run: PictureRun; toLanes: (run: PictureRun) => readonly Lane[] }>()

const maxBoxes = 6
</script>

<template>
  <dl class="wire-lanes">
    <template v-for="({ label, tone, boxes }, row) of toLanes(run)" :key="row">
      <dt>{{ label }}</dt>
      <dd :style="{ '--tone': `var(--tone-${tone})` }">
        <span
          v-for="({ text, bytes }, i) of boxes.slice(0, maxBoxes)"
          :key="i"
          :class="{ flag: !bytes }"
          :style="{ flexGrow: bytes }"
          >{{ text }}</span
        >
        <span v-if="boxes.length > maxBoxes" class="empty">{{ boxes.length - maxBoxes }} more</span>
        <span v-if="boxes.length === 0" class="empty">nothing</span>
      </dd>
    </template>
  </dl>
</template>

<style scoped>
.wire-lanes {
  display: grid;
  overflow: auto;
  align-content: safe center;
  margin: 0;
  gap: 6px 10px;
  grid-auto-rows: minmax(min-content, 46px);
  grid-template-columns: auto minmax(0, 1fr);
  font-size: 14px;
  line-height: 17px;
}
dt {
  align-self: center;
  color: var(--soft);
  text-align: right;
}
dd {
  display: flex;
  flex-wrap: wrap;
  margin: 0;
  gap: 4px;
}
span {
  display: grid;
  padding: 1px 6px;
  border: 1.5px solid var(--tone);
  border-radius: 5px;
  background: color-mix(in srgb, var(--tone) 18%, transparent);
  overflow-wrap: anywhere;
  place-items: center;
}
.flag {
  background: var(--tone);
  color: var(--paper);
  font-weight: 700;
}
.empty {
  flex-grow: 1;
  border: 1.5px dashed var(--idle);
  background: none;
  color: var(--soft);
}
</style>
