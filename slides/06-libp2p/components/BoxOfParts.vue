<!-- The layers of libp2p and their interchangeable modules, with one node's selection highlighted. -->
<script setup lang="ts">
import { SlideFigure } from '@peerlab/ui/components'

const rows = [
  { layer: 'protocol', chosen: ['ping', 'identify', 'kad-dht'], others: ['GossipSub', 'your own'] },
  { layer: 'muxer', chosen: ['yamux'], others: ['QUIC streams'] },
  { layer: 'security', chosen: ['Noise'], others: ['TLS 1.3', 'QUIC’s TLS'] },
  { layer: 'transport', chosen: ['TCP'], others: ['QUIC', 'WebSocket', 'WebRTC', 'WebTransport'] },
]
const gap = 8

/** Fills `span` pixels with one box per name, giving longer names more room. */
function layOut(names: readonly string[], left: number, span: number, isChosen: boolean) {
  const weigh = (some: readonly string[]): number => some.reduce((sum, { length }) => sum + length + 4, 0)
  const unit = (span + gap) / weigh(names)
  return names.map((name, i) => ({
    name,
    isChosen,
    x: left + unit * weigh(names.slice(0, i)),
    width: unit * weigh([name]) - gap,
  }))
}
</script>

<template>
  <SlideFigure
    :height="490"
    label="Four layers, each with several interchangeable modules. One node uses TCP as its transport, Noise for security, yamux as its stream multiplexer, and the ping, identify, and kad-dht protocols."
  >
    <rect class="way" x="156" y="4" width="380" height="476" rx="18" />
    <text class="big-text fill-good" x="346" y="48">one node’s picks</text>
    <text class="big-text soft-text" x="866" y="48">other options</text>
    <g v-for="({ layer, chosen, others }, row) of rows" :key="layer" :transform="`translate(0 ${72 + 102 * row})`">
      <text class="big-text" y="53" text-anchor="start">{{ layer }}</text>
      <g
        v-for="{ name, isChosen, x, width } of [...layOut(chosen, 170, 352, true), ...layOut(others, 564, 604, false)]"
        :key="name"
      >
        <rect :class="isChosen ? 'fill-good' : 'area'" :x :width height="88" rx="10" />
        <text :class="{ 'inverse-text': isChosen }" :x="x + width / 2" y="53">{{ name }}</text>
      </g>
    </g>
  </SlideFigure>
</template>
