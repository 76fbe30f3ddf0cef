<!-- Says how many tasks pass on the current code, once the core tasks have passed. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { Outdated } from '../../../course/labs/passes.ts'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import StatusMark from '../steps/StatusMark.vue'
import { strings } from '../strings.ts'

const { lab, passed } = defineProps<{
  lab: Lab
  passed: readonly string[]
  outdated?: Outdated | undefined
}>()

const hasCore = lab.tasks.some(({ tier }) => tier !== 'stretch')
const passCount = computed(() => lab.tasks.filter(({ id }) => passed.includes(id)).length)
</script>

<template>
  <p v-if="outdated" class="summary soft" role="status">
    <StatusMark passed is-outdated /><b>{{ strings.results.outdated[outdated.reason] }}</b>
    <span>{{ strings.results.needCheck(outdated.tasks.length) }}</span>
  </p>
  <p v-else class="summary is-current" role="status">
    <StatusMark passed /><b>{{ strings.results.summary(passCount, lab.tasks.length) }}</b>
    <span v-if="hasCore && passCount < lab.tasks.length">{{ strings.results.coreDone }}</span>
  </p>
</template>

<style scoped>
.summary {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  margin: 0;
  font-size: 15px;
  gap: 2px 8px;
}
.is-current {
  color: var(--tone-good);
}
</style>
