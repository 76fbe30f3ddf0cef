<!-- An overlay's regions as islands, with either the links between them or the detours to the sender's own region. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { fates } from '../../../../../recording/recording.ts'
import { packGrid, polyline, ring, type Point } from '../../../../../ui/figures/figure-points.ts'
import FigureArrow from '../../../../../ui/figures/FigureArrow.vue'
import FigureNode from '../../../../../ui/figures/FigureNode.vue'
import { useSize } from '../../../../../ui/page/use-size.ts'
import { useStates } from '../../../../../ui/player/use-overview.ts'
import type { Player } from '../../../../../ui/player/use-player.ts'
import DemoNetwork from '../../../../../ui/views/network/DemoNetwork.vue'

const { player } = defineProps<{ player: Player; active: boolean; showsDetours?: boolean }>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

/** Clockwise from the top, roughly as on a map. */
const names = ['Europe', 'Asia-Pacific', 'Japan', 'Australia', 'South America', 'North America']

const frame = ref<HTMLElement>()
const box = useSize(frame)
const states = useStates(player)
const data = computed(() => player.recording.value?.data)
const regions = computed(() => (data.value?.regions ?? []).map((name) => names.indexOf(name)))
const sender = computed(() => states.value.findIndex(({ id }) => id === 'origin'))
const islandRadius = computed(() => Math.min(box.value.width / 9, box.value.height / 7.6))
const islands = computed(() => {
  const { width, height } = box.value
  return ring(names.length, { x: 0, y: 0 }, 1).map(({ x, y }) => ({
    x: width / 2 + 0.38 * width * x,
    y: height / 2 + (height / 2 - islandRadius.value - 34) * y,
    labelOffset: Math.sign(y) * (islandRadius.value + 17),
  }))
})

const places = computed(() => {
  const side = 1.45 * islandRadius.value
  const grids = islands.value.map((island, i) =>
    packGrid(regions.value.filter((region) => region === i).length, island, side, side),
  )
  const points = regions.value.map((region) => grids[region]!.points.shift()!)
  const radius = Math.min(11, ...grids.map(({ step }) => 0.38 * step))
  return {
    ...box.value,
    x: Float32Array.from(points, ({ x }) => x),
    y: Float32Array.from(points, ({ y }) => y),
    radius,
  }
})

/** Returns the distinct pairs of islands that these pairs of nodes connect. */
function crossings(pairs: readonly (readonly number[])[]): Point[][] {
  const between = pairs.map((pair) => pair.map((node) => regions.value[node]!)).filter(([from, to]) => from !== to)
  return [...new Map(between.map((pair) => [pair.join(), pair.map((region) => islands.value[region]!)])).values()]
}

const links = computed(() => {
  const ends = data.value?.links ?? []
  return crossings(Array.from({ length: ends.length / 2 }, (_, i) => [ends[2 * i]!, ends[2 * i + 1]!]))
    .map(polyline)
    .join('')
})

const detours = computed(() => {
  const { from, to, fate, arrival } = data.value!.packets
  const delivered = [...to.keys()].filter(
    (row) => fate[row] === fates.delivered && arrival[row]! <= player.readout.value,
  )
  const parents = new Map(delivered.map((row) => [to[row]!, from[row]!]))
  const onRoute = new Set([...states.value.keys()].filter((node) => states.value[node]!.id === 'detour'))
  // Iteration also visits the nodes that it adds, so this follows each route back to the sender.
  for (const node of onRoute) if (parents.get(node) !== sender.value) onRoute.add(parents.get(node) ?? node)
  return crossings([...onRoute].map((node) => [parents.get(node) ?? node, node])).map(([a, b]) => {
    // Each direction keeps to its own side.
    const angle = Math.atan2(b!.y - a!.y, b!.x - a!.x)
    const dx = 11 * Math.sin(angle)
    const dy = -11 * Math.cos(angle)
    return { x1: a!.x + dx, y1: a!.y + dy, x2: b!.x + dx, y2: b!.y + dy }
  })
})
</script>

<template>
  <div ref="frame" class="region-islands">
    <DemoNetwork
      v-bind="{ player, active }"
      :place="() => places"
      is-overlay
      @why="(node, byKeyboard) => $emit('why', node, byKeyboard)"
    >
      <svg v-if="data && box.width > 0" class="figure view-figure" v-bind="box" text-anchor="middle" aria-hidden="true">
        <rect class="fill-a" v-bind="box" rx="14" opacity="0.09" />
        <text class="soft-text" x="48" :y="box.height - 12">ocean</text>
        <path v-if="!showsDetours" class="axis" :d="links" />
        <g v-for="({ x, y, labelOffset }, i) of islands" :key="i">
          <circle class="island" :cx="x" :cy="y" :r="islandRadius" />
          <text :class="{ 'bold-text fill-d': i === regions[sender] }" :x="x" :y="y + labelOffset" dy="0.3em">
            {{ i === regions[sender] ? `sender in ${names[i]!}` : names[i] }}
          </text>
        </g>
        <FigureNode
          v-for="({ tone }, node) of states"
          :key="node"
          :x="places.x[node]!"
          :y="places.y[node]!"
          :r="places.radius"
          :tone="tone === 'b' || tone === 'c' ? 'a' : tone"
        />
        <FigureArrow
          v-for="(arrow, i) of showsDetours ? detours : []"
          :key="i"
          v-bind="arrow"
          kind="attack"
          :gap="islandRadius - 8"
        />
      </svg>
    </DemoNetwork>
  </div>
</template>

<style scoped>
.region-islands {
  display: grid;
}
.island {
  fill: var(--panel);
  stroke: var(--idle);
}
.figure :deep(.idle) {
  stroke-width: 2;
}
</style>
