<!-- Says what a beat changes while it plays, and what it found once it has ended. -->
<script setup lang="ts">
import { computed, inject } from 'vue'
import { directionOf } from '../../../shared/text-direction.ts'
import type { ResultColumn } from '../../../recording/beats.ts'
import type { BeatValues } from '../../player/beat-runs.ts'
import type { Player } from '../../player/use-player.ts'
import type { ResolvedControl } from '../../../recording/controls.ts'
import { nodeTagsKey } from '../../views/network/node-tags-key.ts'
import { describeWhatIf } from '../what-if.ts'
import { readValue, renderCaption } from './beat-text.ts'
import { strings } from './strings.ts'
import type { Beats } from './use-beats.ts'

const {
  beats,
  player,
  controls = [],
  intro,
  results,
  values,
} = defineProps<{
  beats: Beats
  player: Player
  controls?: readonly ResolvedControl[]
  intro: string | undefined
  results: readonly ResultColumn[]
  values: BeatValues | undefined
}>()

const tags = inject(nodeTagsKey, undefined)

function read(name: string, beat = beats.index.value + 1): string {
  const runs = beats.outcomes.value.slice(0, beat)
  if (!runs.every((run) => run !== undefined)) return '…'
  return readValue(results.find(({ value }) => value === name) ?? { value: name }, runs, values).text
}

const caption = computed((): ReturnType<typeof renderCaption> => {
  if (beats.isWhatIf.value)
    return { lead: describeWhatIf(beats.current.value.spec, player.spec.value, controls, tags?.value), parts: [] }
  // The intro introduces the presenter's own lab file.
  const credit = beats.creditOf(beats.current.value)
  if (beats.position.value === 0 && (credit !== undefined || beats.first.value > 0))
    return { lead: '', parts: [{ text: credit?.intro ?? strings.finishedIntro }] }
  if (beats.position.value === 0 && intro !== undefined) return renderCaption(intro, read)
  const { lead, parts } = renderCaption(beats.current.value.caption, read)
  const isComplete = beats.hasEnded.value || (lead === '' && beats.position.value > 0)
  return { lead: lead.replace(strings.yourCode, (words) => credit?.label ?? words), parts: isComplete ? parts : [] }
})
const direction = computed(() =>
  directionOf([caption.value.lead, ...caption.value.parts.map(({ text }) => text)].join('')),
)
</script>

<template>
  <div class="beat-caption" :dir="direction" aria-live="polite">
    <b>{{ caption.lead }}</b>
    <template v-for="({ text, tone }, i) of caption.parts" :key="i">
      <b v-if="tone" :style="{ color: `var(--tone-${tone}, var(--ink))` }">{{ text }}</b>
      <span v-else>{{ text }}</span>
    </template>
  </div>
</template>

<style scoped>
.beat-caption {
  min-height: 38px;
  font-size: 27px;
  line-height: 38px;
}
</style>
