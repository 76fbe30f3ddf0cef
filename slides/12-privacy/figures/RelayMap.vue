<!-- A circuit from you to a site. The request loses one ring of encryption at each relay. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { PacketTrail, PictureIcon, TapTarget } from '@peerlab/ui/components'
import { colorOf, polyline, type Point } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { linkPoints, middleY, positionOf, relays } from './relays.ts'

const {
  width,
  circuit,
  exposed,
  progress = 1,
} = defineProps<{
  width: number
  circuit: readonly string[]
  /** The relays that are known to be the attacker's. */
  exposed: readonly string[]
  /** How far the request has traveled, from 0 to 1. */
  progress?: number
}>()
defineEmits<{ press: [relay: string] }>()

const at = (name: string): Point => positionOf(name, width)
/** Where an envelope rests on its link. That's short of the middle, where links cross. */
const restingShare = 0.3
/** The number of a link's last points that its arrowhead replaces. */
const tipPoints = 4

const hops = computed(() =>
  [...circuit, 'site'].flatMap((to, i) => {
    const share = Math.min(1, progress * (circuit.length + 1) - i)
    if (share <= 0) return []
    const link = linkPoints(circuit[i - 1] ?? 'you', to, width)
    const points = link.slice(0, Math.max(tipPoints + 1, Math.round(share * link.length)))
    const shaft = points.slice(0, -tipPoints)
    const tip = { from: shaft.at(-1)!, to: points.at(-1)! }
    const onion = share < 1 ? tip.to : link[Math.round(restingShare * link.length)]!
    return { shaft, tip, onion, layers: circuit.length - i }
  }),
)

function relayTone(relay: string): Tone {
  if (exposed.includes(relay)) return 'bad'
  return circuit.includes(relay) ? 'good' : 'idle'
}
</script>

<template>
  <ellipse
    class="area"
    opacity="0.5"
    :cx="width / 2"
    :cy="middleY"
    :rx="width / 2 - at('you').x"
    :ry="middleY - at('E').y"
  />
  <g v-for="({ shaft, tip }, i) of hops" :key="i">
    <path :d="polyline(shaft)" fill="none" stroke="var(--tone-good)" stroke-width="2.5" />
    <PacketTrail v-bind="tip" tone="good" />
  </g>
  <PictureIcon shape="laptop" tone="special" v-bind="at('you')" :scale="1.2" is-filled>you</PictureIcon>
  <PictureIcon shape="shop" tone="second" v-bind="at('site')" :scale="1.2">site</PictureIcon>
  <TapTarget
    v-for="relay of relays"
    :key="relay"
    :label="`${exposed.includes(relay) ? 'Malicious relay' : 'Relay'} ${relay}`"
    :state="circuit.includes(relay) ? `hop ${circuit.indexOf(relay) + 1} of ${circuit.length}` : undefined"
    :aria-pressed="circuit.includes(relay)"
    @press="$emit('press', relay)"
  >
    <circle :cx="at(relay).x" :cy="at(relay).y" r="28" fill="transparent" />
    <PictureIcon
      v-bind="at(relay)"
      :shape="exposed.includes(relay) ? 'eye' : 'server'"
      :tone="relayTone(relay)"
      :scale="1.1"
    />
    <text
      class="bold-text"
      v-bind="at(relay)"
      :dy="at(relay).y < middleY ? '-1.3em' : '2em'"
      text-anchor="middle"
      :style="{ fill: colorOf(relayTone(relay)) }"
      >{{ relay }}</text
    >
  </TapTarget>
  <g
    v-for="({ onion, layers }, i) of hops"
    :key="i"
    :transform="`translate(${onion.x} ${onion.y})`"
    pointer-events="none"
  >
    <circle
      v-for="layer of layers"
      :key="layer"
      :r="10 + 4 * (layers - layer)"
      fill="var(--panel)"
      stroke="var(--tone-good)"
      stroke-width="2"
    />
    <PictureIcon shape="envelope" tone="special" :scale="layers > 0 ? 0.45 : 0.7" />
  </g>
</template>
