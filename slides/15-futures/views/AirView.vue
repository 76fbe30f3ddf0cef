<!-- A timeline of radio frames that wraps like lines of text. Each line has one band per channel, and each frame is a bar. -->
<script setup lang="ts">
import type { RadioHistory } from '@peerlab/engine/scenarios'
import { ViewFrame } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { barsOf, type Bar } from './air.ts'

const { player } = defineProps<{ player: Player }>()

const framesPerLine = 22
/** Maximum lines per page. With more channels, fewer lines fit. */
const maxLines = 10

const history = useHistory<RadioHistory>(player)
const timeOnAir = computed(() => history.value?.timeOnAir ?? 1)
const bars = computed(() => barsOf(history.value?.frames ?? [], timeOnAir.value))
const channels = computed(() => Math.max(1, ...bars.value.map(({ channel }) => channel + 1)))
const rows = computed(() => Math.max(3, ...bars.value.map(({ row }) => row + 1)))
const lines = computed(() => Math.max(1, Math.floor(maxLines / channels.value)))
const now = computed(() => player.playhead.value)

function toneOf({ sent, lostAt }: Bar): 'good' | 'bad' | 'special' {
  if (lostAt !== null && lostAt <= now.value) return 'bad'
  return sent + timeOnAir.value <= now.value ? 'good' : 'special'
}
/** Start time of the page that contains the playhead. */
const start = computed(() => {
  const page = lines.value * framesPerLine * timeOnAir.value
  return Math.floor(now.value / page) * page
})
const shown = computed(() =>
  bars.value
    .filter(({ sent }) => sent <= now.value && sent >= start.value)
    .map((bar) => ({ ...bar, tone: toneOf(bar) })),
)
const count = (tone: string): number => shown.value.filter((bar) => bar.tone === tone).length

function layout(width: number, height: number) {
  const line = height / lines.value
  const band = line / channels.value
  const row = Math.min((band - 6) / rows.value, 40)
  const placeOf = (time: number): { readonly x: number; readonly y: number } => {
    const elapsedLines = (time - start.value) / (framesPerLine * timeOnAir.value)
    return { x: (elapsedLines - Math.floor(elapsedLines)) * width, y: Math.floor(elapsedLines) * line }
  }
  const place = placeOf(now.value)
  return {
    now: `M${place.x} ${place.y - 3}v${line}`,
    /** A divider above each channel's band. */
    rules: Array.from({ length: lines.value * channels.value }, (_, i) => `M0 ${i * band - 3}h${width}`).join(''),
    frames: shown.value.map((bar) => {
      const { x, y } = placeOf(bar.sent)
      const barWidth = (Math.min(now.value - bar.sent, timeOnAir.value) / (framesPerLine * timeOnAir.value)) * width
      // Clip a frame that runs past the end of the line.
      const size = { width: Math.min(barWidth, width - x), height: Math.max(row - 3, 2) }
      return { ...bar, ...size, x, y: y + bar.channel * band + bar.row * row }
    }),
  }
}
</script>

<template>
  <ViewFrame
    v-slot="{ plan }"
    :label="`Of the most recent frames, ${count('good')} were received and ${count('bad')} were lost.`"
    head="Each bar is a frame. If two frames overlap on a channel, both are lost"
    :layout="layout"
  >
    <path class="channel" :d="plan.rules" />
    <path class="now" :d="plan.now" />
    <g v-for="{ sensor, sent, tone, x, y, width, height } of plan.frames" :key="`${sensor} ${sent}`" :class="tone">
      <rect :x="x" :y="y" :width="width" :height="height" rx="4" />
      <path
        v-if="tone === 'bad' && width > 12 && height > 8"
        class="cross"
        :d="`M${x + width / 2 - 3} ${y + height / 2 - 3}l6 6m0 -6l-6 6`"
      />
    </g>
  </ViewFrame>
</template>

<style scoped>
.channel {
  stroke: var(--hairline);
  stroke-width: 1.5;
}
.now {
  stroke: var(--soft);
  stroke-dasharray: 4 5;
  stroke-width: 2;
}
.good rect {
  fill: var(--tone-good);
}
.bad rect {
  fill: color-mix(in srgb, var(--tone-bad) 22%, var(--panel));
  stroke: var(--tone-bad);
  stroke-width: 2;
}
.special rect {
  fill: var(--tone-special);
}
.cross {
  fill: none;
  stroke: var(--tone-bad);
  stroke-width: 2;
}
</style>
