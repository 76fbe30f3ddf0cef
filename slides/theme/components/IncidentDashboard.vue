<!--
  Shows an incident's dashboard on a slide, four graphs at a time and then the logs. Each click turns the page, so set
  the slide's `clicks` to a quarter of the number of panels, rounded up. Every window follows the presenter's selection.
-->
<script setup lang="ts">
import { useIsSlideActive, useNav, useSlideContext } from '@slidev/client'
import { computed, shallowRef, watch } from 'vue'
import { dashboardEntry, labEntry, privateLabsEntry } from '../../../stage/protocol/messages.ts'
import type { BoardView } from '../../../ui/dashboard/board-view.ts'
import IncidentBoard from '../../../ui/dashboard/IncidentBoard.vue'
import { useHost } from '../../../ui/page/host.ts'
import { room } from '../../../ui/room/room-state.ts'
import { isServed } from '../../../ui/room/served.ts'

const {
  incident,
  seed = 1,
  set = {},
} = defineProps<{
  /** The ID of a scenario that was created with `defineIncident`. */
  incident: string
  /** The labs reject seeds below 1000, so a slide that uses one doesn't give away a student's answers. */
  seed?: number
  /** Overrides for the scenario's default parameters. */
  set?: { readonly [name: string]: unknown }
  /** Adds a switch that reruns the incident with the presenter's code from this lab, unless the session is shared. */
  lab?: string
}>()

useHost().onDemo?.()
const { $page, $clicks, $renderContext } = useSlideContext()
const { isPrintMode } = useNav()
const isActive = useIsSlideActive()
const isLive = computed(() => isActive.value && ['slide', 'presenter'].includes($renderContext.value))

const entry = dashboardEntry($page.value)
const view = shallowRef<BoardView>({ page: $clicks.value })
watch(
  () => room.get(entry),
  (shared) => (view.value = shared ?? view.value),
  { immediate: true },
)

function show(next: BoardView): void {
  view.value = next
  if (isLive.value) room.say(entry, JSON.parse(JSON.stringify(next)))
}
watch($clicks, (page) => show({ ...view.value, page, enlargedPanel: undefined }))
</script>

<template>
  <IncidentBoard
    is-slide
    :spec="{ scenario: incident, seed, parameters: set }"
    :lab="isServed && !room.get(privateLabsEntry) ? lab : undefined"
    :code-version="lab && room.get(labEntry(lab))"
    :is-hidden="!isLive && !isPrintMode"
    :view="view"
    @update:view="show"
  />
</template>
