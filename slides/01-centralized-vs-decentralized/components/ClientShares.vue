<!-- The same bug in a network with one implementation, and in one with four. -->
<script setup lang="ts">
import { FigureNode, SlideFigure } from '@peerlab/ui/components'

const networks = [
  { title: 'One implementation', clients: ['A'], running: 0 },
  { title: 'Four implementations', clients: ['A', 'B', 'C', 'D'], running: 18 },
]
const width = 912
</script>

<template>
  <SlideFigure label="A bug in client A stops all 24 nodes if they all run it, but only 6 if there are four clients.">
    <g v-for="({ title, clients, running }, row) of networks" :key="title" :transform="`translate(0 ${256 * row})`">
      <text class="big-text" y="26" text-anchor="start">{{ title }}</text>
      <g v-for="(client, i) of clients" :key="client" :transform="`translate(${(i * width) / clients.length} 44)`">
        <rect :class="i === 0 ? 'attack-area' : 'area'" :width="width / clients.length - 12" height="184" rx="14" />
        <text v-if="i === 0" class="bold-text fill-bad" x="16" y="36" text-anchor="start">client A crashes</text>
        <text v-else x="16" y="36" text-anchor="start">client {{ client }}</text>
      </g>
      <FigureNode
        v-for="(_, i) of 24"
        :key="i"
        :x="32 + 76 * Math.floor(i / 2)"
        :y="126 + 62 * (i % 2)"
        :r="20"
        :tone="i < 24 - running ? 'dead' : 'good'"
      />
      <text class="huge-text" :class="running ? 'fill-good' : 'fill-bad'" x="1040" y="136">{{ running }} of 24</text>
      <text x="1040" y="172">nodes keep running</text>
    </g>
  </SlideFigure>
</template>
