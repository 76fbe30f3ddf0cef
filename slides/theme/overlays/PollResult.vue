<!-- Lets the presenter mark a result on a number poll: one of the metrics of the slide's demo, or any number. -->
<script setup lang="ts">
import { ref } from 'vue'
import ActionSelect from '../../../ui/page/ActionSelect.vue'
import { polls } from '../../../ui/room/polls.ts'
import { shownDemo } from '../../../ui/demo/presented/shown-demo.ts'
import { strings } from '../strings.ts'

const typed = ref<number | ''>('')

/** A result ends the vote, so it takes Enter. Leaving the field could publish half of a number. */
function markNumber(): void {
  if (typed.value !== '') polls.resolve(typed.value, '')
}

function markMetric(index: string): void {
  const { value, unit } = shownDemo.value!.results()[Number(index)]!
  polls.resolve(value, unit)
}
</script>

<template>
  <form class="poll-result" @submit.prevent="markNumber">
    <!-- The values aren't listed, because a single window is also the projector. -->
    <ActionSelect v-if="shownDemo" :aria-label="strings.polls.markMetric" @choose="markMetric">
      <option value="" disabled>{{ strings.polls.markMetric }}</option>
      <option v-for="({ label }, i) of shownDemo.results()" :key="i" :value="i">{{ label }}</option>
    </ActionSelect>
    <input
      v-model.number="typed"
      type="number"
      step="any"
      :placeholder="strings.polls.markNumber"
      :aria-label="strings.polls.markNumber"
    />
  </form>
</template>

<style scoped>
.poll-result {
  display: flex;
  min-width: 0;
  gap: 10px;
}
select,
input {
  min-width: 0;
  padding: 6px 10px;
  border: 2px solid var(--idle);
  border-radius: 10px;
  background: var(--panel);
  color: var(--ink);
  font-size: 18px;
}
select {
  width: 260px;
}
input {
  width: 170px;
}
input::placeholder {
  color: var(--soft);
}
</style>
