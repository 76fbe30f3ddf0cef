<!-- A row of tabs. The arrow keys move between them, as screen reader users expect. -->
<script setup lang="ts" generic="Tab extends string">
import { useTemplateRef } from 'vue'

const { tabs } = defineProps<{
  tabs: readonly Tab[]
  /** By default, a tab shows its own name. */
  labels?: Readonly<Record<Tab, string>>
}>()
const selected = defineModel<Tab>({ required: true })
const list = useTemplateRef('list')

function move(step: number): void {
  const index = (tabs.indexOf(selected.value) + step + tabs.length) % tabs.length
  selected.value = tabs[index]!
  list.value?.querySelectorAll('button')[index]?.focus()
}
</script>

<template>
  <div ref="list" class="tabs" role="tablist" @keydown.right="move(1)" @keydown.left="move(-1)">
    <button
      v-for="tab of tabs"
      :key="tab"
      type="button"
      role="tab"
      :aria-selected="tab === selected"
      :tabindex="tab === selected ? 0 : -1"
      @click="selected = tab"
    >
      {{ labels?.[tab] ?? tab }}
    </button>
  </div>
</template>

<style scoped>
.tabs {
  display: flex;
  flex: none;
  max-width: 100%;
  flex-wrap: wrap;
  gap: 0 12px;
}
button {
  padding: 9px 0 7px;
  border: 0;
  border-bottom: 3px solid transparent;
  background: none;
  color: var(--soft);
  cursor: pointer;
}
button[aria-selected='true'] {
  border-bottom-color: var(--ink);
  color: var(--ink);
  font-weight: 600;
}
button:focus-visible {
  outline-offset: -4px;
}
@media (max-width: 900px) {
  button {
    min-height: 44px;
    min-width: 44px;
    flex: auto;
    padding: 8px 2px;
    font-size: 16px;
  }
}
</style>
