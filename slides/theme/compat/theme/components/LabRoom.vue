<!-- Selects a lab for the presenter's board, which has replaced this component's list of passed tasks. -->
<script setup lang="ts">
import { useIsSlideActive, useSlideContext } from '@slidev/client'
import { watch } from 'vue'
import { currentLabEntry } from '../../../../../stage/protocol/messages.ts'
import { room } from '../../../../../ui/room/room-state.ts'

const { lab } = defineProps<{ lab: string }>()
const { $renderContext } = useSlideContext()

watch(
  useIsSlideActive(),
  (isActive) => {
    if (isActive && $renderContext.value === 'presenter') room.say(currentLabEntry, lab)
  },
  { immediate: true },
)
</script>

<template>
  <slot />
</template>
