<!-- What the audience sees of a demo with beats: a caption, a picture, and the results so far. -->
<script setup lang="ts">
import { computed, onScopeDispose, provide, ref } from 'vue'
import type { ResultColumn } from '../../../recording/beats.ts'
import type { ResolvedControl } from '../../../recording/controls.ts'
import { beatRunsKey, type BeatValues } from '../../player/beat-runs.ts'
import type { Player } from '../../player/use-player.ts'
import { isSelfPaced } from '../../votes/own-guesses.ts'
import DemoPicture from '../DemoPicture.vue'
import BeatCaption from './BeatCaption.vue'
import BeatChart from './BeatChart.vue'
import BeatResults from './BeatResults.vue'
import BeatStill from './BeatStill.vue'
import { controlsKey, strings } from './strings.ts'
import type { Beats } from './use-beats.ts'

const {
  beats,
  player,
  view,
  controls = [],
  results = [],
  arrange = 'beside',
} = defineProps<{
  beats: Beats
  player: Player
  view: string | undefined
  controls?: readonly ResolvedControl[]
  intro: string | undefined
  results: readonly ResultColumn[] | undefined
  values: BeatValues | undefined
  chart: string | undefined
  arrange: 'beside' | 'below' | 'panels' | undefined
}>()
const emit = defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

provide(beatRunsKey, beats.comparedRuns)
const viewOf = (index: number) => ({ view: beats.list[index]!.view ?? view, viewProps: beats.list[index]!.viewProps })
const picture = computed(() => ({
  ...viewOf(beats.index.value),
  player,
  active: player.isActive.value,
  onWhy: (node: number, byKeyboard: boolean) => emit('why', node, byKeyboard),
}))
const next = computed(() => beats.next())

/** As in a video player, the buttons appear while the mouse moves, so a reader finds them and an audience doesn't. */
const pointerIdleMs = 3000
const isPointing = ref(false)
let idleTimer: ReturnType<typeof setTimeout> | undefined
function showButtons(): void {
  isPointing.value = true
  clearTimeout(idleTimer)
  idleTimer = setTimeout(() => (isPointing.value = false), pointerIdleMs)
}
onScopeDispose(() => clearTimeout(idleTimer))
</script>

<template>
  <div
    class="beat-stage"
    :class="[`is-${arrange}`, { 'hides-controls': !beats.showsControls.value }]"
    :data-beat="beats.position.value"
    :data-beats="beats.list.length"
    :data-finished="beats.isFinished.value"
    @pointermove="showButtons"
  >
    <BeatCaption v-bind="{ beats, player, controls, intro, results, values }" />
    <div class="scene" :class="{ 'ignores-pointer': isSelfPaced && !beats.showsControls.value }">
      <DemoPicture v-if="beats.current.value.closeUp" class="drawing" v-bind="picture" />
      <BeatResults
        v-else-if="arrange === 'panels'"
        v-slot="{ index, isCurrent }"
        v-bind="{ beats, player, results, values }"
        is-horizontal
      >
        <DemoPicture v-if="isCurrent" class="drawing" v-bind="picture" />
        <BeatStill
          v-else-if="beats.runs.value[index]"
          class="drawing"
          :player="player"
          :run="beats.runs.value[index]"
          v-bind="viewOf(index)"
        />
        <div v-else class="drawing" />
      </BeatResults>
      <template v-else>
        <div v-if="chart" class="drawing">
          <BeatChart
            :beats="beats"
            :player="player"
            :metric="chart"
            :tone="results.find(({ value }) => value === chart)?.tone"
          />
        </div>
        <DemoPicture v-else class="drawing" v-bind="picture" />
        <BeatResults
          v-if="results.length > 0"
          v-bind="{ beats, player, results, values }"
          :is-horizontal="arrange === 'below'"
        />
      </template>
    </div>
    <div class="beat-buttons" :class="{ 'is-shown': isPointing }">
      <button v-if="next" type="button" @click="next.run()">{{ next.label }}</button>
      <button
        type="button"
        :aria-keyshortcuts="controlsKey"
        :aria-pressed="beats.showsControls.value"
        @click="beats.toggleControls()"
      >
        <span>{{ strings.controls }}</span> <span aria-hidden="true">({{ controlsKey.toUpperCase() }})</span>
      </button>
    </div>
  </div>
</template>

<style scoped>
.beat-stage {
  --view-font: 24px;
  position: relative;
  display: grid;
  min-height: 0;
  grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  gap: 12px;
}
.scene {
  display: flex;
  gap: 10px 28px;
}
/* A stray tap would change the run that the captions describe. Unlike `inert`, this leaves it to screen readers. */
.ignores-pointer :deep(*) {
  pointer-events: none !important;
}
.is-below .scene {
  flex-direction: column;
}
.drawing,
.is-panels .beat-results {
  min-width: 0;
  min-height: 0;
  flex: 1 1 0;
}
.scene :deep(.demo-view) {
  border: 0;
  border-radius: 0;
  background: none;
}
/* The view switcher gets a row of its own, so that it covers no label. A phone sets `--target-size`. */
.beat-stage:not(.hides-controls) .drawing:has(> .views) {
  padding-top: calc(var(--target-size, 30px) + 12px);
}
/* A what-if panel has room for it next to its short label. */
.is-what-if .beat-stage .beat-results .drawing:has(> .views) {
  padding-top: calc(var(--target-size, 30px) - 30px);
}
.is-what-if .beat-results :deep(.views) {
  top: -32px;
  max-width: calc(100% - 110px);
  overflow-x: auto;
  scrollbar-width: none;
  white-space: nowrap;
}
/* A view marks its own buttons and hints with `view-control`. */
.hides-controls :deep(:is(.views, .view-actions, .view-control)),
[inert] :deep(:is(.views, .view-actions)) {
  display: none;
}
.beat-buttons {
  position: absolute;
  z-index: 2;
  right: 0;
  bottom: -28px;
  display: flex;
  gap: 8px;
  opacity: 0;
}
.beat-stage:not(.hides-controls) .beat-buttons {
  inset: 0 0 auto auto;
}
.beat-buttons:is(.is-shown, :hover, :has(:focus-visible)) {
  opacity: 1;
}
@media screen and (pointer: coarse) {
  .beat-buttons {
    opacity: 1;
  }
}
.beat-buttons button {
  padding: 0 14px;
  border: 1px solid var(--soft);
  border-radius: 8px;
  background: var(--panel);
  cursor: pointer;
  font: inherit;
}
</style>
