<!-- A lookup's queries on a world map. Each region lists the round-trip time of the last query that went there. -->
<script setup lang="ts">
import { kademliaContacts, type KademliaHistory } from '@peerlab/engine/scenarios'
import { DemoNetwork, FigureNode } from '@peerlab/ui/components'
import { useSize } from '@peerlab/ui/figures'
import { parameterOf, useHistory, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import { lookupAt } from './kademlia-lookup.ts'
import { keyBitsOf, leadingBits } from './lookup-hops.ts'
import { sharedPrefix } from '../components/id-tree.ts'
import { isOnMap, landOutline, placeOnMap } from '../../../ui/views/world.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()

const box = ref<HTMLElement>()
const size = useSize(box)
const data = computed(() => player.recording.value?.data)
/** We crop the oceans at both edges. */
const mapWidth = computed(() => 1.3 * size.value.width)
const land = computed(() => landOutline(mapWidth.value, size.value.height))
const places = computed(() => placeOnMap(data.value!, mapWidth.value, size.value.height))
const at = (node: number) => ({ x: places.value.x[node]!, y: places.value.y[node]! })
const history = useHistory<KademliaHistory>(player)
const lookup = computed(() => lookupAt(history.value ?? [], player.playhead.value))

const shownBits = 8
const key = computed(() => keyBitsOf(lookup.value!.target).slice(0, shownBits))
const contacts = computed(() =>
  kademliaContacts(player.spec.value.seed, data.value!.size, parameterOf(player, 'idBytes')),
)

/** Splits the start of a node's ID where it stops matching the key. */
function idOf(node: number): { readonly match: string; readonly rest: string } {
  const id = leadingBits(contacts.value[node]!.id).slice(0, shownBits)
  const match = sharedPrefix(key.value, id)
  return { match, rest: id.slice(match.length) }
}

/** The requester sits a little north of its place, so that it doesn't cover a neighbor. */
const you = computed(() => ({ x: at(lookup.value!.node).x, y: at(lookup.value!.node).y - 16 }))

/** The distance, in pixels, within which a query's label could cover the target's. */
const labelReach = 70

/** A label goes below its node, and also below the target's own label if that's nearby. */
function labelYOf({ x, y }: { readonly x: number; readonly y: number }): number {
  const targets = lookup.value!.goal.slice(0, 1).map(at)
  const nearby = targets.filter((target) => Math.hypot(target.x - x, target.y - y) < labelReach)
  return Math.max(y + 40, ...nearby.map((target) => target.y + 66))
}

/** Half the width of a label without its ID. */
const labelMargin = 36
/** A narrow map has no room for IDs, which would cover the neighboring regions. */
const showsIds = computed(() => size.value.width > 500)

function labelXOf({ x }: { readonly x: number }): number {
  const left = 0.15 * size.value.width
  return Math.max(left + labelMargin, Math.min(left + size.value.width - labelMargin, x))
}

const queries = computed(() => {
  const { regions = [] } = data.value!
  const from = you.value
  const asked = lookup.value!.asked.filter(({ node }) => node in regions)
  return asked.map(({ node, hops, sent, answered, hasAnswered }) => {
    const to = at(node)
    const isLast = asked.findLast((other) => regions[other.node] === regions[node])!.node === node
    return {
      to,
      id: idOf(node),
      arc: `M${from.x} ${from.y}Q${(from.x + to.x) / 2} ${Math.min(from.y, to.y) - 0.3 * Math.abs(to.x - from.x)} ${to.x} ${to.y}`,
      share: answered === null ? 1 : Math.min(1, (2 * (player.playhead.value - sent)) / (answered - sent)),
      lines: hasAnswered && isLast ? [`hop ${hops}`, `${Math.round(answered! - sent)} ms`] : [],
      labelX: labelXOf(to),
      labelY: labelYOf(to),
    }
  })
})
</script>

<template>
  <DemoNetwork v-if="data && !isOnMap(data)" :player :active />
  <div v-else ref="box" class="demo-view">
    <svg
      v-if="lookup && size.width > 0"
      class="figure view-figure"
      v-bind="size"
      :viewBox="`${0.15 * size.width} 0 ${size.width} ${size.height}`"
      text-anchor="middle"
      role="img"
      :aria-label="`A lookup on a world map. ${queries.flatMap(({ lines }) => lines).join(', ')}`"
    >
      <path class="area" :d="land" />
      <g v-for="({ to, arc, share }, i) of queries" :key="i">
        <path class="attack" :d="arc" pathLength="1" :stroke-dasharray="`${share} 1`" />
        <FigureNode v-bind="to" tone="second" :r="8" />
      </g>
      <g v-for="({ id, lines, labelX, labelY }, i) of queries" :key="i">
        <text
          v-for="(line, row) of lines"
          :key="row"
          class="bold-text fill-bad halo-text"
          :x="labelX"
          :y="labelY + 26 * row"
        >
          {{ line }}
        </text>
        <text v-if="showsIds && lines.length > 0" :x="labelX" :y="labelY + 54">
          ID <tspan class="of-good" text-decoration="underline">{{ id.match }}</tspan
          ><tspan class="soft-text">{{ id.rest }}</tspan>
        </text>
      </g>
      <text v-if="size.width > 700" :x="0.65 * size.width" :y="size.height - 12">
        Each hop asks the known ID that best matches the key, <tspan class="of-good">{{ key }}</tspan>
      </text>
      <FigureNode v-if="lookup.goal.length > 0" v-bind="at(lookup.goal[0]!)" tone="good" :r="8">
        <tspan class="fill-good">target</tspan>
      </FigureNode>
      <FigureNode v-bind="you" tone="special" :r="8" />
      <text class="bold-text fill-special halo-text" v-bind="you" dy="-22">you</text>
    </svg>
  </div>
</template>
