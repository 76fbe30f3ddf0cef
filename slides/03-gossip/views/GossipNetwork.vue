<!-- The network view for gossip, which sorts the peers of a large random network by when the rumor reaches them. -->
<script setup lang="ts">
import { DemoNetwork } from '@peerlab/ui/components'
import type { Player } from '@peerlab/ui/player'
import { isTangled, placeByArrival } from './arrival-order.ts'

defineProps<{ player: Player; active: boolean }>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()
</script>

<template>
  <DemoNetwork
    :player="player"
    :active="active"
    :place="placeByArrival"
    @why="(node, byKeyboard) => $emit('why', node, byKeyboard)"
  >
    <template #default="{ width, height }">
      <svg
        v-memo="[player.recording.value, width, height]"
        class="caption"
        :viewBox="`0 0 ${width} ${height}`"
        aria-hidden="true"
      >
        <text v-if="player.recording.value && isTangled(player.recording.value.data, width, height)" x="16" y="26">
          peers sorted by arrival, from the center
        </text>
      </svg>
    </template>
  </DemoNetwork>
</template>

<style scoped>
.caption {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
}
text {
  fill: var(--soft);
  font-size: 18px;
}
</style>
