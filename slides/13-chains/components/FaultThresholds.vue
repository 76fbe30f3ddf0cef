<!-- Who votes in four chains, and the largest faulty share that each one tolerates. -->
<script setup lang="ts">
import { FigureNodes, FigurePanel, FigurePanels } from '@peerlab/ui/components'
import { grid, ring, spokes } from '@peerlab/ui/figures'

const center = { x: 137, y: 150 }
const fiveOrderers = ring(5, center, 84)
const fourOrderers = ring(4, center, 84)
const everyPair = (nodes: typeof fiveOrderers): string =>
  nodes.map((node, index) => spokes(node, nodes.slice(index + 1))).join('')
const units = grid(100, 10, { x: 29, y: 42 }, 24)
const openChains = [
  { name: 'Ethereum', voters: 'all stakers', limit: 'under a third of the stake', percent: 33 },
  { name: 'Bitcoin', voters: 'all miners', limit: 'under half of the hash rate', percent: 49 },
]
</script>

<template>
  <FigurePanels :columns="4">
    <FigurePanel
      title="Fabric with Raft"
      :height="300"
      label="Two of five known orderers have crashed, and none is malicious."
    >
      <rect class="axis" x="20" y="28" width="234" height="244" rx="10" />
      <path class="way" :d="everyPair(fiveOrderers.slice(2))" />
      <FigureNodes :points="fiveOrderers.slice(0, 2)" tone="dead" :r="19" />
      <FigureNodes :points="fiveOrderers.slice(2)" tone="good" :r="19" />
      <template #caption>Voters: known orderers <b>Tolerates crash faults only</b></template>
    </FigurePanel>
    <FigurePanel title="Fabric with SmartBFT" :height="300" label="One of four known orderers is Byzantine.">
      <rect class="axis" x="20" y="28" width="234" height="244" rx="10" />
      <path class="attack" :d="spokes(fourOrderers[0]!, fourOrderers.slice(1))" />
      <path class="way" :d="everyPair(fourOrderers.slice(1))" />
      <FigureNodes :points="fourOrderers.slice(0, 1)" tone="bad" :r="21" />
      <FigureNodes :points="fourOrderers.slice(1)" tone="good" :r="19" />
      <template #caption>Voters: known orderers <b>Tolerates under a third Byzantine</b></template>
    </FigurePanel>
    <FigurePanel
      v-for="{ name, voters, limit, percent } of openChains"
      :key="name"
      :title="name"
      :height="300"
      :label="`An attacker holds ${percent} of 100 shares.`"
    >
      <FigureNodes :points="units.slice(0, percent)" tone="bad" :r="9" />
      <FigureNodes :points="units.slice(percent)" tone="good" :r="8" />
      <template #caption><span>Voters: {{ voters }}</span> <b>Tolerates {{ limit }}</b></template>
    </FigurePanel>
  </FigurePanels>
</template>
