<!-- How three storage networks check that a node still has its data. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, FigureNodes, FigurePanel, FigurePanels } from '@peerlab/ui/components'
import { grid, ring } from '@peerlab/ui/figures'

const pieces = grid(24, 8, { x: 60, y: 212 }, 36)
const challenged = pieces[5]!
const deadlines = ring(48, { x: 186, y: 170 }, 140)
</script>

<template>
  <FigurePanels :columns="3">
    <FigurePanel title="IPFS" label="A node has deleted its pieces, and no auditor asks for them.">
      <text class="soft-text" x="186" y="96">no auditor</text>
      <rect class="area" x="32" y="184" width="308" height="128" rx="10" />
      <FigureNodes :points="pieces" tone="dead" />
      <template #caption>No one audits the nodes. <b>A node that fails faces no penalty</b></template>
    </FigurePanel>
    <FigurePanel title="Storj" label="A satellite requests one randomly chosen part of a node’s data.">
      <rect class="area" x="32" y="184" width="308" height="128" rx="10" />
      <FigureNode :x="challenged.x" :y="52" tone="special" :r="18" />
      <text x="204" y="59" text-anchor="end">satellite</text>
      <FigureArrow kind="question" :x1="challenged.x - 10" :y1="58" :x2="challenged.x - 10" :y2="challenged.y" />
      <FigureArrow :x1="challenged.x + 10" :y1="challenged.y" :x2="challenged.x + 10" :y2="58" />
      <FigureNodes :points="pieces.filter((piece) => piece !== challenged)" tone="good" :r="10" />
      <FigureNode v-bind="challenged" tone="second" :r="17" />
      <template #caption>A satellite requests random data. <b>Repeated failures disqualify a node</b></template>
    </FigurePanel>
    <FigurePanel title="Filecoin" label="A day has 48 deadlines, and each sector must be proven in one of them.">
      <FigureNodes :points="deadlines.slice(1)" :r="6" />
      <FigureNode v-bind="deadlines[0]!" tone="second" :r="12" />
      <FigureArrow :x1="186" :y1="128" :x2="186" :y2="44" :gap="2" />
      <text x="186" y="152">this sector’s proof</text>
      <text class="big-text" x="186" y="200">48 deadlines</text>
      <text x="186" y="228">per day</text>
      <template #caption>The chain audits each sector daily. <b>Failing costs 3.5 days of income per day</b></template>
    </FigurePanel>
  </FigurePanels>
</template>
