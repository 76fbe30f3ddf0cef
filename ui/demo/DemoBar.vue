<script setup lang="ts">
import { computed, ref, useId, useTemplateRef } from 'vue'
import { copyText } from '../page/copy-text.ts'
import { useEscape } from '../page/use-escape.ts'
import { embedCode, buildRunLink } from '../player/run-link.ts'
import { speeds } from '../player/player-state.ts'
import { embedAddress, playgroundAddress } from '../player/run-place.ts'
import { clock, strings } from '../player/strings.ts'
import type { Player } from '../player/use-player.ts'
import { formatTime } from './format-time.ts'
import ManualCopy from './ManualCopy.vue'

const {
  player,
  hasMore = true,
  mark,
  view,
  isCompact,
  onSeed,
} = defineProps<{
  player: Player
  hasMore?: boolean
  /** A simulated time to mark on the timeline, in milliseconds. */
  mark?: number | undefined
  /** Shows a button that copies the HTML for embedding this run in another page. */
  canEmbed?: boolean
  /** The ID of the view that the embedded run opens in. */
  view?: string | undefined
  /** Moves all but the play button and the timeline into a menu, so that they don't distract from a chapter's figure. */
  isCompact?: boolean
  /** A listener for `seed` takes over applying the new seed. */
  onSeed?: (seed: number) => void
}>()
const emit = defineEmits<{ more: []; reset: [] }>()

/** Tracks which button should briefly show "Copied". */
const copied = ref<'link' | 'code'>()
const uncopiedText = ref<string>()
const share = computed(() => (player.end.value === 0 ? 0 : (100 * player.playhead.value) / player.end.value))
const time = computed(() =>
  isCompact ? formatTime(player.readout.value, player.end.value) : clock(player.readout.value),
)
const offersReplay = computed(() => isCompact && player.end.value > 0 && player.playhead.value >= player.end.value)
const menuId = useId()
const isMenuOpen = ref(false)
useEscape(useTemplateRef('bar'), () => (isMenuOpen.value = false), isMenuOpen)

/** A range input rounds its value, which could leave the playhead just short of the run's last event. */
function scrub(timeMs: number): void {
  player.seek(timeMs > 0.9999 * player.end.value ? player.end.value : timeMs)
}

function nextSpeed(): void {
  const at = speeds.findIndex((speed) => speed === player.speed.value)
  player.speed.value = speeds[(at + 1) % speeds.length]!
}

async function copy(kind: 'link' | 'code'): Promise<void> {
  const text = kind === 'link' ? buildRunLink(player, playgroundAddress()) : embedCode(player, embedAddress()!, view)
  uncopiedText.value = undefined
  if (!(await copyText(text))) {
    uncopiedText.value = text
    return
  }
  copied.value = kind
  setTimeout(() => (copied.value = undefined), 1500)
}

function onKey(event: KeyboardEvent): void {
  const isScrubber = event.target instanceof HTMLInputElement
  if (event.key === ' ' && isScrubber) {
    event.preventDefault()
    player.togglePlay()
  }
  // Stop propagation so that the arrow keys move the scrubber instead of changing slides.
  if (isScrubber && event.key !== 'PageDown' && event.key !== 'PageUp') event.stopPropagation()
}
</script>

<template>
  <div ref="bar" class="demo-bar" :class="{ 'is-compact': isCompact }" @keydown="onKey">
    <button
      type="button"
      class="play"
      :aria-label="player.isPlaying.value ? strings.pause : offersReplay ? strings.replay : strings.play"
      @click="player.togglePlay()"
    >
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path v-if="player.isPlaying.value" d="M7 5h4v14H7zM14 5h4v14h-4z" />
        <path v-else-if="offersReplay" d="M12 5V1L6 6.5l6 5.5V8a5 5 0 1 1-5 5H4a8 8 0 1 0 8-8z" />
        <path v-else d="M8 4.5v15l12-7.5z" />
      </svg>
    </button>
    <button v-if="!isCompact" type="button" class="step" :aria-label="strings.stepBack" @click="player.step(-1)">
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M7 5h3v14H7zM18 5v14l-8-7z" /></svg>
    </button>
    <button v-if="!isCompact" type="button" class="step" :aria-label="strings.stepForward" @click="player.step(1)">
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M14 5h3v14h-3zM6 5v14l8-7z" /></svg>
    </button>
    <span class="timeline">
      <input
        class="scrubber demo-slider"
        type="range"
        min="0"
        :max="player.end.value"
        step="any"
        :value="player.playhead.value"
        :style="{ '--share': `${share}%` }"
        :aria-label="strings.timeline"
        :aria-valuetext="time"
        @input="scrub(Number(($event.target as HTMLInputElement).value))"
      />
      <i
        v-if="mark !== undefined && player.end.value > 0"
        class="mark"
        :style="{ '--at': mark / player.end.value }"
        aria-hidden="true"
      />
    </span>
    <span class="time">{{ time }}</span>
    <button
      v-if="isCompact"
      type="button"
      class="more"
      :aria-label="strings.moreOptions"
      :aria-expanded="isMenuOpen"
      :aria-controls="menuId"
      @click="isMenuOpen = !isMenuOpen"
    >
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <circle v-for="x of [4, 12, 20]" :key="x" :cx="x" cy="12" r="2.2" />
      </svg>
    </button>
    <div v-if="!isCompact || isMenuOpen" :id="menuId" class="menu">
      <button type="button" class="word" :aria-label="`${strings.speed}: ${player.speed.value}`" @click="nextSpeed">
        {{ isCompact ? strings.speed : '' }} {{ player.speed.value }}×
      </button>
      <button
        type="button"
        class="word"
        :aria-label="`${strings.newSeed}, ${strings.seed} ${player.spec.value.seed}`"
        @click="(onSeed ?? player.setSeed)(player.spec.value.seed + 1)"
      >
        {{ isCompact ? `${strings.newSeed} (${player.spec.value.seed})` : `${strings.seed} ${player.spec.value.seed}` }}
      </button>
      <button type="button" class="word copy" @click="copy('link')">
        {{ copied === 'link' ? strings.copied : strings.copyLink }}
      </button>
      <button
        v-if="canEmbed && embedAddress() && !player.spec.value.lab"
        type="button"
        class="word embed-code"
        @click="copy('code')"
      >
        {{ copied === 'code' ? strings.copied : strings.copyEmbedCode }}
      </button>
      <template v-if="isCompact">
        <button type="button" class="word" @click="player.step(-1)">{{ strings.stepBack }}</button>
        <button type="button" class="word" @click="player.step(1)">{{ strings.stepForward }}</button>
        <button type="button" class="word" @click="emit('reset')">{{ strings.resetDemo }}</button>
        <a class="word" :href="buildRunLink(player, playgroundAddress())" target="_blank">{{
          strings.openInPlayground
        }}</a>
      </template>
      <button v-else-if="hasMore" type="button" class="word" @click="emit('more')">{{ strings.more }}</button>
    </div>
    <ManualCopy v-if="uncopiedText" :text="uncopiedText" @close="uncopiedText = undefined" />
  </div>
</template>

<style scoped>
.demo-bar {
  position: relative;
  display: flex;
  gap: 14px;
  align-items: center;
}
button {
  border: 0;
  background: none;
  color: var(--ink);
  cursor: pointer;
  font: inherit;
}
button:focus-visible,
input:focus-visible {
  outline: 3px solid var(--ink);
  outline-offset: 3px;
  border-radius: 8px;
}
.play,
.more {
  display: grid;
  width: 48px;
  height: 48px;
  flex: none;
  border-radius: 50%;
  place-items: center;
}
.play {
  background: var(--ink);
  color: var(--paper);
}
.more[aria-expanded='true'] {
  background: var(--hairline);
}
.play:focus-visible {
  border-radius: 50%;
}
.step {
  display: grid;
  width: 32px;
  height: 32px;
  flex: none;
  padding: 0;
  place-items: center;
}
svg {
  width: 24px;
  height: 24px;
  fill: currentColor;
}
.timeline {
  position: relative;
  display: flex;
  min-width: 0;
  flex: 1;
}
/* The thumb's center stops half a thumb width short of each end of the track. */
.mark {
  position: absolute;
  top: -4px;
  left: calc(10px + (100% - 20px) * var(--at));
  width: 3px;
  height: 36px;
  margin-left: -1.5px;
  background: var(--tone-bad);
  pointer-events: none;
}
.scrubber {
  height: 28px;
  min-width: 0;
  flex: 1;
  margin: 0;
}
.time {
  min-width: 92px;
  font-family: var(--font-mono);
  font-size: 19px;
  text-align: right;
}
.word {
  padding: 4px 2px;
  color: var(--soft);
  font-size: 18px;
  white-space: nowrap;
}
.word:hover {
  color: var(--ink);
}
.menu {
  display: contents;
}
.is-compact {
  flex-wrap: wrap;
  gap: 8px 10px;
}
.is-compact .scrubber {
  height: 44px;
}
.is-compact .time {
  min-width: 8ch;
  color: var(--soft);
  font-size: 16px;
}
.is-compact .menu {
  display: flex;
  width: 100%;
  flex-wrap: wrap;
  gap: 8px;
}
.is-compact .word {
  display: block;
  padding: 10px 12px;
  border: 1px solid var(--soft);
  border-radius: 10px;
  color: var(--ink);
  font-size: 16px;
  line-height: 22px;
  text-decoration: none;
  white-space: normal;
}
/* Hide the embed button on small screens, where people rarely edit web pages. */
@media (max-width: 1000px) {
  .embed-code {
    display: none;
  }
}
/* The layout for a narrow container. See Demo.vue. */
@container demo (max-width: 900px) {
  .demo-bar {
    gap: 8px;
  }
  .copy {
    display: none;
  }
}
</style>
