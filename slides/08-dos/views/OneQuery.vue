<!-- Follows the attacker's first query to a reflector, and the response to the victim. -->
<script setup lang="ts">
import { valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import SpoofedQuery from '../components/SpoofedQuery.vue'

const { player } = defineProps<{ player: Player; active: boolean }>()

const attacker = 0
const victim = 1

const exchange = computed(() => {
  const recording = player.recording.value
  if (recording === undefined) return undefined
  const { from, to, sent, arrival } = recording.data.packets
  const query = from.indexOf(attacker)
  const response = from.findIndex((node, packet) => node === to[query] && to[packet] === victim)
  const progressOf = (packet: number): number =>
    packet < 0
      ? 0
      : Math.max(0, Math.min(1, (player.playhead.value - sent[packet]!) / (arrival[packet]! - sent[packet]!)))
  return {
    factor: Math.round(recording.measureAt('factor', recording.data.end) ?? 0),
    progress: [progressOf(query), progressOf(response)] as const,
    isValidating: valueOf(player, 'proof') === true,
  }
})
</script>

<template>
  <div class="demo-view"><SpoofedQuery v-if="exchange" class="fitted" v-bind="exchange" victim="victim" /></div>
</template>
