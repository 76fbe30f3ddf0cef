<!-- Three cards that count how the nodes with each defense fared. -->
<script setup lang="ts">
import { computed } from 'vue'
import { defenses, type Recovery } from '../../../network/host/recovery.ts'
import { timesWith } from './finale-rows.ts'

const { rows } = defineProps<{ rows: readonly Recovery[] }>()

const texts = {
  anchors: { title: 'With anchors', behavior: 'knew whom to ask' },
  feelers: { title: 'Feelers only', behavior: 'tried other nodes' },
  none: { title: 'Neither yet', behavior: 'asked no one new' },
}
const attackers = [
  [-14, -26],
  [14, -26],
  [-29, 0],
  [-14, 26],
  [14, 26],
] as const
const cards = computed(() =>
  defenses.map((defense) => {
    // A node that was already behind says nothing about its defense.
    const total = rows.filter((row) => row.defense === defense && row.attack !== 'behind').length
    const score = total === 0 ? 'none seen' : `${timesWith(rows, defense).length} of ${total} back`
    return { defense, score, ...texts[defense] }
  }),
)
</script>

<template>
  <div class="defenses">
    <div v-for="{ defense, title, score, behavior } of cards" :key="defense" class="defense" :data-defense="defense">
      <svg width="120" height="90" viewBox="-40 -45 120 90" fill="currentColor" aria-hidden="true">
        <path v-for="([x, y], i) of attackers" :key="i" :d="`M${x - 9} ${y}l9 -9l9 9l-9 9z`" fill="var(--tone-bad)" />
        <circle r="11" />
        <circle cx="66" r="10" stroke="currentColor" stroke-width="2" :fill-opacity="defense === 'none' ? 0 : 1" />
        <path v-if="defense === 'anchors'" d="M0 0H66" stroke="currentColor" stroke-width="6" />
        <g v-if="defense === 'feelers'" fill="none" stroke="currentColor" stroke-width="2.5">
          <path d="M0 0H66" />
          <path d="M20 0Q42 0 54 -24M20 0Q42 0 54 24" stroke-dasharray="4 4" />
          <path d="M56 -41l12 12m0 -12l-12 12M56 29l12 12m0 -12l-12 12" stroke="var(--idle)" />
        </g>
      </svg>
      <div><b>{{ title }}</b> <b class="score">{{ score }}</b> <span>{{ behavior }}</span></div>
    </div>
  </div>
</template>

<style scoped>
.defenses {
  display: grid;
  gap: 16px;
  grid-template-columns: repeat(3, 1fr);
}
.defense {
  display: flex;
  align-items: center;
  padding: 10px 0 10px 10px;
  border: 1px solid var(--hairline);
  border-radius: 14px;
  background: var(--panel);
  color: var(--soft);
  gap: 12px;
}
[data-defense='anchors'] {
  color: var(--tone-second);
}
[data-defense='feelers'] {
  color: var(--tone-good);
}
.defense > div {
  display: grid;
  white-space: nowrap;
}
.score {
  font-family: var(--font-heading);
  font-size: 36px;
}
span {
  color: var(--ink);
}
</style>
