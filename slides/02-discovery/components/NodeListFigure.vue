<!-- A DNS node list (EIP-1459): a hash tree with a signed root and ENRs as leaves. One lookup path is highlighted. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'

const width = 190
const height = 80
const root = { x: 250, y: 300, name: 'signed root', content: 'tree hash' }
const branches = [200, 400].map((y) => ({ x: 600, y, name: 'branch', content: 'record hashes', parent: root }))
const records = branches.flatMap((parent) =>
  [-50, 50].map((dy) => ({ x: 950, y: parent.y + dy, name: 'node record', content: 'key, IP, port', parent })),
)
const queries = [
  { x1: 84, y1: root.y, to: root },
  { x1: root.x + width, y1: root.y, to: branches[0]! },
  { x1: branches[0]!.x + width, y1: branches[0]!.y, to: records[0]! },
]
/** A sheet of paper with a folded corner. */
const sheet = `M0 ${-height / 2}h${width - 18}l18 18v${height - 18}H0zm${width - 18} 0v18h18`
</script>

<template>
  <SlideFigure
    :height="520"
    label="The client has a domain and a key. Three DNS queries lead from the domain to a signed root, then a branch, and then a node record."
  >
    <rect class="fill-special" x="220" y="10" width="948" height="505" rx="16" opacity="0.1" />
    <text class="huge-text fill-special" x="694" y="72">1 signature covers all of this</text>
    <path
      v-for="{ x, y, parent } of [...branches, ...records]"
      :key="y"
      class="link"
      :d="`M${parent.x + width} ${parent.y}L${x} ${y}`"
    />
    <g v-for="({ x1, y1, to }, i) of queries" :key="i">
      <FigureArrow :x1 :y1 :x2="to.x" :y2="to.y" :gap="4" />
      <text class="bold-text fill-good" :x="x1 + 66" :y="(y1 + to.y) / 2 - 30">query {{ i + 1 }}</text>
    </g>
    <g v-for="entry of [root, ...branches, ...records]" :key="entry.y" :transform="`translate(${entry.x} ${entry.y})`">
      <path :class="entry === root ? 'fill-special' : 'idle'" :d="sheet" stroke-linejoin="round" />
      <text :class="entry === root ? 'inverse-text' : 'bold-text'" :x="width / 2" y="-6">{{ entry.name }}</text>
      <text :class="entry === root ? 'inverse-text' : 'soft-text'" :x="width / 2" y="24">{{ entry.content }}</text>
    </g>
    <FigureNode :x="58" :y="root.y" :r="22" tone="good" />
    <g text-anchor="start">
      <text class="bold-text" y="356">your node</text>
      <text class="soft-text" y="386">has the domain</text>
      <text class="soft-text" y="416">and public key</text>
    </g>
  </SlideFigure>
</template>
