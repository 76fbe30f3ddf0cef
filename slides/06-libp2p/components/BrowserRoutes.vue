<!-- Which transports get from a web page to a libp2p node. -->
<script setup lang="ts">
import { FigureNode, SlideFigure } from '@peerlab/ui/components'

const routes = [
  { name: '1. Secure WebSocket', upgrade: '+ Noise + yamux' },
  { name: '2. WebRTC Direct', upgrade: '+ Noise' },
  { name: 'WebTransport', upgrade: '+ Noise', obstacle: 'draft versions differ' },
  { name: 'TCP', upgrade: '+ Noise or TLS + yamux', obstacle: 'a page can’t open raw TCP' },
  { name: 'QUIC', upgrade: 'needs no upgrade', obstacle: 'a page can’t open raw QUIC' },
]
</script>

<template>
  <SlideFigure
    label="Secure WebSocket and WebRTC Direct reach the node. WebTransport is unreliable, and a page can’t use TCP or QUIC."
  >
    <rect class="idle" x="2" y="2" width="170" height="486" rx="14" />
    <path class="axis" d="M2 46H172" />
    <circle v-for="i of 3" :key="i" class="fill-idle" :cx="22 * i" cy="24" r="6" />
    <text class="big-text" x="87" y="256">browser</text>
    <rect class="idle" x="1016" y="2" width="150" height="486" rx="14" />
    <text class="big-text" x="1091" y="256">node</text>
    <g
      v-for="({ name, upgrade, obstacle }, row) of routes"
      :key="name"
      :transform="`translate(174 ${60 + 98 * row})`"
      text-anchor="start"
    >
      <template v-if="obstacle">
        <path class="formula" d="M0 14H440" />
        <FigureNode :x="460" :y="14" tone="dead" />
        <text class="soft-text" x="490" y="22">{{ obstacle }}</text>
      </template>
      <path v-else class="fill-good" d="M0-46H800l38 38-38 38H0z" />
      <text :class="obstacle ? 'soft-text' : 'inverse-text'" x="24"
        ><tspan class="big-text">{{ name }}</tspan> <tspan dx="10">{{ upgrade }}</tspan></text
      >
    </g>
  </SlideFigure>
</template>
