<!-- The reader picks an entry relay without knowing which are malicious, or rotates, and builds many circuits. -->
<script setup lang="ts">
import { deriveStream } from '@peerlab/engine'
import { LiveFigure, SceneWithPanel } from '@peerlab/ui/components'
import { polyline, Tween, useLive } from '@peerlab/ui/figures'
import { computed, shallowRef } from 'vue'
import RelayMap from './RelayMap.vue'
import { drawCircuits, linkPoints, ownsBothEnds } from './relays.ts'
import SpyLog from './SpyLog.vue'

const count = 30
/** Chosen so that the first linked circuit is easy to follow. */
const firstSeed = 49
/** These differ from the previous figure's, so the reader has to gamble. */
const malicious = ['A', 'F', 'I']
const isLinked = (circuit: readonly string[]): boolean => ownsBothEnds(malicious, circuit)
const attempt = (number: number, guard?: string) => ({
  guard,
  circuits: drawCircuits(count, deriveStream(firstSeed + number, 'circuits'), guard),
})

const attempts = shallowRef([attempt(0)])
const { model, act, reset } = useLive(() => {
  attempts.value = [attempt(0)]
  return new Tween()
})

function browse(guard?: string): void {
  attempts.value = [...attempts.value, attempt(attempts.value.length, guard)]
  act((evening) => evening.play(4000))
}

const rows = computed(() =>
  attempts.value.slice(-3).map(({ guard, circuits }, i, all) => {
    const built = circuits.slice(0, i < all.length - 1 ? count : Math.max(1, Math.round(model.value.progress * count)))
    return { guard, built, linked: built.filter(isLinked) }
  }),
)
const latest = computed(() => rows.value.at(-1)!)
/** Once the circuits are built, the picture rests on one that gave you away. */
const shown = computed(() => (model.value.isIdle ? latest.value.linked[0] : undefined) ?? latest.value.built.at(-1)!)

const status = computed(() => {
  const { guard, linked } = latest.value
  if (!model.value.isIdle) return 'Each circuit gets a new middle relay and a new exit.'
  const result = `${linked.length} of ${count} circuits linked.`
  if (guard === undefined) return `${result} Each new entry is another gamble. Tap a relay to keep it as your entry.`
  return malicious.includes(guard)
    ? `${result} Bad luck: ${guard} is malicious, so every malicious exit completes the pair.`
    : `${result} ${guard} is honest, so the exits don’t matter.`
})
</script>

<template>
  <LiveFigure
    :goal="`Build ${count} circuits, and never be linked`"
    :status
    :is-done="model.isIdle && latest.linked.length === 0"
    @reset="reset"
  >
    <template #default="{ isNarrow }">
      <SceneWithPanel
        label="Nine relays, three of them secretly malicious"
        :is-narrow
        :height="304"
        :panel-height="222"
      >
        <template #default="{ width }">
          <path
            v-for="(circuit, i) of latest.built"
            :key="i"
            class="link"
            fill="none"
            opacity="0.25"
            :d="polyline(linkPoints('you', circuit[0]!, width))"
          />
          <RelayMap :width :circuit="shown" :exposed="isLinked(shown) ? [shown[0]!, shown[2]!] : []" @press="browse" />
        </template>
        <template #panel="{ width }">
          <SpyLog
            :width
            :rows="6"
            :lines="
              rows.flatMap(({ guard, linked }) => [
                `${guard ? `always ${guard}` : 'rotating'}: ${linked.length} linked`,
                '',
              ])
            "
            :verdict="latest.linked.length > 0 ? 'you visit the site' : 'no idea'"
            :is-exposed="latest.linked.length > 0"
          />
          <g v-for="({ built }, row) of rows" :key="row">
            <rect
              v-for="(circuit, i) of built"
              :key="i"
              :class="isLinked(circuit) ? 'fill-bad' : 'fill-good'"
              :x="(width * i) / count"
              :y="52 * row + (isLinked(circuit) ? 54 : 61)"
              :width="width / count - 2"
              :height="isLinked(circuit) ? 22 : 8"
            />
          </g>
        </template>
      </SceneWithPanel>
    </template>
    <template #controls>
      <button type="button" class="button" @click="browse()">Rotate the entry every time</button>
    </template>
  </LiveFigure>
</template>
