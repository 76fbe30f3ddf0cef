<!-- The two sides of a call to `merge`, with a card for each entry. Those in the result are filled. -->
<script setup lang="ts">
import { show } from '@peerlab/engine/judging'
import { ViewArea } from '@peerlab/ui/components'
import { resultOf, type PictureRun } from '@peerlab/ui/pictures'
import { fieldsOf, itemsOf } from '../../../recording/transcript.ts'
import type { Card, Side } from '../components/sides.ts'
import SplitPicture from '../components/SplitPicture.vue'
import { formatEntry } from './entries.ts'

const { run, index } = defineProps<{ run: PictureRun; index: number }>()

const label = 'The entries that merge receives, and which of them it keeps.'

function sideOf(name: string, argument: number, tone: 'second' | 'special'): Side {
  const kept = itemsOf(resultOf(run.replies[index])).map(formatEntry)
  const cards = itemsOf(run.scene.calls![index]![argument]).map((entry): Card => {
    const { time, writer } = fieldsOf(entry)
    const text = formatEntry(entry)
    return { text, detail: `time ${show(time)}, writer ${show(writer)}`, ...(kept.includes(text) && { tone }) }
  })
  return { name, cards, note: cards.some((card) => card.tone) ? 'your merge keeps it' : 'your merge drops it' }
}
</script>

<template>
  <ViewArea v-slot="{ width, height }" :label>
    <SplitPicture :label :width :height :near="sideOf('mine', 1, 'second')" :far="sideOf('theirs', 2, 'special')" />
  </ViewArea>
</template>
