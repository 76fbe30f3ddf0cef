<!--
  One square per work unit, with a mark for each result. A square fills in when the server accepts a result, and turns
  orange if that result is wrong.
-->
<script setup lang="ts">
import type { VolunteersOverview } from '@peerlab/engine/scenarios'
import { FigureNode, ViewArea } from '@peerlab/ui/components'
import { mark, shelfOf } from '@peerlab/ui/figures'
import { parameterOf, useOverview, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player, hidesResults } = defineProps<{
  player: Player
  /** Draws solid squares and one unit up close, because the marks inside are too small for a projector. */
  hidesResults?: boolean
}>()
const { now } = useOverview<VolunteersOverview>(player, { units: [] })
/** The scenario reports at most 400 work units. */
const total = computed(() => Math.min(parameterOf(player, 'units'), 400))
const correct = computed(() => now.value.units.filter((results) => results.endsWith('+')))
const wrong = computed(() => now.value.units.filter((results) => results.endsWith('-')))
/** Correct units fill the grid from the top and wrong ones from the bottom, so that each group is next to its label. */
const sorted = computed(() => {
  const open = now.value.units.filter((results) => !/[+-]$/.test(results))
  const unsent = Array.from({ length: total.value - now.value.units.length }, () => '')
  return [...correct.value, ...open, ...unsent, ...wrong.value]
})
const labelHeight = 34
const closeUpHeight = computed(() => (hidesResults ? 112 : 0))
const resultMarks = {
  r: { tone: 'good', name: 'correct' },
  s: { tone: 'bad', name: 'bug' },
  w: { tone: 'dead', name: 'error' },
} as const
/** One unit whose first two results differed, preferably one that the server got wrong. */
const closeUp = computed(() => {
  const unit = [...wrong.value, ...correct.value].find((results) => /^(?:srs-|rwr\+)$/.test(results)) ?? ''
  return Array.from(unit.slice(0, -1), (letter) => resultMarks[letter as keyof typeof resultMarks])
})

/** Builds one SVG path for each kind of square and each kind of result. */
function layout(width: number, height: number) {
  const { columns, cell } = shelfOf(total.value, width, height - 2 * labelHeight - closeUpHeight.value)
  const side = cell - 3
  const r = 0.15 * side
  const paths = { open: '', accepted: '', wrong: '', right: '', same: '', chance: '' }
  for (const [unit, results] of sorted.value.entries()) {
    const left = (unit % columns) * cell
    const top = labelHeight + Math.floor(unit / columns) * cell
    paths[results.endsWith('+') ? 'accepted' : results.endsWith('-') ? 'wrong' : 'open'] +=
      `M${left} ${top}h${side}v${side}h${-side}z`
    if (hidesResults) continue
    // Results are drawn in a 2-by-2 grid, so only four fit.
    for (const [i, answer] of [...results].slice(0, 4).entries()) {
      const x = left + side * (i % 2 === 0 ? 0.28 : 0.72)
      const y = top + side * (i < 2 ? 0.28 : 0.72)
      if (answer === 'r') paths.right += mark('good', x, y, r)
      if (answer === 's') paths.same += mark('bad', x, y, 1.2 * r)
      if (answer === 'w') paths.chance += mark('dead', x, y, 2 * r)
    }
  }
  return { paths, bottom: labelHeight + Math.ceil(total.value / columns) * cell }
}
</script>

<template>
  <ViewArea
    v-slot="{ plan }"
    :label="`${correct.length} correct work units, ${wrong.length} accepted but wrong.`"
    :layout="layout"
  >
    <g v-if="hidesResults && closeUp[0]">
      <path :class="closeUp[0].tone === 'bad' ? 'attack' : 'way'" d="M44 36V16H244V36M244 16h44" />
      <FigureNode v-for="({ tone, name }, i) of closeUp" :key="i" :x="44 + 100 * i" :y="50" :r="18" :tone>{{
        name
      }}</FigureNode>
      <text :class="`of-${closeUp[0].tone}`" x="296" y="24">match: accepted</text>
    </g>
    <g :transform="`translate(0 ${closeUpHeight})`">
      <text class="of-good" y="24">{{ correct.length }} correct work units</text>
      <path v-for="(d, kind) of plan.paths" :key="kind" :class="[kind, { 'is-solid': hidesResults }]" :d="d" />
      <text class="of-bad" :y="plan.bottom + 26">{{ wrong.length }} accepted but wrong</text>
    </g>
  </ViewArea>
</template>

<style scoped>
.open {
  fill: none;
  stroke: var(--hairline);
}
.accepted {
  fill: color-mix(in srgb, var(--tone-good) 18%, var(--panel));
}
.wrong {
  fill: color-mix(in srgb, var(--tone-bad) 30%, var(--panel));
  stroke: var(--tone-bad);
  stroke-width: 2;
}
.accepted.is-solid {
  fill: color-mix(in srgb, var(--tone-good) 45%, var(--panel));
}
.right {
  fill: var(--tone-good);
}
.wrong.is-solid,
.same {
  fill: var(--tone-bad);
}
.chance {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2;
}
</style>
