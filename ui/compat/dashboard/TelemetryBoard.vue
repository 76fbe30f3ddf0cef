<!-- Adds the button that `canDebug` asks for, and the `console` slot. -->
<script setup lang="ts">
import type { Telemetry, TelemetryNode } from '@peerlab/engine/measures'
import { computed } from 'vue'
import { formatTime } from '../../../recording/telemetry/format.ts'
import type { BoardView } from '../../dashboard/board-view.ts'
import CurrentBoard from '../../dashboard/TelemetryBoard.vue'

const { telemetry } = defineProps<{
  telemetry: Telemetry
  baseline?: Telemetry | undefined
  now?: number | undefined
  endsNow?: boolean
  isSlide?: boolean
  canDebug?: boolean
}>()
defineEmits<{ debug: [node: TelemetryNode, time: number] }>()
const view = defineModel<BoardView>('view', { default: () => ({}) })

const node = computed(() => telemetry.nodes.find(({ name }) => name === view.value.node) ?? telemetry.nodes[0])
const time = computed(() => view.value.pinnedTime ?? telemetry.alert?.firedAt ?? 0)
</script>

<template>
  <CurrentBoard v-model:view="view" v-bind="{ telemetry, baseline, now, endsNow, isSlide }">
    <slot />
    <button v-if="canDebug && node" type="button" class="board-control" @click="$emit('debug', node, time)">
      {{ `Debug at ${formatTime(time)}` }}
    </button>
    <template #source="source"><slot name="source" v-bind="source" /></template>
    <template #footer><slot name="footer" /></template>
    <template #action><slot name="console" /><slot name="action" /></template>
  </CurrentBoard>
</template>
