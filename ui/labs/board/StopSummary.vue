<!-- The presenter's small copy of the track, which also shows who is stuck or offline. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LabBoard } from '../../../stage/protocol/lab-board.ts'
import { strings } from './strings.ts'

const { stops } = defineProps<{ stops: LabBoard['stops'] }>()

const states = ['stuck', 'moving', 'offline'] as const
const maxDots = 18
const totals = computed(() => stops.map(({ stuck, moving, offline }) => stuck + moving + offline))
const largest = computed(() => Math.max(...totals.value))
const descriptions = computed(() =>
  stops.map((stop) => states.map((state) => strings.board.state(stop[state], state)).join(', ')),
)
</script>

<template>
  <div class="stop-summary">
    <div v-for="(stop, i) of stops" :key="i" :title="descriptions[i]">
      <div v-if="largest <= maxDots" class="pile" role="img" :aria-label="descriptions[i]">
        <template v-for="state of states" :key="state">
          <i v-for="n of stop[state]" :key="n" class="person" :data-state="state" />
        </template>
      </div>
      <div v-else class="bar" role="img" :aria-label="descriptions[i]">
        <i v-for="state of states" :key="state" :data-state="state" :style="{ '--share': stop[state] / largest }" />
        <b>{{ totals[i] }}</b>
      </div>
      <span>{{ stop.name }}</span>
    </div>
  </div>
</template>

<style scoped>
.stop-summary {
  display: flex;
  align-items: end;
  font-size: 14px;
  text-align: center;
}
.stop-summary > div {
  min-width: 0;
  flex: 1 1 auto;
}
.pile,
.bar {
  display: flex;
  height: 54px;
  margin: 0 auto 4px;
}
.pile {
  --size: clamp(6px, 1vw, 13px);
  max-width: 85%;
  width: calc(6 * var(--size) + 10px);
  flex-wrap: wrap-reverse;
  gap: 2px;
  place-content: flex-start center;
}
.bar {
  width: 36px;
  flex-direction: column-reverse;
}
.bar i {
  height: calc(var(--share) * 34px);
  background: currentColor;
}
span {
  display: block;
  overflow: hidden;
  padding-top: 3px;
  border-top: 2px solid var(--hairline);
  color: var(--soft);
  text-overflow: ellipsis;
  white-space: nowrap;
}
@media (max-width: 600px) {
  .pile {
    height: 24px;
  }
}
</style>
