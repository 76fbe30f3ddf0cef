<!-- One lab in the index. lab-list.css lays it out as a stop on the path, an elective, or the large current lab. -->
<script setup lang="ts">
import { computed } from 'vue'
import { describeOutdated } from '../../../course/labs/passes.ts'
import LabMark from '../../../ui/labs/LabMark.vue'
import { strings } from '../strings.ts'
import LabBranch from './LabBranch.vue'
import LabDrawing from './LabDrawing.vue'
import { labLabel } from './lab-labels.ts'
import type { Stop } from './lab-path.ts'

const { stop, isCurrent, isElective } = defineProps<{ stop: Stop; isCurrent: boolean; isElective?: boolean }>()

const label = computed(() => labLabel(stop))
const tasks = computed(() => stop.tasks.map((task) => ({ ...task, isPassed: stop.passed.includes(task.id) })))
const dashes = computed(() => {
  if (isElective && !stop.isStarted && !isCurrent) return []
  const hasStartedStretch = tasks.value.some(({ tier, isPassed }) => tier === 'stretch' && isPassed)
  return tasks.value.filter(({ tier }) => tier !== 'stretch' || hasStartedStretch)
})
const outdated = computed(() => stop.progress.outdated)
const isDone = computed(() => stop.isDone && !outdated.value)
const nextTask = computed(() => tasks.value.find(({ isPassed }) => !isPassed))
</script>

<template>
  <li
    class="lab-stop"
    :class="[
      isCurrent ? 'is-current' : isElective ? 'is-elective' : 'is-on-path',
      { 'is-done': isDone, 'is-outdated': outdated },
    ]"
  >
    <a class="stop-link" :href="`#${stop.id}`" :aria-describedby="`about-${stop.id}`">
      <LabDrawing :lab="stop.id" :module="stop.module" />
      <span class="stop-heading">
        <span class="stop-number">
          <svg v-if="isDone" viewBox="0 0 16 16" role="img" :aria-label="strings.list.done">
            <path d="m2 9 4 4 8-10" />
          </svg>
          <span v-else-if="label.number">{{ label.number }}</span>
        </span>
        <b>{{ label.name }}</b>
      </span>
      <span v-if="isElective" class="stop-topic">{{ label.topic }}</span>
      <span v-if="dashes.length > 0" class="stop-dashes">
        <i v-for="{ id, isPassed } of dashes" :key="id" :class="{ 'is-passed': isPassed }"></i>
      </span>
      <span v-if="outdated" class="stop-topic">{{ describeOutdated(outdated) }}</span>
      <span v-else-if="stop.progress.unchecked === stop.tasks.length" class="stop-topic">{{
        describeOutdated('unchecked')
      }}</span>
      <template v-if="isCurrent">
        <span v-if="nextTask" class="stop-next">{{ strings.list.next(nextTask.title) }}</span>
        <span class="button is-main">{{ stop.isStarted ? strings.list.resume : strings.list.start }}</span>
      </template>
    </a>
    <div :id="`about-${stop.id}`" class="stop-details panel" role="tooltip">
      <b>{{ stop.title }}</b>
      <span class="soft">{{ stop.summary }}</span>
      <LabMark :progress="stop.progress" is-roomy />
    </div>
    <div v-if="stop.branches.length > 0" class="stop-branches">
      <LabBranch v-for="lab of stop.branches" :key="lab.id" :lab="lab" />
    </div>
  </li>
</template>
