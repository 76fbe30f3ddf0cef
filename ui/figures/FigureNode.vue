<!--
  A node in a figure, with the same shape for each tone as in the demos: a ring for `idle`, a disc for `good`, a diamond
  for `bad`, a square for `second`, a ringed dot for `special`, and a cross for `dead`. The slot is a label below the node.
-->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { toneName } from '../../recording/tones.ts'

withDefaults(
  defineProps<{
    x: number
    y: number
    tone?: Tone
    /** The radius in pixels. */
    r?: number
  }>(),
  { tone: 'idle', r: 15 },
)
</script>

<template>
  <g :transform="`translate(${x} ${y})`">
    <circle v-if="tone === 'idle'" class="idle" :r="r" />
    <path
      v-else-if="tone === 'dead'"
      class="dead"
      :d="`M${-r * 0.75} ${-r * 0.75}L${r * 0.75} ${r * 0.75}M${r * 0.75} ${-r * 0.75}L${-r * 0.75} ${r * 0.75}`"
    />
    <circle v-else-if="toneName(tone) === 'good'" class="fill-good" :r="r" />
    <path
      v-else-if="toneName(tone) === 'bad'"
      class="fill-bad"
      :d="`M0 ${-r * 1.15}L${r * 1.15} 0 0 ${r * 1.15} ${-r * 1.15} 0z`"
    />
    <rect
      v-else-if="toneName(tone) === 'second'"
      class="fill-second"
      :x="-r * 0.9"
      :y="-r * 0.9"
      :width="r * 1.8"
      :height="r * 1.8"
    />
    <template v-else>
      <circle class="fill-special" :r="r * 0.62" />
      <circle class="publisher-ring" :r="r * 1.25" />
    </template>
    <text v-if="$slots['default']" :y="r + 26" text-anchor="middle"><slot /></text>
  </g>
</template>
