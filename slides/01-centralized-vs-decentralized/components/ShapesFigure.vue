<!-- The same users in four architectures. -->
<script setup lang="ts">
import { FigurePanels } from '@peerlab/ui/components'
import RingPanel from './RingPanel.vue'

const shapes = [
  {
    title: 'Central index',
    place: 'On one server',
    text: 'Napster',
    ring: { hubs: ['special'], middle: 'index' },
  },
  {
    title: 'Supernodes',
    place: 'On a few peers',
    text: 'Kazaa',
    ring: { hubs: ['special', 'special', 'special', 'special'] },
  },
  {
    title: 'Unstructured',
    place: 'Nowhere',
    text: 'Gnutella 0.4',
    ring: { strides: [[1, 5], [1], [4], [1], [1, 4]], middle: 'no index' },
  },
  {
    title: 'Structured',
    place: 'A slice on every peer',
    text: 'BitTorrent’s DHT',
    ring: { users: ['special'], strides: [[1]], middle: 'shared index' },
  },
] as const
</script>

<template>
  <FigurePanels :columns="4">
    <RingPanel
      v-for="{ title, place, text, ring } of shapes"
      :key="title"
      v-bind="ring"
      :title="title"
      :label="`Where the index is: ${place}.`"
      :count="16"
      :height="310"
    >
      <b>{{ place }}</b> <span>{{ text }}</span>
    </RingPanel>
  </FigurePanels>
</template>
