<!-- A write and a read without a partition, next to the two choices during one. -->
<script setup lang="ts">
import SplitPicture from './SplitPicture.vue'

const cases = [
  { title: 'No partition: keep both', isCut: false, reply: { text: 'x = 2', detail: 'correct', tone: 'second' } },
  { title: 'Keep consistency (C)', isCut: true, reply: { text: 'no response', detail: 'unavailable', tone: 'bad' } },
  { title: 'Keep availability (A)', isCut: true, reply: { text: 'x = 1', detail: 'stale', tone: 'bad' } },
] as const
</script>

<template>
  <svg class="figure" width="1168" height="480">
    <g v-for="({ title, isCut, reply }, i) of cases" :key="title" :transform="`translate(${404 * i} 44)`">
      <text class="big-text" y="-16">{{ title }}</text>
      <SplitPicture
        :label="`The read is ${reply.detail}.`"
        :near="{ name: 'write', cards: [{ text: 'x = 2', tone: 'second' }] }"
        :far="{ name: 'then read', cards: [reply] }"
        :is-cut="isCut"
        :width="360"
        :height="430"
      />
    </g>
  </svg>
</template>
