<!-- Counts the search's runs, and then gives its result. The slot has the button. -->
<script setup lang="ts">
import { computed } from 'vue'
import { describeSearch, describeSearchLimits, listTriedFaults } from '../../../course/labs/search-status.ts'
import { strings } from './strings.ts'
import type { Search } from './use-search.ts'

const { search } = defineProps<{ search: Search }>()

const { status, isOutdated, isOpen } = search
const tried = computed(() => (status.value ? listTriedFaults(status.value) : []))
</script>

<template>
  <div class="search-card panel">
    <div class="top">
      <h3 v-if="status" :class="isOutdated ? 'soft' : `is-${status.kind}`">{{ describeSearch(status) }}</h3>
      <p v-else>{{ strings.invitation }}</p>
      <slot />
    </div>
    <!-- A screen reader gets the result, but not every count. -->
    <p class="unseen" role="status">{{ status && status.kind !== 'running' ? describeSearch(status) : '' }}</p>
    <template v-if="status">
      <div v-if="status.kind === 'running'" class="track">
        <div v-if="status.counts" :style="{ width: `${(100 * status.counts.runs) / status.counts.budget}%` }" />
      </div>
      <button v-if="status.kind === 'failed'" type="button" class="text-link" @click="isOpen = true">
        {{ strings.showFailure }}
      </button>
      <ul v-else-if="tried.length > 0">
        <li v-for="(text, i) of tried" :key="i">{{ text }}</li>
      </ul>
      <p class="soft">{{ isOutdated ? strings.outdated : describeSearchLimits(status) }}</p>
    </template>
  </div>
</template>

<style scoped>
.search-card {
  position: relative;
  display: grid;
  padding: 8px 20px;
  margin-bottom: 8px;
  font-size: 15px;
  font-variant-numeric: tabular-nums;
  gap: 4px;
}
.top {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 12px;
}
p,
h3,
ul {
  padding: 0;
  margin: 0;
}
h3 {
  font-size: clamp(17px, 4.5vw, 21px);
}
.is-survived {
  color: var(--tone-good);
}
.is-failed {
  color: var(--tone-bad);
}
ul {
  column-gap: 12px;
  column-width: 170px;
  font-size: 14px;
  list-style: none;
}
.track {
  overflow: hidden;
  height: 6px;
  border-radius: 3px;
  background: var(--hairline);
}
.track > div {
  height: 100%;
  background: var(--tone-good);
}
.text-link {
  justify-self: start;
}
</style>
