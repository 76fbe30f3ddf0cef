<!-- The people who are stuck, with one row for each rule. -->
<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { StuckGroup } from '../../../stage/protocol/lab-board.ts'
import RuleSketch from './RuleSketch.vue'
import { strings } from './strings.ts'
import StuckTimes from './StuckTimes.vue'

const { groups } = defineProps<{ groups: readonly StuckGroup[]; selected: string | undefined }>()
const emit = defineEmits<{ select: [id: string]; offer: [ids: readonly string[]] }>()

const text = strings.groups
const maxRows = 5
const offerAfterMinutes = 10
const axisStepMinutes = 15

/** While the pointer is over the rows, they keep their places, even if one empties. */
const held = shallowRef<readonly StuckGroup[]>()
const ordered = computed(() => {
  const kept = (held.value ?? []).map((old) => groups.find(({ id }) => id === old.id) ?? { ...old, people: [] })
  return [...kept, ...groups.filter((group) => !kept.includes(group))]
})
const isUnfolded = ref(false)
const folded = computed(() => ordered.value.slice(maxRows))
const rows = computed(() =>
  ordered.value.slice(0, isUnfolded.value ? undefined : maxRows).map((group) => ({
    ...group,
    names: group.people.flatMap(({ name }) => name ?? []).join(', '),
    overdue: group.people
      .filter(({ minutes, offer }) => minutes >= offerAfterMinutes && offer === 'possible')
      .map(({ id }) => id),
    isOffered: group.people.some(({ offer }) => offer === 'sent'),
  })),
)
const axisMinutes = computed(() => {
  const longest = Math.max(1, ...groups.map(({ people }) => people.at(-1)!.minutes))
  return axisStepMinutes * Math.ceil(longest / axisStepMinutes)
})
</script>

<template>
  <div class="stuck-groups" @pointerenter="held = groups" @pointerleave="held = undefined">
    <div class="columns" aria-hidden="true">
      <span>{{ text.people }}</span>
      <span class="why">{{ text.why }}</span>
      <div class="axis">
        <span>{{ text.stuckFor }}</span>
        <span v-for="tick of 3" :key="tick">{{ text.minutes((tick * axisMinutes) / 3) }}</span>
      </div>
    </div>
    <div
      v-for="row of rows"
      :key="row.id"
      class="group"
      :class="{ 'is-selected': row.id === selected }"
      @click="emit('select', row.id)"
    >
      <b class="headcount">{{ row.people.length }}</b>
      <RuleSketch v-if="row.diagram?.figure?.kind === 'sequence'" class="sketch" :figure="row.diagram.figure" />
      <button type="button" class="why" :aria-pressed="row.id === selected">
        <b :title="row.label">{{ row.label }}</b>
        <span
          ><span>{{ row.tasks || strings.help.allPassed }}</span> <strong v-if="row.names"
            >· {{ row.names }}</strong
          ></span
        >
      </button>
      <StuckTimes class="times" :people="row.people" :axis-minutes="axisMinutes" />
      <button
        v-if="row.overdue.length > 0"
        type="button"
        class="offer lab-board-link"
        @click.stop="emit('offer', row.overdue)"
      >
        {{ text.offer }}
      </button>
      <span v-else-if="row.isOffered" class="offer">{{ text.offered }}</span>
    </div>
    <button v-if="folded.length > 0" type="button" class="fold lab-board-link" @click="isUnfolded = !isUnfolded">
      {{ isUnfolded ? text.fewer : text.more(folded.length, folded.flatMap(({ people }) => people).length) }}
    </button>
  </div>
</template>

<style scoped>
.stuck-groups {
  display: flex;
  min-height: 0;
  flex: 1;
  flex-direction: column;
  overflow: hidden auto;
}
.columns,
.group {
  display: grid;
  align-items: center;
  border: 2px solid transparent;
  column-gap: 12px;
  grid-template-columns: 72px 52px minmax(0, 1.1fr) minmax(0, 1fr) 88px;
}
span {
  color: var(--soft);
  font-size: 15px;
}
.columns > :first-child,
.headcount,
.axis {
  text-align: center;
}
/* Each label is centered on one of the four grid lines. */
.axis {
  display: grid;
  margin-inline: calc(-100% / 6);
  grid-template-columns: repeat(4, 1fr);
  white-space: nowrap;
}
.group {
  min-height: 56px;
  max-height: 86px;
  flex: 1 0 auto;
  box-shadow: 0 1px var(--hairline);
  cursor: pointer;
}
.is-selected {
  border-color: var(--ink);
  border-radius: var(--radius);
  background: var(--panel);
  box-shadow: none;
}
.headcount {
  font: 700 30px/1 var(--font-heading);
}
.is-selected .headcount {
  color: var(--tone-bad);
  font-size: 40px;
}
.why {
  grid-column: 3;
  text-align: left;
}
.why > * {
  display: block;
  overflow: hidden;
  text-overflow: ellipsis;
}
.why b {
  display: -webkit-box;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  font-size: clamp(18px, 1.4vw, 20px);
  line-height: 1.15;
}
.why span {
  white-space: nowrap;
}
.why strong {
  color: var(--ink);
}
.fold {
  align-self: start;
  padding: 6px 0 0 86px;
}
@media (max-width: 900px) {
  .columns,
  .sketch {
    display: none;
  }
  .group {
    max-height: none;
    flex: none;
    padding: 6px 8px 6px 0;
    column-gap: 4px;
    grid-template: 'count why offer' 'count times offer' / 56px minmax(0, 1fr) auto;
  }
  .group .headcount {
    font-size: 28px;
    grid-area: count;
  }
  .why b {
    font-size: 18px;
  }
  .why {
    grid-area: why;
  }
  .times {
    grid-area: times;
  }
  .offer {
    grid-area: offer;
  }
}
</style>
