<!-- The title slide's figure: a message spreading through a network that extends beyond the slide. -->
<script setup lang="ts">
import { layOutNetwork } from './network.ts'
import type { Point } from './network.ts'

const { peers, links, packets } = layOutNetwork({
  seed: 7,
  peers: 72,
  width: 1380,
  height: 800,
  // An elliptical boundary keeps the nodes clear of the title on the left.
  inside: ({ x, y }: Point) => Math.hypot((x - 1180) / 560, (y - 400) / 520) < 1,
  publisherAt: { x: 960, y: 410 },
  hops: 3,
  deadEvery: 19,
})
</script>

<template>
  <svg
    class="network-figure"
    viewBox="50 40 1280 720"
    role="img"
    aria-label="A message spreads through a network. It has reached the peers near its publisher, but not the ones farther away."
  >
    <line v-for="([a, b], index) of links" :key="index" class="figure-link" :x1="a.x" :y1="a.y" :x2="b.x" :y2="b.y" />
    <g v-for="(packet, index) of packets" :key="index" :transform="`translate(${packet.x} ${packet.y})`">
      <path v-if="packet.duplicate" class="figure-duplicate" d="M0-8 8 0 0 8-8 0z" />
      <circle v-else class="figure-packet" r="6" />
    </g>
    <g
      v-for="(peer, index) of peers"
      :key="index"
      :class="`is-${peer.state}`"
      :transform="`translate(${peer.x} ${peer.y})`"
    >
      <path v-if="peer.state === 'dead'" d="M-9-9 9 9M-9 9 9-9" />
      <circle v-else r="13" />
      <circle v-if="peer.state === 'publisher'" class="figure-publisher" r="24" />
    </g>
  </svg>
</template>

<style scoped>
.network-figure {
  width: 100%;
  height: 100%;
}

.figure-link {
  stroke: var(--hairline);
  stroke-width: 2;
}

.figure-packet {
  fill: var(--tone-good);
}

.figure-duplicate {
  fill: var(--tone-bad);
}

.is-idle {
  fill: var(--paper);
  stroke: var(--idle);
  stroke-width: 3.5;
}

.is-informed {
  fill: var(--tone-good);
}

.is-publisher {
  fill: var(--tone-special);
}

.is-dead {
  fill: none;
  stroke: var(--idle);
  stroke-width: 4.5;
}

.figure-publisher {
  fill: none;
  stroke: var(--tone-special);
  stroke-width: 3.5;
}
</style>
