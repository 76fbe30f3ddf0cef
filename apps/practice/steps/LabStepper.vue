<!-- Shows a lab's steps and their status. On a small screen, it becomes a menu. -->
<script setup lang="ts">
import { computed, useTemplateRef, watchPostEffect } from 'vue'
import type { Outdated } from '../../../course/labs/passes.ts'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import LabIcon from '../../../ui/labs/LabIcon.vue'
import { strings } from '../strings.ts'
import StatusMark from './StatusMark.vue'
import { intro, linkTo, passesCore, type Step } from './steps.ts'

const { lab, step, passed, outdated, failed } = defineProps<{
  lab: Lab
  step: Step
  passed: readonly string[]
  outdated?: Outdated | undefined
  failed: readonly string[]
  isMenu: boolean
}>()
defineEmits<{ go: [step: Step] }>()

const results = lab.tasks.length
const firstStretch = lab.tasks.findIndex(({ tier }) => tier === 'stretch')
// Results checks every task, but a failing stretch task is no error until the student turns to those.
const isOnStretchTask = computed(() => lab.tasks[step]?.tier === 'stretch')
const tasks = computed(() =>
  lab.tasks.map((task, i) => {
    const failedStatus = task.tier !== 'stretch' || isOnStretchTask.value ? 'failed' : 'later'
    const passedStatus = outdated?.tasks.includes(task.id) ? 'outdated' : 'passed'
    const status = failed.includes(task.id) ? failedStatus : passed.includes(task.id) ? passedStatus : 'open'
    return { ...task, status } as const
  }),
)
const isDone = computed(() =>
  passesCore(
    lab,
    tasks.value.flatMap(({ id, status }) => (status === 'passed' ? id : [])),
  ),
)
const link = (to: Step) => ({ href: linkTo(lab, to), 'aria-current': to === step && ('step' as const) })

const list = useTemplateRef('list')
watchPostEffect(() => list.value?.querySelectorAll('a')[step + 1]?.scrollIntoView({ block: 'nearest' }))
</script>

<template>
  <select
    v-if="isMenu"
    class="button"
    :aria-label="strings.steps.label"
    :value="step"
    @change="$emit('go', Number(($event.target as HTMLSelectElement).value))"
  >
    <option :value="intro">{{ strings.steps.intro }}</option>
    <option v-for="({ id, status }, i) of tasks" :key="id" :value="i">
      {{ `${strings.steps.position(i, results)}: ${id}${strings.steps.marks[status]}` }}
    </option>
    <option :value="results">{{ strings.steps.results }}</option>
  </select>
  <nav v-else ref="list" class="lab-stepper" :aria-label="strings.steps.label">
    <a v-bind="link(intro)" class="is-passed">
      <span class="track"><span class="dot"></span></span>
      <span class="name">{{ strings.steps.intro }}</span>
    </a>
    <template v-for="({ id, title, status }, i) of tasks" :key="id">
      <span v-if="i === firstStretch && i > 0" class="tier">{{ strings.steps.stretch }}</span>
      <a v-bind="link(i)" :class="`is-${status}`" :title="title" :aria-label="`${id}, ${strings.steps.status[status]}`">
        <span class="track">
          <StatusMark
            v-if="status !== 'open' && status !== 'later'"
            :passed="status !== 'failed'"
            :is-outdated="status === 'outdated'"
          />
          <span v-else-if="i === step" class="number">{{ i + 1 }}</span>
          <span v-else class="dot"></span>
        </span>
        <span class="name">{{ id }}</span>
      </a>
    </template>
    <a v-bind="link(results)" :class="{ 'is-passed': isDone }">
      <span class="track"><LabIcon class="flag" name="flag" /></span>
      <span class="name">{{ strings.steps.results }}</span>
    </a>
  </nav>
</template>

<style scoped>
select {
  min-width: 0;
  font-size: 16px;
}
.lab-stepper {
  display: flex;
  min-width: 0;
  flex: 1;
  align-self: stretch;
  color: var(--soft);
  font-size: 14px;
  overflow-x: auto;
  scrollbar-width: thin;
  white-space: nowrap;
}
a {
  --line: var(--hairline);
  display: flex;
  flex: 0 1 72px;
  flex-direction: column;
  padding-top: 15px;
  color: inherit;
  outline-offset: -3px;
  text-align: center;
  text-decoration: none;
}
a:first-child {
  margin-left: auto;
}
a:last-child {
  margin-right: auto;
}
.is-passed .track::after,
.is-passed + a .track::before,
.is-passed + .tier + a .track::before {
  --line: var(--tone-good);
}
.track {
  display: flex;
  height: 24px;
  align-items: center;
  gap: 5px;
}
.track::before,
.track::after {
  flex: 1;
  border-top: 2px solid var(--line);
  content: '';
}
a:first-child .track::before,
a:last-child .track::after {
  visibility: hidden;
}
.name {
  flex: 1;
  padding-top: 4px;
  margin: 0 5px;
}
a:hover,
[aria-current='step'] {
  color: var(--ink);
}
[aria-current='step'] .name {
  border-bottom: 3px solid;
  font-weight: 700;
}
.dot {
  width: 13px;
  height: 13px;
  border: 1.5px solid var(--idle);
  border-radius: 50%;
}
.is-passed .dot {
  border: 0;
  background: var(--tone-good);
}
.number {
  width: 24px;
  border-radius: 50%;
  background: var(--ink);
  color: var(--paper);
  font-weight: 700;
  line-height: 24px;
}
.flag {
  font-size: 22px;
  stroke-width: 1.2;
}
.is-passed .flag {
  color: var(--tone-good);
  fill: currentColor;
}
.tier {
  padding: 16px 6px 0;
}
</style>
