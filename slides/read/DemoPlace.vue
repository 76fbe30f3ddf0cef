<!-- Keeps the place of a demo on the page, and loads it when it comes near. -->
<script setup lang="ts">
import { computed, ref, shallowRef, watch, type Component } from 'vue'
import type { Clock } from '../theme/player/use-clock.ts'
import { siteAddress } from './addresses.ts'
import type { Still } from './still.ts'
import StillFigure from './StillFigure.vue'
import { strings } from './strings.ts'
import { useSeen } from './use-seen.ts'

const {
  kind,
  options,
  at = 0,
  still,
} = defineProps<{
  readonly kind: 'demo' | 'compare'
  /** What the theme's component gets. */
  readonly options: { readonly [name: string]: unknown }
  /** The moment that says most, in ms. */
  readonly at?: number | undefined
  readonly still: Still
}>()

const root = ref<HTMLElement>()
const isNear = useSeen(root, '600px 0px')
const isSeen = useSeen(root)
const player = shallowRef<Component>()
const trouble = ref(false)

async function load(): Promise<void> {
  try {
    const { Compare, Demo } = await import('./player.ts')
    player.value = kind === 'demo' ? Demo : Compare
  } catch {
    trouble.value = true
  }
}
/** Browsers remember a failed import, so only a reload can retry it. */
const reload = (): void => location.reload()
watch(isNear, (near) => {
  if (near && player.value === undefined) void load()
})

const shown = shallowRef<{ readonly player: Clock }>()
/** Until the run is there, its frame shows what will be seen. A reader's own file may do anything. */
const isEmpty = computed(() => !still.isSolution && (shown.value?.player.end.value ?? 0) === 0)
const expected = Object.fromEntries(
  still.pictures.map(({ path }, i) => [`--still-${i + 1}`, `url("${siteAddress(path)}")`]),
)
/** It stands at its moment until somebody plays it, who wants to see it from the beginning. */
let isStill = true
watch(
  () => shown.value?.player.end.value,
  () => {
    if (isStill) shown.value?.player.seek(at)
  },
)
watch(
  () => shown.value?.player.isPlaying.value,
  (plays) => {
    if (plays !== true || !isStill) return
    isStill = false
    shown.value!.player.seek(0)
  },
  { flush: 'sync' },
)
</script>

<template>
  <div ref="root" class="demo-place" :class="`is-${kind}`">
    <div class="demo-slide" :class="{ 'is-empty': isEmpty }" :style="expected">
      <component :is="player" v-if="player" ref="shown" v-bind="options" :is-hidden="!isSeen" />
      <p v-else-if="trouble" class="note" role="alert">
        {{ strings.broken }} <button type="button" class="button" @click="reload">{{ strings.reload }}</button>
      </p>
      <!-- As large as what will stand here. -->
      <div v-else class="demo is-standalone" :class="`is-coming-${kind}`" aria-busy="true">
        <div v-for="{ path } of still.pictures" :key="path" class="demo-picture"></div>
        <p class="note">{{ strings.loading }}</p>
      </div>
    </div>
    <StillFigure :still="still" />
  </div>
</template>
