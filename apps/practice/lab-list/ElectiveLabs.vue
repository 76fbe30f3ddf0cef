<!-- The labs after the core path. The incidents share one tile, which expands into a row of its own. -->
<script setup lang="ts">
import { computed, nextTick, ref, watchEffect } from 'vue'
import { strings } from '../strings.ts'
import LabDrawing from './LabDrawing.vue'
import LabStop from './LabStop.vue'
import type { Stop } from './lab-path.ts'

const { stops, current } = defineProps<{ stops: readonly Stop[]; current: Stop | undefined }>()

const incidentsModule = '16-production'
const incidents = computed(() => stops.filter(({ module }) => module === incidentsModule))
const isExpanded = ref(false)
watchEffect(() => {
  if (current?.module === incidentsModule) isExpanded.value = true
})

const incidentList = ref<HTMLElement>()

async function toggleIncidents(): Promise<void> {
  isExpanded.value = !isExpanded.value
  await nextTick()
  incidentList.value!.scrollIntoView({ block: 'nearest' })
}
</script>

<template>
  <ul class="electives">
    <template v-for="stop of stops" :key="stop.id">
      <LabStop v-if="stop.module !== incidentsModule" :stop="stop" :is-current="stop === current" is-elective />
      <li v-else-if="stop === incidents[0]" class="lab-stop is-elective">
        <button
          type="button"
          class="stop-link"
          :aria-expanded="isExpanded"
          aria-controls="incidents"
          @click="toggleIncidents"
        >
          <LabDrawing :module="incidentsModule" />
          <span class="stop-heading">
            <span class="stop-number">{{ Number.parseInt(incidentsModule, 10) }}</span>
            <b>{{ strings.list.incidents }}</b>
          </span>
          <span class="stop-topic">{{ strings.list.outages(incidents.length) }}</span>
        </button>
      </li>
    </template>
  </ul>
  <ul
    v-show="isExpanded"
    id="incidents"
    ref="incidentList"
    class="electives incidents panel"
    :aria-label="strings.list.incidents"
  >
    <LabStop v-for="stop of incidents" :key="stop.id" :stop="stop" :is-current="stop === current" is-elective />
  </ul>
</template>
