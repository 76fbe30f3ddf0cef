<!-- An overlay's regions as islands, with the links between them. -->
<script setup lang="ts">
import { DemoNetwork, FigureNode } from '@peerlab/ui/components'
import { packGrid, polyline, ring, useSize, type Point } from '@peerlab/ui/figures'
import { useStates, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'

const { player } = defineProps<{ player: Player; active: boolean }>()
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

/** An island at the side has room for a second line, but not for a longer one. */
function linesOf(island: number): string[] {
  const name = names[island]!
  if (island !== regions.value[sender.value]) return [name]
  return island % (names.length / 2) === 0 ? [`sender in ${name}`] : ['sender in', name]
}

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
        <rect class="fill-good" v-bind="box" rx="14" opacity="0.09" />
        <text class="soft-text" x="48" :y="box.height - 12">ocean</text>
        <path class="axis" :d="links" />
        <g v-for="({ x, y, labelOffset }, i) of islands" :key="i">
          <circle class="island" :cx="x" :cy="y" :r="islandRadius" />
          <text
            v-for="(line, row) of linesOf(i)"
            :key="row"
            :class="{ 'bold-text fill-special': i === regions[sender] }"
            :x="x"
            :y="y + labelOffset"
            :dy="`${0.3 + row - (labelOffset < 0 ? linesOf(i).length - 1 : 0)}em`"
          >
            {{ line }}
          </text>
        </g>
        <FigureNode
          v-for="({ tone }, node) of states"
          :key="node"
          :x="places.x[node]!"
          :y="places.y[node]!"
          :r="places.radius"
          :tone="tone === 'bad' || tone === 'second' ? 'good' : tone"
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
