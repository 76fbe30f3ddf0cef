<!-- The network in `NodeJourney`, with the current problem in orange and the earlier solutions in place. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { computed } from 'vue'
import { polyline, spokes, type Point } from '../figure-points.ts'
import FigureArrow from '../FigureArrow.vue'
import FigureNode from '../FigureNode.vue'
import PictureIcon from '../live/PictureIcon.vue'
import { isAfter, type JourneyStage } from './node-journey.ts'

const { stage, nodeEdge } = defineProps<{
  stage: JourneyStage
  /** The x coordinate at which connections meet your node. */
  nodeEdge: number
}>()

const peerX = 790
const lockX = 496
const wireLabelX = 672
const partitionX = 965
const router = { x: 550, width: 26, top: 38, height: 460, opening: 30 }

const you = { x: nodeEdge - 66, y: 78 }
const bob = { x: peerX, y: you.y }
const carol = { x: peerX, y: 170 }
const attacker = { x: peerX, y: 262 }
const newcomer = { x: peerX, y: 362 }
const bootnode = { x: peerX, y: 450 }
const near = { top: { x: 905, y: 120 }, middle: { x: 895, y: 260 }, bottom: { x: 915, y: 400 } }
const far = { top: { x: 1025, y: 160 }, middle: { x: 1015, y: 300 }, bottom: { x: 1060, y: 430 } }
const producer = { x: 1115, y: 270 }

const peers = [bob, carol, attacker]
const others = [...peers, ...Object.values(near), ...Object.values(far)]
const links = [
  spokes(near.top, [bob, carol, near.middle]),
  spokes(near.middle, [carol, attacker, near.bottom]),
  spokes(near.bottom, [bootnode]),
  spokes(far.middle, [far.top, far.bottom, producer]),
  spokes(producer, [far.top]),
].join('')
const crossings = polyline([near.top, far.top]) + polyline([near.bottom, far.bottom])

const route = [producer, far.top, near.top, bob, you]
const hopsByStage = { start: 0, discovery: 0, gossip: 0, partitions: 1, eclipse: 2, libp2p: 3, nat: 3, dos: 3, end: 4 }
const traveled = computed(() => route.slice(0, hopsByStage[stage] + 1))
const block = computed(() => {
  const holder = traveled.value.at(-1)!
  return holder === you ? you : { x: holder.x, y: holder.y - 50 }
})

const hasSolved = (job: JourneyStage): boolean => isAfter(stage, job)
const connected = computed(() => {
  if (hasSolved('nat')) return [...peers, newcomer]
  return hasSolved('discovery') ? peers : []
})
const floodXs = Array.from({ length: 7 }, (_, i) => peerX - 44 - 25 * i)

function nodeTone(node: Point): Tone {
  if (node === attacker && hasSolved('eclipse')) return 'bad'
  const isOnFarSide = node.x > partitionX
  return traveled.value.includes(node) || (isOnFarSide && hasSolved('gossip')) ? 'good' : 'idle'
}
</script>

<template>
  <g>
    <path class="link" :d="links" />
    <path v-if="stage !== 'partitions'" class="link" :d="crossings" />

    <g v-if="hasSolved('libp2p')">
      <text :class="stage === 'nat' ? 'bold-text fill-bad' : 'soft-text'" :x="router.x + router.width / 2" y="26">
        your router
      </text>
      <rect class="fill-idle" :x="router.x" :y="router.top" :width="router.width" :height="router.height" />
      <path
        v-for="{ y } of connected"
        :key="y"
        :d="`M${router.x - 1} ${y}h${router.width + 2}`"
        stroke="var(--paper)"
        :stroke-width="router.opening"
      />
      <FigureNode v-bind="newcomer" :r="18">newcomer</FigureNode>
    </g>

    <path v-for="{ x, y } of connected" :key="y" class="connection" :d="`M${nodeEdge} ${y}H${x - 18}`" />
    <path class="way route" :d="polyline(traveled)" />
    <g v-if="hasSolved('libp2p')">
      <PictureIcon v-for="{ y } of connected" :key="y" shape="lock" tone="second" :x="lockX" :y="y - 6" :scale="1.2" />
    </g>

    <FigureNode v-for="(node, i) of others" :key="i" v-bind="node" :r="18" :tone="nodeTone(node)" />
    <FigureNode v-bind="producer" :r="18" tone="good">producer</FigureNode>
    <FigureNode v-if="stage === 'start'" v-bind="bootnode" :r="18" />
    <FigureNode v-else v-bind="bootnode" :r="18" tone="special">bootnode</FigureNode>

    <g v-if="hasSolved('eclipse')">
      <text :x="bob.x" :y="bob.y + 44">Bob</text>
      <text :x="carol.x" :y="carol.y + 44">Carol</text>
      <text :x="attacker.x" :y="attacker.y + 44">attacker</text>
      <text v-for="{ y } of [bob, carol]" :key="y" class="fill-second" :x="wireLabelX" :y="y + 30">anchor</text>
    </g>
    <g v-if="hasSolved('nat')">
      <FigureNode v-for="x of floodXs" :key="x" :x :y="attacker.y" :r="9" tone="bad" />
    </g>

    <g class="problem">
      <text v-if="stage === 'start'" :x="(nodeEdge + peerX) / 2" :y="attacker.y">no connections</text>
      <template v-else-if="stage === 'discovery'">
        <FigureArrow kind="attack" :x1="nodeEdge - 26" :x2="bootnode.x" :y1="bootnode.y" :y2="bootnode.y" :gap="28" />
        <text :x="(nodeEdge + peerX) / 2 - 12" :y="bootnode.y - 18">your only address</text>
      </template>
      <template v-else-if="stage === 'gossip'">
        <path class="attack" :d="polyline(route.slice(0, -1))" stroke-dasharray="8 7" />
        <text :x="far.top.x" :y="bob.y">who passes it on?</text>
      </template>
      <template v-else-if="stage === 'partitions'">
        <path class="attack" :d="`M${partitionX} 50${'l-10 22l10 22'.repeat(10)}`" />
        <text :x="partitionX" y="34">partition</text>
      </template>
      <template v-else-if="stage === 'eclipse'">
        <text v-for="{ y } of peers" :key="y" :x="wireLabelX" :y="y - 14">honest?</text>
      </template>
      <text v-else-if="stage === 'libp2p'" :x="wireLabelX - 40" :y="bob.y - 14">really Bob?</text>
      <template v-else-if="stage === 'nat'">
        <FigureArrow kind="attack" :x1="newcomer.x" :x2="router.x + 4" :y1="newcomer.y" :y2="newcomer.y" />
        <text :x="wireLabelX" :y="newcomer.y - 14">dropped</text>
      </template>
      <template v-else-if="stage === 'dos'">
        <path
          class="fill-bad"
          :d="`M${nodeEdge} ${attacker.y}l64-44v31H${router.x + router.width}v26H${nodeEdge + 64}v31z`"
        />
        <text :x="wireLabelX" :y="attacker.y - 20">requests</text>
      </template>
    </g>
    <g v-if="stage === 'end'">
      <rect class="fill-second" :x="nodeEdge + 2" :y="attacker.y - 24" width="88" height="48" rx="8" />
      <text class="inverse-text" :x="lockX" :y="attacker.y + 8">limit</text>
    </g>

    <rect v-if="stage !== 'end'" class="formula" :x="you.x - 48" :y="you.y - 22" width="96" height="44" rx="8" />
    <g class="block" :transform="`translate(${block.x} ${block.y})`">
      <rect x="-48" y="-22" width="96" height="44" rx="8" fill="var(--ink)" />
      <text class="inverse-text" y="8">block</text>
    </g>
  </g>
</template>

<style scoped>
.connection {
  stroke: var(--ink);
  stroke-width: 3;
}
.way.route {
  stroke-width: 7;
}
.problem text {
  fill: var(--tone-bad);
  font-family: var(--font-heading);
  font-size: 30px;
  font-weight: 700;
}
</style>
