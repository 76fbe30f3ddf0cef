<!-- Says why a tap has had no effect. It goes right below the tapped control, and scrolls into view if it has to. -->
<script setup lang="ts">
import { useTemplateRef, watchPostEffect } from 'vue'
import type { TapStatus } from '../../ui/room/use-participant.ts'

/** `control` tells this note's control from the others that share the status. */
defineProps<{ status: TapStatus<unknown> | undefined; control?: unknown }>()

const note = useTemplateRef('note')
watchPostEffect(() => note.value?.scrollIntoView({ block: 'nearest' }))
</script>

<template>
  <p
    v-if="status && status.control === control"
    ref="note"
    class="note"
    :class="{ 'is-pending': status.isPending }"
    :role="status.isPending ? 'status' : 'alert'"
  >
    {{ status.text }}
  </p>
</template>
