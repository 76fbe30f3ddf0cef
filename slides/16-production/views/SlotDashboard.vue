<!-- Shows the slot up to the playhead on the incident labs' dashboard. It has no logs and no per-node graphs. -->
<script setup lang="ts">
import type { SlotHistory } from '@peerlab/engine/scenarios'
import { useSize } from '@peerlab/ui/figures'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import TelemetryBoard from '../../../ui/dashboard/TelemetryBoard.vue'

const { player } = defineProps<{ player: Player }>()

const frame = ref<HTMLElement>()
const box = useSize(frame)
const history = useHistory<SlotHistory>(player)
const now = computed(() => (player.readout.value >= player.end.value ? undefined : player.readout.value))
/** A chapter gives the board the height that it needs, whereas a slide, the playground, or a wide view has a fixed frame. */
const fitsFrame = computed(() => box.value.width > (frame.value?.closest('.slidev-layout, .is-standalone') ? 600 : 900))
</script>

<template>
  <div ref="frame" class="demo-view slot-dashboard" :class="{ 'is-narrow': box.width <= 900 }">
    <TelemetryBoard v-if="history" :telemetry="history.telemetry" :now="now" :is-slide="fitsFrame" />
  </div>
</template>

<style scoped>
.slot-dashboard {
  overflow-y: auto;
}
.slot-dashboard :deep(:is(.board-toolbar, .board-side, select)) {
  display: none;
}
/* Leaves room for the view switch, which floats over the top right corner. */
.slot-dashboard :deep(.is-slide .board-alert) {
  margin-right: 305px;
}
/* Beside a demo's metrics, the status line needs the bottom edge. */
.is-narrow :deep(.telemetry-board.is-slide) {
  padding: 6px 6px 32px;
  font-size: 16px;
}
.is-narrow :deep(.telemetry-board.is-slide .alert-summary) {
  display: none;
}
</style>
