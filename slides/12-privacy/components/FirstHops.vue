<!-- The first hops of a new transaction in Bitcoin and Monero. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, FigureNodes, FigurePanel, FigurePanels } from '@peerlab/ui/components'
import { grid, polyline } from '@peerlab/ui/figures'

const sender = { x: 44, y: 170 }
const delayed = [
  { x: 200, y: 44 },
  { x: 330, y: 96 },
  { x: 160, y: 170 },
  { x: 300, y: 240 },
  { x: 150, y: 296 },
]
const recipients = grid(3, 1, { x: 330, y: 80 }, 90)
const stem = [sender, { x: 104, y: 110 }, { x: 170, y: 210 }, { x: 240, y: 160 }]
const fluff = grid(4, 1, { x: 334, y: 56 }, 70)
</script>

<template>
  <FigurePanels :columns="3">
    <FigurePanel
      title="Bitcoin, by default"
      label="The sender announces a transaction directly to all of its peers, each after a different delay."
    >
      <FigureArrow v-for="{ x, y } of delayed" :key="y" :x1="sender.x" :y1="sender.y" :x2="x" :y2="y" />
      <FigureNodes :points="delayed" tone="good" :r="14" />
      <FigureNode v-bind="sender" tone="special">you</FigureNode>
      <template #caption><b>To all peers</b> after random delays</template>
    </FigurePanel>
    <FigurePanel
      title="Bitcoin Core 31, opt-in"
      label="The sender reaches a few random peers through an anonymity network."
    >
      <FigureArrow
        v-for="{ x, y } of recipients"
        :key="y"
        kind="question"
        :x1="sender.x"
        :y1="sender.y"
        :x2="x"
        :y2="y"
      />
      <rect class="fill-second" x="116" y="70" width="140" height="200" rx="14" />
      <text class="inverse-text" x="186" y="177">Tor or I2P</text>
      <FigureNodes :points="recipients" tone="good" :r="14" />
      <FigureNode v-bind="sender" tone="special">you</FigureNode>
      <template #caption><b>Through Tor or I2P</b> over short-lived connections</template>
    </FigurePanel>
    <FigurePanel
      title="Monero"
      label="The transaction passes through one peer at a time before a distant peer broadcasts it."
    >
      <path class="question" :d="polyline(stem)" />
      <FigureArrow v-for="{ x, y } of fluff" :key="y" :x1="240" :y1="160" :x2="x" :y2="y" :gap="20" />
      <FigureNodes :points="[...stem.slice(1), ...fluff]" tone="good" :r="14" />
      <FigureNode v-bind="sender" tone="special">you</FigureNode>
      <text x="150" y="312">stem</text>
      <text x="316" y="312">fluff</text>
      <template #caption><b>Along a Dandelion++ stem</b> and then to everyone</template>
    </FigurePanel>
  </FigurePanels>
</template>
