<!-- One call, with its input and its result as boxes. If it returns an error, the input is marked at that offset. -->
<script setup lang="ts">
import { resultOf, type PictureRun } from '@peerlab/ui/pictures'
import { computed } from 'vue'
import { fieldsOf } from '../../../recording/transcript.ts'
import { partsOf } from './address-parts.ts'

const { run, index } = defineProps<{ run: PictureRun; index: number }>()

const maxParts = 24

const call = computed(() => run.scene.calls![index]!)
const result = computed(() => resultOf(run.replies[index]))
const errorAt = computed(() => fieldsOf(result.value)['at'])
const output = computed(() => (result.value === undefined ? [] : partsOf(result.value).slice(0, maxParts)))
</script>

<template>
  <div class="address-parts">
    <div class="parts" :class="{ 'is-text': typeof call[1] === 'string' }">
      <span v-for="(part, i) of partsOf(call[1])" :key="i" :class="{ 'is-error': i === errorAt }">{{ part }}</span>
    </div>
    <div class="name">↓ your {{ call[0] }}</div>
    <div class="parts output">
      <span v-for="(part, i) of output" :key="i" :class="{ 'is-error': errorAt !== undefined }">{{ part }}</span>
      <i v-if="output.length === 0">nothing</i>
    </div>
  </div>
</template>

<style scoped>
.address-parts {
  display: grid;
  overflow: hidden;
  align-content: center;
  gap: 20px;
  text-align: center;
}
.name {
  color: var(--soft);
  font-size: 17px;
}
.parts {
  display: flex;
  flex-wrap: wrap;
  justify-content: center;
  gap: 6px;
  font-family: var(--font-mono, monospace);
  font-size: 26px;
}
.is-text {
  gap: 0;
}
.parts:not(.is-text) span {
  padding: 6px 10px;
  border: 2px solid;
  border-radius: 8px;
}
.output span:not(.is-error) {
  color: var(--tone-good);
}
.is-error {
  background: var(--tone-bad);
  color: var(--paper);
}
@media (max-height: 800px) {
  .address-parts {
    --short-height: 130px;
    gap: 6px;
  }
  .parts {
    font-size: 18px;
  }
  .parts:not(.is-text) span {
    padding: 2px 6px;
  }
}
</style>
