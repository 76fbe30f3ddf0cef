<!-- Still accepts `nodes`, which filled a menu that the panel no longer has. -->
<script setup lang="ts">
import type { Incident } from '@peerlab/engine'
import CurrentPanel from '../../dashboard/DebriefPanel.vue'

const { mitigation = '' } = defineProps<{
  scenario: Incident
  seed?: number
  mitigation?: string
  lab?: string | undefined
  prepareCode?: (() => Promise<void> | void) | undefined
  nodes?: readonly string[]
}>()
</script>

<template>
  <CurrentPanel v-bind="{ scenario, seed, mitigation, lab, prepareCode }" />
</template>
