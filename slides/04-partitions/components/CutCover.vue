<!-- The cover figure: a network partitioned into two halves. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'
import { layOutNetwork, type Point } from '@peerlab/ui/figures'

/** The partition line is slightly slanted, and the layout keeps peers away from it. */
const cutAt = (y: number): number => 1010 + 0.16 * (y - 400)
const isFar = ({ x, y }: Point): boolean => x > cutAt(y)
const { peers, links } = layOutNetwork({
  seed: 11,
  peers: 64,
  width: 1380,
  height: 800,
  // A wide arc on the left keeps the network clear of the title.
  inside: ({ x, y }: Point) => Math.hypot((x - 1180) / 560, (y - 400) / 520) < 1 && Math.abs(x - cutAt(y)) > 46,
  publisherAt: { x: 820, y: 410 },
  hops: 0,
  deadEvery: 1000,
})
const intact = links.filter(([a, b]) => isFar(a) === isFar(b))
/** A link that crosses the partition is drawn as two stubs. */
const broken = links
  .filter(([a, b]) => isFar(a) !== isFar(b))
  .flatMap(([a, b]) => [
    { x1: a.x, y1: a.y, x2: a.x + 0.34 * (b.x - a.x), y2: a.y + 0.34 * (b.y - a.y) },
    { x1: b.x, y1: b.y, x2: b.x + 0.34 * (a.x - b.x), y2: b.y + 0.34 * (a.y - b.y) },
  ])
</script>

<template>
  <svg
    class="figure cut-cover"
    viewBox="50 40 1280 720"
    role="img"
    aria-label="A partitioned network. Peers have links within their own side, but none to the other side."
  >
    <line v-for="([a, b], i) of intact" :key="i" class="quiet" :x1="a.x" :y1="a.y" :x2="b.x" :y2="b.y" />
    <line v-for="(piece, i) of broken" :key="`b${i}`" class="quiet" v-bind="piece" stroke-dasharray="7 7" />
    <line class="attack" :x1="cutAt(30)" y1="30" :x2="cutAt(770)" y2="770" stroke-dasharray="18 13" />
    <FigureNode
      v-for="(peer, i) of peers"
      :key="`p${i}`"
      :x="peer.x"
      :y="peer.y"
      :r="isFar(peer) ? 11 : 13"
      :tone="isFar(peer) ? 'special' : 'second'"
    />
  </svg>
</template>

<style scoped>
.cut-cover {
  width: 100%;
  height: 100%;
}

.quiet {
  stroke: var(--hairline);
  stroke-width: 2;
}
</style>
