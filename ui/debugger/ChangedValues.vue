<!-- Lists what one handler changed, wherever the node keeps it. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { StepDetail } from '../../recording/debugger/debug-session.ts'
import { changedValues } from './changed-values.ts'
import { strings } from './strings.ts'

const { detail } = defineProps<{ detail: StepDetail }>()

const maxShown = 6
const changes = computed(() => changedValues(detail.state))
</script>

<template>
  <div class="changed-values">
    <span class="soft">{{ changes.length > 0 ? strings.changed : strings.unchanged }}</span>
    <ul>
      <li v-for="({ path, change, before, text }, i) of changes.slice(0, maxShown)" :key="i" :title="text">
        <b>{{ path.join(' › ') }}</b>
        <span class="soft">{{ change === 'changed' ? ` ${before ?? ''} → ` : ` ${strings.changes[change!]} ` }}</span>
        <component :is="change === 'removed' ? 'del' : 'ins'">{{ text }}</component>
      </li>
      <li v-if="changes.length > maxShown" class="soft">{{ strings.andMore(changes.length - maxShown) }}</li>
    </ul>
  </div>
</template>

<style scoped>
.changed-values {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 14px;
}
ul {
  min-width: 0;
  flex: 1 1 300px;
  font: 14px / 22px var(--font-mono);
  overflow-wrap: anywhere;
}
li {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}
ins {
  padding: 1px 4px;
  border-radius: 5px;
  background: color-mix(in srgb, var(--tone-good) 12%, transparent);
  color: var(--tone-good);
  text-decoration: none;
}
</style>
