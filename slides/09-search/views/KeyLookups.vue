<!-- One line of the key space per search, which shows where the song's record is and where the query's hash leads. -->
<script setup lang="ts">
import { idOf } from '@peerlab/engine/protocols'
import type { SearchHistory } from '@peerlab/engine/scenarios'
import { FigureNode } from '@peerlab/ui/components'
import { computed } from 'vue'

const { searches, ended, width, height } = defineProps<{
  searches: SearchHistory
  ended: SearchHistory
  width: number
  height: number
}>()

const maxRows = 6
const left = computed(() => 50 + 0.16 * width)
const right = computed(() => 0.88 * width - 36)
const keyX = (text: string): number => left.value + ((right.value - left.value) * idOf(text)[0]!) / 255
const rows = computed(() =>
  searches.slice(-maxRows).map((search, i) => ({
    ...search,
    hasEnded: ended.includes(search),
    y: 56 + (i * (height - 130)) / (maxRows - 1),
    recordX: keyX(search.name),
    lookupX: keyX(search.query),
  })),
)
</script>

<template>
  <g v-for="(row, i) of rows" :key="i" :transform="`translate(0 ${row.y})`">
    <text dy="0.35em">“{{ row.query }}”</text>
    <path class="link" :d="`M${left} 0H${right}`" />
    <FigureNode tone="good" :x="row.recordX" :y="0" :r="9" />
    <text v-if="i === 0" class="of-good bold-text" :x="row.recordX" y="-24" text-anchor="middle"
      >the song’s record</text
    >
    <circle class="publisher-ring" :cx="row.lookupX" r="15" />
    <text v-if="i === rows.length - 1" class="of-special bold-text" :x="row.lookupX" y="38" text-anchor="middle"
      >hash of the query</text
    >
    <text
      v-if="row.hasEnded"
      :class="['bold-text', row.found ? 'of-good' : 'of-bad']"
      :x="width"
      dy="0.35em"
      text-anchor="end"
    >
      {{ row.found ? 'found' : 'missed' }}
    </text>
  </g>
  <text class="soft-text" :x="(left + right) / 2" :y="height" text-anchor="middle">key space, 00… to ff…</text>
</template>
