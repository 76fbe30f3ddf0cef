<!-- Six search methods, each drawn on the same seven nodes. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

/** Node positions in each diagram. Node 0 is the requester, and node 6 has the song. */
const positions = [
  [30, 84],
  [100, 28],
  [100, 140],
  [172, 84],
  [244, 28],
  [244, 140],
  [314, 84],
] as const

interface Way {
  readonly name: string
  readonly idea: string
  /** Undirected links between nodes. */
  readonly links: readonly (readonly [number, number])[]
  readonly queries: readonly (readonly [number, number])[]
  /** Duplicate queries. */
  readonly duplicates?: readonly (readonly [number, number])[]
  /** The index nodes. */
  readonly indexes?: readonly number[]
  readonly rings?: readonly number[]
}

const mesh = [
  [0, 1],
  [0, 2],
  [1, 3],
  [2, 3],
  [1, 4],
  [2, 5],
  [3, 4],
  [3, 5],
  [4, 6],
  [5, 6],
] as const

const ways: readonly Way[] = [
  {
    name: 'Central index',
    idea: 'one node indexes everything',
    links: [0, 1, 2, 4, 5, 6].map((node) => [node, 3] as const),
    queries: [[0, 3]],
    indexes: [3],
  },
  {
    name: 'Flooding',
    idea: 'every node forwards the query',
    links: mesh,
    queries: [
      [0, 1],
      [0, 2],
      [1, 3],
      [1, 4],
      [2, 5],
      [4, 6],
    ],
    duplicates: [
      [2, 3],
      [5, 6],
    ],
  },
  {
    name: 'Expanding ring',
    idea: 'flood again with a higher TTL',
    links: mesh,
    queries: [
      [0, 1],
      [0, 2],
    ],
    rings: [106, 180],
  },
  {
    name: 'Random walk',
    idea: 'one random neighbor per hop',
    links: mesh,
    queries: [
      [0, 2],
      [2, 3],
      [3, 4],
      [4, 6],
    ],
  },
  {
    name: 'Supernodes',
    idea: 'a few strong nodes keep the index',
    links: [
      [0, 1],
      [2, 1],
      [3, 1],
      [1, 4],
      [5, 4],
      [6, 4],
    ],
    queries: [
      [0, 1],
      [1, 4],
    ],
    indexes: [1, 4],
  },
  {
    name: 'DHT',
    idea: 'the name’s hash picks a node',
    links: [],
    queries: [
      [0, 3],
      [0, 5],
    ],
    indexes: [5],
  },
]

/** Returns an arc around the requester, clipped to the height of the diagram. */
function arcOf(radius: number): string {
  const [x, y] = positions[0]
  const width = Math.sqrt(radius ** 2 - 70 ** 2)
  return `M${x + width} ${y - 70}A${radius} ${radius} 0 0 1 ${x + width} ${y + 70}`
}

/** Legend entries, with x offsets tuned to the width of each label. */
const legend = [
  { text: 'requester', tone: 'special', x: 14 },
  { text: 'has the song', tone: 'good', x: 164 },
  { text: 'index node', tone: 'second', x: 346 },
] as const
const arrows = [
  { text: 'query', kind: 'question', x: 566 },
  { text: 'duplicate query', kind: 'attack', x: 754 },
] as const

const ends = ([from, to]: readonly [number, number]) => ({
  x1: positions[from]![0],
  y1: positions[from]![1],
  x2: positions[to]![0],
  y2: positions[to]![1],
})
const toneOf = ({ indexes = [] }: Way, node: number): Tone =>
  node === 0 ? 'special' : node === 6 ? 'good' : indexes.includes(node) ? 'second' : 'idle'
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="530"
    viewBox="0 0 1168 530"
    role="img"
    :aria-label="`Six search methods. ${ways.map(({ name, idea }) => `${name}: ${idea}.`).join(' ')}`"
  >
    <g
      v-for="(way, index) of ways"
      :key="way.name"
      :transform="`translate(${(index % 3) * 406} ${Math.floor(index / 3) * 246})`"
    >
      <path v-for="radius of way.rings ?? []" :key="radius" class="formula" :d="arcOf(radius)" />
      <line v-for="link of way.links" :key="link.join()" class="link" v-bind="ends(link)" />
      <FigureArrow v-for="query of way.queries" :key="query.join()" kind="question" :gap="18" v-bind="ends(query)" />
      <FigureArrow
        v-for="query of way.duplicates ?? []"
        :key="query.join()"
        kind="attack"
        :gap="18"
        v-bind="ends(query)"
      />
      <FigureNode
        v-for="([x, y], node) of positions"
        :key="node"
        :tone="toneOf(way, node)"
        :r="node === 0 ? 10 : 12"
        :x="x"
        :y="y"
      />
      <text class="name" x="14" y="192">{{ way.name }}</text>
      <text class="soft-text" x="14" y="220">{{ way.idea }}</text>
    </g>
    <g transform="translate(0 512)">
      <g v-for="{ text, tone, x } of legend" :key="text">
        <FigureNode :x="x" :y="0" :tone="tone" :r="11" />
        <text class="soft-text" :x="x + 20" y="7">{{ text }}</text>
      </g>
      <g v-for="{ text, kind, x } of arrows" :key="text">
        <FigureArrow :x1="x" :y1="0" :x2="x + 56" :y2="0" :kind="kind" :gap="0" />
        <text class="soft-text" :x="x + 66" y="7">{{ text }}</text>
      </g>
    </g>
  </svg>
</template>

<style scoped>
.figure .name {
  font-family: var(--font-heading);
  font-size: 26px;
  font-weight: 700;
}
.figure .soft-text {
  font-size: 24px;
}
</style>
