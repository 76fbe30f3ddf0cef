<!-- Lists what a handler changed, and then what it only saw. -->
<script setup lang="ts">
import type { StateRow } from '@peerlab/engine/judging'
import { computed } from 'vue'

const { rows, isExpanded } = defineProps<{ rows: readonly StateRow[]; isExpanded?: boolean }>()

const maxFoldedRows = 3
/** A longer old value would push its change out of a folded row. */
const maxOldValueLength = 20

const shown = computed(() => {
  // The rows come in order of relevance, so the first one stays near the top even if it didn't change.
  const changed = rows.filter(({ change }) => change)
  const ordered = [...new Set([...changed.slice(0, 1), ...rows.slice(0, 1), ...changed, ...rows])]
  return isExpanded ? ordered : ordered.slice(0, maxFoldedRows)
})
const nameLength = computed(() => Math.max(...shown.value.map(({ name }) => name.length)))
</script>

<template>
  <dl class="ff-state" :class="{ 'is-folded': !isExpanded }">
    <div v-for="({ name, value, change, remark }, i) of shown" :key="i">
      <dt :style="{ width: `${nameLength + 1}ch` }">{{ name }}</dt>
      <dd>
        <span v-if="isExpanded || !change || value.length <= maxOldValueLength">{{ `${value} ` }}</span>
        <mark v-if="change">{{ `⇒ ${change}` }}</mark>
        <i v-if="remark" class="soft">{{ remark }}</i>
      </dd>
    </div>
  </dl>
</template>

<style scoped>
.ff-state {
  display: flex;
  flex-direction: column;
  margin: 0;
  font-size: 14px;
  gap: 3px;
  line-height: 19px;
  overflow-wrap: anywhere;
}
.ff-state > div {
  display: flex;
  width: 100%;
  gap: 4px;
}
dt {
  max-width: 40%;
  flex: none;
  font-family: var(--font-mono);
  font-weight: 700;
}
dd {
  margin: 0;
}
mark {
  background: none;
  color: var(--tone-d);
  font-weight: 600;
}
/* A row that doesn't fit wraps into a hidden column, so that no row is cut in half. */
.is-folded {
  overflow: clip;
  flex-wrap: wrap;
}
.is-folded dd {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}
</style>
