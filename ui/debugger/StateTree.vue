<!-- Shows state as a tree. Branches that the last handler changed open by themselves. -->
<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import type { StateRow } from '../../recording/debugger/state-rows.ts'
import { strings } from './strings.ts'

const { rows, isRoot = false } = defineProps<{ rows: readonly StateRow[]; isRoot?: boolean }>()

/** A long collection initially shows up to this many unchanged entries, plus up to this many changed entries. */
const previewCount = 8

/** The tree branches that the user opened or closed. They keep that state while the user steps through events. */
const toggled = reactive(new Map<string, boolean>())
const showsAll = ref(false)

const visible = computed(() => {
  if (isRoot || showsAll.value) return rows
  const changed = new Set(rows.filter(({ change }) => change !== undefined).slice(0, previewCount))
  return rows.filter((row, i) => i < previewCount || changed.has(row))
})

const isOpen = ({ id, change, before, isCallback }: StateRow): boolean =>
  toggled.get(id) ?? (change === 'changed' && !before && !isCallback)
</script>

<template>
  <ul class="state-tree">
    <li v-for="row of visible" :key="row.id">
      <component
        :is="row.children ? 'button' : 'div'"
        class="row"
        :class="[row.change, { 'is-expanded': row.children && isOpen(row) }]"
        v-bind="row.children && { type: 'button', 'aria-expanded': isOpen(row) }"
        @click="row.children && toggled.set(row.id, !isOpen(row))"
      >
        <span class="change" v-bind="row.change && { role: 'img', 'aria-label': row.change }">
          {{ row.change && strings.changes[row.change] }}
        </span>
        <span class="arrow" aria-hidden="true">{{ row.children && (isOpen(row) ? '▾' : '▸') }}</span>
        <span class="entry">
          <b v-if="row.label">{{ `${row.label}: ` }}</b>
          <template v-if="row.before"><del>{{ row.before }}</del> → </template>
          <span class="value">{{ row.text }}</span>
        </span>
      </component>
      <StateTree v-if="row.children && isOpen(row)" :rows="row.children" />
    </li>
    <li v-if="visible.length < rows.length">
      <button type="button" class="link more" @click="showsAll = true">
        {{ strings.showAll(rows.length - visible.length) }}
      </button>
    </li>
  </ul>
</template>

<style scoped>
.state-tree {
  font-family: var(--font-mono);
  font-size: 14px;
}
.state-tree .state-tree {
  padding-left: 14px;
  font-size: 1em;
}
.row {
  display: flex;
  width: 100%;
  padding: 1px 2px;
  border-radius: 4px;
  text-align: left;
}
.change,
.arrow {
  width: 12px;
  flex: none;
}
.entry {
  min-width: 0;
  overflow-wrap: anywhere;
}
.is-expanded .entry {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.is-expanded .value,
del {
  color: var(--soft);
}
.added {
  background: color-mix(in srgb, var(--tone-second) 18%, transparent);
}
.changed:not(.is-expanded) {
  background: color-mix(in srgb, var(--tone-good) 18%, transparent);
}
.removed {
  background: color-mix(in srgb, var(--tone-bad) 14%, transparent);
}
.removed .entry {
  text-decoration: line-through;
}
.more {
  margin-left: 26px;
}
</style>
