<!-- A name and a number, in a shape and color that show a node's state. An attacker is only a diamond. -->
<script setup lang="ts">
import type { MapState } from './chain-map.ts'

defineProps<{ state: MapState; name?: string; count?: number | undefined }>()
</script>

<template>
  <div class="chain-tag" :data-state="state">
    <template v-if="state !== 'attacker'">
      <bdi v-if="name">{{ name }}</bdi>
      <b v-if="count !== undefined">{{ count }}</b>
    </template>
  </div>
</template>

<style scoped>
.chain-tag {
  display: flex;
  box-sizing: border-box;
  height: 1.4em;
  align-items: center;
  justify-content: center;
  padding: 0 0.15em;
  border: 2px solid var(--idle);
  border-radius: 0.7em;
  background: var(--paper);
  color: var(--ink);
  gap: 0.2em;
  line-height: 1.25;
  white-space: nowrap;
}
bdi {
  overflow: hidden;
  text-overflow: ellipsis;
}
bdi + b {
  padding-left: 0.2em;
  border-left: 1px solid;
}
[data-state='synced'] {
  border-color: transparent;
  background: var(--tone-good);
  color: var(--paper);
}
[data-state='forked'] {
  border-color: transparent;
  border-radius: 0;
  background: var(--tone-special);
  color: var(--paper);
}
[data-state='behind'] {
  border: 3px dashed var(--tone-bad);
}
[data-state='down'] {
  border-color: var(--hairline);
  color: var(--soft);
  text-decoration: line-through;
}
[data-state='attacker'] {
  width: 1em;
  height: 1em;
  border: 0;
  border-radius: 0;
  margin: auto;
  background: var(--tone-bad);
  clip-path: polygon(50% 0, 100% 50%, 50% 100%, 0 50%);
}
</style>
