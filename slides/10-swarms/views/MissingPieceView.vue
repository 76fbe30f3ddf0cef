<!-- A grid with one column per peer and one row per piece, in which the missing piece appears as an empty row. -->
<script setup lang="ts">
import type { MissingPieceHistory } from '@peerlab/engine/scenarios'
import { ViewFrame } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { swarmAt } from './swarm-history.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

/** The space reserved for the labels on the left, at the top, and at the bottom. */
const labelSize = 36

const none: MissingPieceHistory = { size: 0, waiting: 0, pieces: 1, missing: 0, events: [] }
const history = useHistory<MissingPieceHistory>(player)
const swarm = computed(() => swarmAt(history.value ?? none, player.readout.value))
const peers = computed(() => swarm.value.peers)
const missing = computed(() => history.value?.missing ?? 0)
const holders = computed(() => peers.value.filter(({ has }) => has[missing.value]).length)

function layout(width: number, height: number) {
  const pieces = history.value?.pieces ?? 1
  // Leave room for growth, so that a swarm that recovers has about the same scale as one that doesn't.
  const column = (width - labelSize - 6) / Math.max(swarm.value.most, 1.4 * (history.value?.waiting ?? 0), 20)
  const row = (height - 2 * labelSize) / (pieces + 0.6)
  /** The missing piece gets its own row at the bottom, set apart from the others. */
  const gap = (pieces - 0.4) * row
  const y = (piece: number): number =>
    piece === missing.value ? gap : (piece > missing.value ? piece - 1 : piece) * row
  const w = column > 4 ? column - 1.5 : column
  const h = row - 3
  /** A single path, because there can be thousands of cells. */
  const held = peers.value
    .flatMap(({ has }, i) =>
      has.map((isOwned, piece) => (isOwned ? `M${i * column} ${y(piece)}h${w}v${h}h${-w}z` : '')),
    )
    .join('')
  return { row, gap, width: peers.value.length * column, held }
}

/** Gives the missing piece to the peer in the clicked column, accounting for the slide's scale. */
function give(event: MouseEvent): void {
  const { left, width } = (event.currentTarget as Element).getBoundingClientRect()
  const peer = peers.value[Math.floor((peers.value.length * (event.clientX - left)) / width)]
  if (peer !== undefined) player.perform('give', { node: peer.node })
}
</script>

<template>
  <ViewFrame
    v-slot="{ height, plan }"
    :label="`${peers.length - holders} of ${peers.length} peers lack the same piece.`"
    :layout="layout"
  >
    <g :transform="`translate(${labelSize} ${labelSize})`">
      <text class="soft-text" y="-10">one column per peer →</text>
      <text class="soft-text" transform="rotate(-90)" :x="-plan.gap / 2" y="-14" text-anchor="middle"
        >pieces that it has</text
      >
      <path class="fill-good" :d="plan.held" />
      <rect class="gap" x="-4" :y="plan.gap - 4" :width="plan.width + 7" :height="plan.row + 5" />
      <text class="of-bad bold-text" :y="plan.gap + plan.row + 30">
        {{
          holders === 0
            ? 'only the seed has this piece'
            : `${holders} ${holders === 1 ? 'peer has' : 'peers have'} this piece`
        }}
      </text>
      <rect class="peers" :width="plan.width" :height="height" @click="give" />
    </g>
  </ViewFrame>
</template>

<style scoped>
.peers {
  cursor: pointer;
  fill: transparent;
}
.gap {
  fill: none;
  stroke: var(--tone-bad);
  stroke-width: 4;
}
</style>
