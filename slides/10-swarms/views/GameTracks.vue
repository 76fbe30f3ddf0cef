<!-- Draws the match as a race that compares each player's steps with those that the host has counted. -->
<script setup lang="ts">
import type { GameHostOverview } from '@peerlab/engine/scenarios'
import { FigureNode } from '@peerlab/ui/components'
import { useSize } from '@peerlab/ui/figures'
import { useOverview, useStates, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'

const { player } = defineProps<{ player: Player; active: boolean }>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const maxTracks = 24
const margin = 30
const top = 64

const frame = ref<HTMLElement>()
const box = useSize(frame)
const bottom = computed(() => (box.value.height > 350 ? 48 : 10))
const { now: overview } = useOverview<GameHostOverview>(player, { counted: [], made: [], goal: 1 })
const states = useStates(player)
const host = computed(() => states.value.findIndex(({ id }) => id === 'host'))
const tracks = computed(() => {
  const { counted, made, goal } = overview.value
  const shown = states.value.slice(0, maxTracks)
  const row = (box.value.height - top - bottom.value) / Math.max(shown.length, 1)
  const x = (steps: number): number => margin + (box.value.width - 2 * margin) * Math.min(steps / goal, 1)
  return shown.map((state, node) => ({
    node,
    state,
    y: top + (node + 0.5) * row,
    r: Math.min(0.3 * row, 16),
    counted: x(counted[node] ?? 0),
    made: x(made[node] ?? 0),
  }))
})
const head = computed(() =>
  host.value >= 0
    ? `Player ${host.value} is the host; lost moves are orange`
    : states.value.some(({ id }) => id === 'over')
      ? 'The host left, and the match ended'
      : 'The match has no host, so all moves are lost',
)
</script>

<template>
  <div ref="frame" class="demo-view game-tracks" role="img" :aria-label="`Each player’s progress in a race. ${head}`">
    <svg
      v-if="states.length > 0 && box.width > 0"
      class="figure view-figure"
      :width="box.width"
      :height="box.height"
      aria-hidden="true"
    >
      <text :class="host < 0 ? 'alarm' : 'soft-text'" x="14" y="34">{{ head }}</text>
      <line
        class="goal"
        :x1="box.width - margin"
        :x2="box.width - margin"
        :y1="top - 8"
        :y2="box.height - bottom + 4"
      />
      <g v-for="{ node, state, y, r, counted, made } of tracks" :key="node" class="track">
        <line class="lane" :x1="margin" :x2="box.width - margin" :y1="y" :y2="y" />
        <line v-if="made > counted" class="lost" :x1="counted" :x2="made" :y1="y" :y2="y" />
        <line class="run" :x1="margin" :x2="counted" :y1="y" :y2="y" :stroke-width="0.7 * r" />
        <FigureNode
          :x="counted"
          :y="y"
          :r="r"
          :tone="state.tone"
          @click="player.perform(state.id === 'down' ? 'restart' : 'crash', { node })"
        />
      </g>
    </svg>
  </div>
</template>

<style scoped>
.figure .alarm {
  fill: var(--tone-bad);
  font-weight: 700;
}
.goal {
  stroke: var(--ink);
  stroke-dasharray: 8 8;
  stroke-width: 5;
}
.lane {
  stroke: var(--hairline);
  stroke-width: 2;
}
.run {
  stroke: color-mix(in srgb, var(--tone-good) 40%, var(--panel));
}
.lost {
  stroke: var(--tone-bad);
  stroke-dasharray: 5 5;
  stroke-width: 4;
}
.track {
  cursor: pointer;
}
</style>
