<!-- How long each person in a group has been stuck. A large group shows its median and range instead. -->
<script setup lang="ts">
import { groupBy } from '@peerlab/engine'
import { computed } from 'vue'
import type { StuckPerson } from '../../../stage/protocol/lab-board.ts'
import { strings } from './strings.ts'

const { people, axisMinutes } = defineProps<{ people: readonly StuckPerson[]; axisMinutes: number }>()

/** The axis has room for this many rings side by side. */
const columnCount = 15
const laneOffsetsPx = [0, -18, 18]
const maxRings = 12

const toPercent = (minutes: number): string => `${(100 * minutes) / axisMinutes}%`
const columns = computed(() => groupBy(people, ({ minutes }) => Math.floor((minutes * columnCount) / axisMinutes)))
const rings = computed(() =>
  [...columns.value].flatMap(([column, group]) =>
    group.map((person, lane) => ({
      ...person,
      left: `${(100 * column) / columnCount}%`,
      offsetPx: laneOffsetsPx[lane],
    })),
  ),
)
const hasRings = computed(
  () => people.length <= maxRings && rings.value.every(({ offsetPx }) => offsetPx !== undefined),
)
const range = computed(() => {
  const minutes = people.map((person) => person.minutes)
  const middle = (minutes.length - 1) / 2
  const median = (minutes[Math.floor(middle)]! + minutes[Math.ceil(middle)]!) / 2
  return { min: Math.floor(minutes[0]!), median: Math.floor(median), max: Math.floor(minutes.at(-1)!) }
})
const summary = computed(() => {
  const { min, median, max } = range.value
  return min === max ? strings.groups.minutes(min) : strings.groups.range(min, median, max)
})
</script>

<template>
  <div v-if="people.length > 0" class="stuck-times" :class="{ 'has-rings': hasRings }" role="img" :aria-label="summary">
    <template v-if="hasRings">
      <i
        v-for="{ id, name = '', minutes, left, offsetPx } of rings"
        :key="id"
        class="person"
        data-state="stuck"
        :title="`${name} ${strings.groups.minutes(minutes)}`"
        :style="{ left, marginTop: `${offsetPx}px` }"
      />
    </template>
    <template v-else>
      <i class="range" :style="{ left: toPercent(range.min), width: toPercent(range.max - range.min) }" />
      <i class="person" data-state="stuck" :style="{ left: toPercent(range.median) }" />
    </template>
    <span>{{ summary }}</span>
  </div>
</template>

<style scoped>
.stuck-times {
  position: relative;
  align-self: stretch;
  color: var(--soft);
  font-size: 14px;
}
i {
  display: none;
}
@media (min-width: 901px) {
  .stuck-times {
    --line: color-mix(in srgb, var(--hairline) 60%, transparent);
    border-right: 1px solid var(--line);
    background: linear-gradient(90deg, var(--line) 1px, transparent 0) 0 0 / calc(100% / 3);
  }
  .stuck-times i {
    --size: 17px;
    position: absolute;
    top: 50%;
    display: block;
    translate: -50% -50%;
  }
  .stuck-times .range {
    height: 6px;
    border-radius: 3px;
    background: var(--tone-bad);
    translate: 0 -50%;
  }
  span {
    position: absolute;
    top: calc(50% + 9px);
    left: 8px;
  }
  .has-rings span {
    display: none;
  }
}
</style>
