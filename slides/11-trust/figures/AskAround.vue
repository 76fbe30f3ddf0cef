<!-- The reader takes over storage nodes, and the buyer takes the newest valid record among the first responses. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure, PacketTrail, PictureIcon, TapTarget } from '@peerlab/ui/components'
import { Tween, useLive } from '@peerlab/ui/figures'
import { computed, ref, shallowRef } from 'vue'
import { current, forged, listings, newestValid, stale, whole } from './listings.ts'
import MarketScene from './MarketScene.vue'
import PriceTag from './PriceTag.vue'

const latencies = [70, 20, 140, 40]
const opening = [current, stale, current, current]
const goalQuorum = 3
const served = shallowRef(opening)
const quorum = ref(goalQuorum)
const { model, act, reset } = useLive(() => {
  served.value = opening
  quorum.value = goalQuorum
  return new Tween()
})
const deadline = computed(() => latencies.toSorted((a, b) => a - b)[quorum.value - 1]!)
const isInTime = (node: number): boolean => latencies[node]! <= deadline.value
const responses = computed(() => served.value.filter((_, node) => isInTime(node)))
const belief = computed(() => newestValid(responses.value))

// The storage nodes are stacked around x = 0, between the buyer at -edge and the seller at +edge.
const card = { left: -64, right: 66, height: 74, tagX: -28, serverX: 35 }
const sides = { captionY: 144, tagY: 186 }
const rowY = (node: number): number => 66 + 80 * node
const cardBox = (node: number) => ({
  x: card.left,
  y: rowY(node) - 36,
  width: card.right - card.left,
  height: card.height,
})
const sellerPort = (node: number, edge: number) => ({ x: edge - 34, y: 171 + 10 * node })
const buyerPort = (node: number, edge: number) => ({ x: 36 - edge, y: 162 + 16 * node })

function change(node: number): void {
  const cycle = [current, stale, forged, current]
  served.value = served.value.with(node, cycle[cycle.indexOf(served.value[node]!) + 1]!)
  act((read) => read.play())
}

const status = computed(() => {
  if (belief.value === undefined) return 'Every signature is bad, so the buyer believes nothing.'
  if (belief.value === stale)
    return `The buyer believes €5. No honest response arrived in the ${deadline.value} ms that it waited.`
  if (responses.value.includes(forged))
    return 'The forged v3 fails its signature check, so the buyer still believes €8.'
  if (responses.value.includes(stale))
    return 'The buyer still believes €8. One v2 beats any number of v1s. Tap a node to make it replay, and again to make it forge.'
  return 'Only honest responses arrive in time. Tap a node’s record to replay the old one, and again to forge one.'
})
</script>

<template>
  <LiveFigure
    goal="Fool a buyer who waits for three responses"
    :status
    :is-done="belief === stale && quorum >= goalQuorum"
    @reset="reset"
  >
    <template #default="{ width, isNarrow }">
      <MarketScene
        v-slot="{ edge }"
        :width
        :height="352"
        middle="storage nodes"
        label="Four nodes answer a buyer’s request for the listing"
      >
        <g v-for="(listing, node) of served" :key="node">
          <PacketTrail
            :from="sellerPort(node, edge)"
            :to="{ x: card.right, y: rowY(node) }"
            :tone="listing === current ? 'second' : 'idle'"
            :is-dropped="listing !== current"
            :scale="0.7"
          />
          <PacketTrail
            :from="{ x: card.left + 2, y: rowY(node) }"
            :to="buyerPort(node, edge)"
            :tone="isInTime(node) ? listings[listing]!.tone : 'idle'"
            :progress="Math.min(1, (model.progress * deadline) / latencies[node]!)"
            :scale="isNarrow ? 1 : 1.3"
          />
          <rect :class="listing === current ? 'area' : 'attack-area'" v-bind="cardBox(node)" rx="10" />
          <PriceTag :x="card.tagX" :y="rowY(node)" :splice="whole(listing)" :is-rejected="listing === forged" />
          <PictureIcon
            shape="server"
            :tone="listing === current ? 'idle' : 'bad'"
            :x="card.serverX"
            :y="rowY(node) - 12"
          />
          <text :x="card.serverX" :y="rowY(node) + 24">{{ isInTime(node) ? `${latencies[node]} ms` : 'late' }}</text>
          <TapTarget
            :label="`Node ${node + 1}, ${latencies[node]} ms away, serves v${listings[listing]!.sequence}`"
            @press="change(node)"
          >
            <rect v-bind="cardBox(node)" fill="transparent" />
          </TapTarget>
        </g>
        <text :x="edge" :y="sides.captionY">signed</text>
        <PriceTag :x="edge" :y="sides.tagY" :splice="whole(current)" />
        <text :x="-edge" :y="sides.captionY">believes</text>
        <PriceTag v-if="belief !== undefined && model.isIdle" :x="-edge" :y="sides.tagY" :splice="whole(belief)" />
        <text v-else class="big-text" :x="-edge" :y="sides.tagY + 10">?</text>
      </MarketScene>
    </template>
    <template #controls>
      <FigureChoice
        v-model="quorum"
        label="Buyer waits for"
        :options="[1, 2, 3, 4].map((count) => [count, `${count}`] as const)"
      />
    </template>
  </LiveFigure>
</template>
