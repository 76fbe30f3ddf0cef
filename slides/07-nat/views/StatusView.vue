<!-- Each node's own count of outbound and inbound connections. Dials that its NAT drops never show up here. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'
import type { Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { connectionCountsAt, capitalize, packetsOf, peerAt, peers } from './nat-snapshot.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()

const packets = computed(() => (player.recording.value === undefined ? [] : packetsOf(player.recording.value)))
const screens = computed(() => {
  const recording = player.recording.value
  const time = player.readout.value
  return Object.values(peers).flatMap((node) => {
    const peer = recording && peerAt(recording, node, time)
    if (peer === undefined) return []
    const connections = connectionCountsAt(packets.value, node, time)
    return [
      {
        node,
        name: capitalize(peer.name),
        inside: peer.inside,
        rows: [
          { what: 'outbound', count: connections.out },
          { what: 'inbound', count: connections.in },
        ],
      },
    ]
  })
})
</script>

<template>
  <div class="demo-view status-view">
    <section v-for="{ node, name, inside, rows } of screens" :key="node" :aria-label="`Status of ${name}’s node`">
      <h2>{{ name }}’s node</h2>
      <p class="listens">listening on {{ inside }}</p>
      <p v-for="{ what, count } of rows" :key="what" class="row">
        <span>{{ what }}</span>
        <b>{{ count }}</b>
        <svg class="figure" width="180" height="36" viewBox="0 0 180 36" aria-hidden="true">
          <FigureNode v-for="i of Math.min(count, 6)" :key="i" :x="i * 30 - 12" :y="18" :r="11" tone="good" />
        </svg>
      </p>
    </section>
  </div>
</template>

<style scoped>
.status-view {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 24px;
  align-content: center;
  padding: 52px 24px 24px;
}
section {
  padding: 22px 26px;
  border: 2px solid var(--soft);
  border-radius: 14px;
}
h2 {
  margin: 0 0 4px;
  font-size: 30px;
}
p {
  margin: 0;
}
.listens {
  color: var(--soft);
  font-family: var(--font-mono);
  font-size: var(--view-font, 20px);
}
.row {
  display: grid;
  grid-template-columns: 134px 52px 1fr;
  align-items: center;
  margin-top: 28px;
  font-size: 28px;
}
.row b {
  font-size: 44px;
}
</style>
