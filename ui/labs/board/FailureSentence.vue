<!-- What should have happened in a run, and what happened instead. -->
<script setup lang="ts">
import type { FailureDiagram } from '@peerlab/engine/judging'

defineProps<{ diagram: FailureDiagram }>()

const withoutBackticks = (text: string): string => text.replaceAll('`', '')
</script>

<template>
  <span v-if="diagram.headline">{{ withoutBackticks(diagram.headline) }}</span>
  <span v-else>
    <span>{{ withoutBackticks(diagram.sentence.should) }}</span>, but
    <b>{{ withoutBackticks(diagram.sentence.but) }}</b>.
  </span>
</template>

<style scoped>
span {
  overflow-wrap: anywhere;
}
b {
  color: var(--tone-bad);
}
</style>
