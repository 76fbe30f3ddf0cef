<!-- A unit chart: labeled groups from top to bottom, with one mark per item. -->
<script setup lang="ts">
import { mark, shelfOf, toneName } from '@peerlab/ui/figures'
import { computed } from 'vue'

export interface MarkGroup {
  readonly text: string
  readonly count: number
  readonly tone: 'good' | 'bad'
  /** Draws crosses, because a diamond stands for the attacker and its data. */
  readonly isLost?: boolean
}

const { groups, total, width, height } = defineProps<{
  groups: readonly MarkGroup[]
  /** The final number of items, so that the marks keep their size during playback. */
  total: number
  width: number
  height: number
}>()

/** Beyond this, each mark stands for several items. */
const maxMarks = 1500
const labelHeight = 42

const placed = computed(() => {
  const itemsPerMark = Math.ceil(Math.max(total, 1) / maxMarks)
  const markCount = Math.ceil(Math.max(total, 1) / itemsPerMark)
  const room = Math.max(1, height - groups.length * labelHeight)
  let { columns } = shelfOf(markCount, width, room)
  // Each group can end in a partly filled row.
  while (((Math.ceil(markCount / columns) + groups.length - 1) * width) / columns > room) columns++
  const cell = width / columns
  let bottom = 0
  return groups.map((group) => {
    const length = Math.ceil(group.count / itemsPerMark)
    const top = bottom + labelHeight
    bottom = top + Math.ceil(length / columns) * cell
    const radius = (toneName(group.tone) === 'bad' ? 0.5 : 0.4) * cell
    const marks = Array.from({ length }, (_, i) =>
      mark(
        group.isLost ? 'dead' : group.tone,
        ((i % columns) + 0.5) * cell,
        top + (Math.floor(i / columns) + 0.5) * cell,
        radius,
      ),
    )
    return { ...group, top, path: marks.join('') }
  })
})
</script>

<template>
  <g v-for="{ text, count, tone, isLost, top, path } of placed" :key="text">
    <text :class="`of-${tone}`" :y="top - 9">{{ count.toLocaleString('en') }} {{ text }}</text>
    <path :class="isLost ? 'attack' : `fill-${tone}`" style="stroke-width: 7px" :d="path" />
  </g>
</template>
