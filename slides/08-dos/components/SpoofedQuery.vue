<!-- One small query with a forged source address, and the response that it sends to the victim, drawn to scale. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'
import { grid } from '@peerlab/ui/figures'
import { computed } from 'vue'

const {
  factor = 54,
  progress = [1, 1],
  victim = 'you',
} = defineProps<{
  /** The size of the response, as a whole number of queries. */
  factor?: number
  /** How far the query and the response have traveled, from 0 to 1. */
  progress?: readonly [number, number]
  victim?: string
  /** True if the reflector holds back the full response until its token is echoed. */
  isValidating?: boolean
}>()

const nodeX = { attacker: 60, reflector: 500, victim: 1110 }
const rows = { packets: 320, nodes: 350, addresses: 392, notes: 444 }
const nodeRadius = 34
const packetTravel = 150
const minArrowLength = 120

/** Places a packet and the tip of its arrow, `share` of the way through their trip. */
function placeTrip(share: number, { from, to, packetStart }: Record<'from' | 'to' | 'packetStart', number>) {
  const arrowStart = from + minArrowLength
  return { packetX: packetStart + packetTravel * share, arrowX: arrowStart + (to - arrowStart) * share }
}
const queryTrip = computed(() =>
  placeTrip(progress[0], { from: nodeX.attacker, to: nodeX.reflector, packetStart: 130 }),
)
const responseTrip = computed(() =>
  placeTrip(progress[1], { from: nodeX.reflector, to: nodeX.victim, packetStart: 650 }),
)

const columns = computed(() => Math.ceil(Math.sqrt(1.5 * factor)))
const step = computed(() => Math.min(40, 360 / columns.value))
const block = computed(() => ({ width: 0.9 * step.value, height: 0.9 * step.value }))
const response = computed(() =>
  grid(
    factor,
    columns.value,
    { x: (-columns.value * step.value) / 2, y: rows.packets - step.value },
    step.value,
    -step.value,
  ),
)
</script>

<template>
  <SlideFigure
    :height="460"
    :label="`An attacker sends a small query with the victim’s address as its source. The reflector sends the victim a response that’s ${factor} times as large.`"
  >
    <g :transform="`translate(${queryTrip.packetX} 0)`">
      <rect class="fill-bad" :x="-step / 2" :y="rows.packets - step" v-bind="block" />
      <text class="big-text" :y="rows.packets - 64">a small query</text>
    </g>
    <FigureArrow
      kind="attack"
      :x1="nodeX.attacker"
      :y1="rows.nodes"
      :x2="queryTrip.arrowX"
      :y2="rows.nodes"
      :gap="50"
    />
    <text class="big-text fill-bad" x="280" :y="rows.addresses">from: {{ victim }} (forged)</text>
    <template v-if="progress[1] > 0">
      <g :transform="`translate(${responseTrip.packetX} 0)`">
        <rect v-for="(corner, i) of response" :key="i" class="fill-bad" v-bind="{ ...corner, ...block }" />
        <text class="big-text" :y="(response.at(-1)?.y ?? rows.packets) - 24"
          >a response {{ factor }} times as large</text
        >
        <g v-if="isValidating">
          <path class="publisher-ring" d="M-220 80h440v110H-190l-80 110 50-110z" />
          <text class="big-text fill-special" y="126">“Echo this token,</text>
          <text class="big-text fill-special" y="164">and I’ll send the rest”</text>
        </g>
      </g>
      <FigureArrow
        kind="attack"
        :x1="nodeX.reflector"
        :y1="rows.nodes"
        :x2="responseTrip.arrowX"
        :y2="rows.nodes"
        :gap="50"
      />
      <text class="big-text fill-bad" x="798" :y="rows.addresses">to: {{ victim }}</text>
    </template>
    <g v-if="isValidating && progress[1] === 1">
      <text class="bold-text fill-special" x="16" :y="rows.notes" text-anchor="start">never sees the token</text>
      <text class="bold-text fill-special" x="1146" :y="rows.notes" text-anchor="end">never asked, so ignores it</text>
    </g>
    <FigureNode :x="nodeX.attacker" :y="rows.nodes" :r="nodeRadius" tone="bad">attacker</FigureNode>
    <FigureNode :x="nodeX.reflector" :y="rows.nodes" :r="nodeRadius" tone="second">reflector</FigureNode>
    <FigureNode :x="nodeX.victim" :y="rows.nodes" :r="nodeRadius" tone="good"><tspan>{{ victim }}</tspan></FigureNode>
  </SlideFigure>
</template>
