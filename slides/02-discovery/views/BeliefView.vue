<!-- Each honest node's address book as a column, with the attackers' addresses and the dead ones on top. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { useSize } from '@peerlab/ui/figures'
import { useStates, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import NodeRow from '../components/NodeRow.vue'
import { beliefsAt } from './beliefs.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()

const box = ref<HTMLElement>()
const size = useSize(box)
const labelWidth = computed(() => (size.value.width > 800 ? 136 : 98))
const states = useStates(player)
const at = (time: number) =>
  player.recording.value ? beliefsAt(player.recording.value, player.scenario.value, time) : []
/** The layout comes from the end of the run, so that the columns stay in place while they fill. */
const final = computed(() => at(player.end.value))
const rank = (tone: Tone): number => ['dead', 'bad'].indexOf(tone)

const row = computed(() => {
  const now = new Map(at(player.readout.value).map(({ node, entries }) => [node, entries.map(({ tone }) => tone)]))
  const books = final.value.map(({ node }) => (now.get(node) ?? []).sort((a, b) => rank(b) - rank(a)))
  return {
    books,
    tones: final.value.map(({ node }): Tone =>
      ['absent', 'alone', 'down'].includes(states.value[node]!.id) ? 'idle' : 'good',
    ),
    bookSize: Math.max(8, ...final.value.map(({ entries }) => entries.length), ...books.map(({ length }) => length)),
  }
})
const labels = computed(() => {
  const has = (tone: Tone): boolean => row.value.books.some((book) => book.includes(tone))
  return [...(has('bad') ? ['attacker'] : []), ...(has('dead') ? ['dead'] : []), 'good']
})
const badCount = computed(() => row.value.books.filter((book) => book.some((tone) => rank(tone) >= 0)).length)
</script>

<template>
  <div ref="box" class="demo-view">
    <svg
      v-if="size.width > 0 && states.length > 0"
      class="figure view-figure"
      v-bind="size"
      role="img"
      :aria-label="`${badCount} of ${final.length} address books have a dead or hostile entry.`"
    >
      <text class="soft-text" x="8" y="26">
        {{ final.length > 0 ? 'one address book per honest node' : 'No node has reported any addresses.' }}
      </text>
      <text class="bold-text fill-good" x="8" y="64">nodes</text>
      <text
        v-for="(label, i) of labels"
        :key="label"
        :class="label === 'good' ? 'fill-good' : 'fill-bad'"
        x="8"
        :y="100 + Math.min(72, (size.height - 100) / labels.length) * i"
      >
        <tspan>{{ label }}</tspan>
        <tspan x="8" dy="1em">addresses</tspan>
      </text>
      <NodeRow
        v-bind="row"
        :width="size.width - labelWidth - 8"
        :depth="size.height - 62"
        :transform="`translate(${labelWidth} 56)`"
      />
    </svg>
  </div>
</template>
