<!-- One operator deletes a malicious file, first from a server and then from one of eight peers. -->
<script setup lang="ts">
import { FigureNode, FigurePanel, FigurePanels } from '@peerlab/ui/components'
import { panelWidths, polyline, ring, spokes } from '@peerlab/ui/figures'

const height = 380
const center = { x: panelWidths[2].drawn / 2, y: 208 }
const users = ring(8, center, 134)
const clients = ring(6, center, 144, 0.5)
const deleter = users[0]!
</script>

<template>
  <FigurePanels :columns="2">
    <FigurePanel title="Centralized" label="The server deletes the file, and no client can download it." :height>
      <path class="link" :d="spokes(center, clients)" />
      <FigureNode v-for="(client, i) of clients" :key="i" v-bind="client" :r="18" />
      <FigureNode v-bind="center" :r="32" />
      <FigureNode v-bind="center" tone="dead" />
      <text class="bold-text" :x="center.x" y="34">the server deletes the file</text>
      <template #caption>No one can download it anymore.</template>
    </FigurePanel>
    <FigurePanel title="Decentralized" label="One peer deletes the file, and seven others still serve it." :height>
      <path class="link" :d="polyline([...users, deleter])" />
      <g v-for="(user, i) of users" :key="i">
        <FigureNode v-bind="user" :r="27" />
        <FigureNode v-bind="user" :tone="user === deleter ? 'dead' : 'bad'" />
      </g>
      <text class="bold-text" :x="center.x" y="34">one peer deletes the file</text>
      <text class="huge-text fill-bad" v-bind="center">{{ users.length - 1 }} copies</text>
      <text class="bold-text fill-bad" v-bind="center" dy="1.4em">remain</text>
      <template #caption>Each node has to check what it receives.</template>
    </FigurePanel>
  </FigurePanels>
</template>
