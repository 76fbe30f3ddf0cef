<!-- Lists what a handler saw and changed, most relevant first. -->
<script setup lang="ts">
import type { StateRow } from '@peerlab/engine/judging'

defineProps<{ rows: readonly StateRow[] }>()
</script>

<template>
  <dl class="ff-state">
    <template v-for="({ name, value, change, remark }, i) of rows" :key="i">
      <dt>{{ name }}</dt>
      <dd>
        <span v-if="value" :class="{ soft: change }">{{ change ? `${value} → ` : `${value} ` }}</span>
        <mark v-if="change">{{ change }}</mark>
        <i v-if="remark" class="soft">{{ remark }}</i>
      </dd>
    </template>
  </dl>
</template>

<style scoped>
.ff-state {
  display: grid;
  margin: 0;
  font-size: 15px;
  gap: 2px 12px;
  grid-template-columns: fit-content(50%) minmax(0, 1fr);
  line-height: 20px;
  overflow-wrap: anywhere;
}
dt {
  font: 700 14px / 20px var(--font-mono);
}
dd {
  margin: 0;
}
mark {
  padding: 0 4px;
  border-radius: 4px;
  background: color-mix(in srgb, currentColor 9%, transparent);
  box-decoration-break: clone;
  color: var(--tone-good);
}
</style>
