<!-- Who uploads in four real systems, and what takes over when peers fail. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, FigureNodes, FigurePanel, FigurePanels } from '@peerlab/ui/components'
import { grid, ring, spokes } from '@peerlab/ui/figures'

const center = { x: 137, y: 170 }
const swarm = ring(7, center, 106)
const server = { x: 137, y: 56 }
const viewers = grid(3, 3, { x: 57, y: 254 }, 80)
const gateway = { x: 137, y: 172 }
const players = ring(4, center, 96)
</script>

<template>
  <FigurePanels :columns="4">
    <FigurePanel title="BitTorrent" label="A peer uploads to four of its seven neighbors. There is no server.">
      <path class="link" :d="spokes(center, swarm.slice(4))" />
      <FigureArrow
        v-for="({ x, y }, index) of swarm.slice(0, 4)"
        :key="index"
        :x1="center.x"
        :y1="center.y"
        :x2="x"
        :y2="y"
        :gap="20"
      />
      <FigureNodes :points="[center, ...swarm]" tone="good" :r="14" />
      <template #caption><b>All peers upload</b> 4 slots, rechoked every 10&nbsp;s</template>
    </FigurePanel>
    <FigurePanel
      title="Akamai NetSession"
      label="Peers supply about three quarters of a download, and the CDN supplies the rest."
    >
      <path class="way" :d="spokes({ x: 110, y: 226 }, grid(4, 4, { x: 38, y: 84 }, 44))" />
      <FigureNodes :points="grid(4, 4, { x: 38, y: 84 }, 44)" tone="good" :r="14" />
      <text x="104" y="46">peers</text>
      <text x="226" y="46">CDN</text>
      <FigureNode :x="226" :y="84" tone="special" />
      <path class="question" d="M226 106V226" />
      <rect class="fill-good" x="20" y="226" width="176" height="52" />
      <rect class="fill-special" x="198" y="226" width="56" height="52" />
      <text class="soft-text" x="137" y="312">one download</text>
      <template #caption><b>Peers, then the CDN</b> 70–80% offload</template>
    </FigurePanel>
    <FigurePanel
      title="Google Meet eCDN"
      label="One copy of a stream enters an office, where viewers pass it to each other."
    >
      <rect class="area" x="20" y="134" width="234" height="186" rx="10" />
      <FigureNode v-bind="server" tone="special" :r="18" />
      <FigureArrow :x1="server.x" :y1="server.y + 4" :x2="gateway.x" :y2="gateway.y" />
      <FigureArrow v-for="{ x, y } of viewers" :key="x" :x1="gateway.x" :y1="gateway.y" :x2="x" :y2="y" :gap="20" />
      <FigureNodes :points="[gateway, ...viewers]" tone="good" :r="14" />
      <text class="soft-text" x="137" y="304">one office</text>
      <template #caption><b>Viewers in one office</b> A tracker forms groups</template>
    </FigurePanel>
    <FigurePanel title="Warframe" label="The hosting player leaves, and another player becomes the host.">
      <path class="formula" :d="spokes(players[0]!, players.slice(1))" />
      <path class="way" :d="spokes(players[2]!, [players[1]!, players[3]!])" />
      <FigureNode v-bind="players[0]!" tone="dead" :r="18" />
      <FigureNodes :points="[players[1]!, players[3]!]" tone="good" :r="14" />
      <FigureNode v-bind="players[2]!" tone="special" :r="18" />
      <text x="137" y="42">old host</text>
      <text x="137" y="316">new host</text>
      <template #caption><b>One player uploads</b> Another player takes over if the host leaves</template>
    </FigurePanel>
  </FigurePanels>
</template>
