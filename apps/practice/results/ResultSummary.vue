<!-- Says how many tasks pass on the current code, and what they earn. -->
<script setup lang="ts">
import { computed } from 'vue'
import { maxPoints, pointsFor } from '../../../course/labs/manifest.ts'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import { scoreOf, type Standing } from '../score.ts'
import StatusMark from '../steps/StatusMark.vue'
import { strings } from '../strings.ts'

const props = defineProps<Standing & { lab: Lab }>()

const score = computed(() => scoreOf(props.lab, props))
</script>

<template>
  <p v-if="score.caveat" class="summary soft" role="status"><b>{{ score.text }}</b><span>{{ score.caveat }}</span></p>
  <p v-else class="summary" :class="{ 'is-current': score.earned.length > 0 }" role="status">
    <StatusMark :passed="score.earned.length > 0" /><b>{{
      strings.results.summary(score.earned.length, lab.tasks.length)
    }}</b>
    <span v-if="lab.graded">{{ strings.points(pointsFor(lab, score.earned), maxPoints(lab)) }}</span>
    <span v-else-if="lab.challengeOf">{{ score.text }}</span>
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
