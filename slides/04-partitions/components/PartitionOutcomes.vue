<!-- What four systems do before, during, and after a partition, on one time axis. -->
<script setup lang="ts">
import { FigureNodes } from '@peerlab/ui/components'
import { polyline } from '@peerlab/ui/figures'

/** The position of a block or write at a time step, on one side of the partition (-1 or 1) or on both (0). */
const at = (step: number, side = 0) => ({ x: 250 + 70 * step, y: 22 * side })
const before = [at(0), at(1)]
const near = [2, 3, 4, 5].map((step) => at(step, -1))
const far = [at(2, 1), at(3.5, 1), at(5, 1)]
const after = [at(6), at(7)]
const winner = [...before, ...near, ...after]
const fork = { lines: [winner, [at(1), ...far]], kept: winner, lost: far }
const systems = [
  { name: 'Bitcoin', verdict: 'Forks', detail: 'The branch with less work is lost.', ...fork },
  {
    name: 'Ethereum',
    verdict: 'Forks, and finality stalls',
    detail: 'After weeks, both sides finalize.',
    ...fork,
  },
  {
    name: 'Cosmos',
    verdict: 'Halts',
    detail: 'A block needs over ⅔ of the votes.',
    lines: [before, after],
    kept: [...before, ...after],
    lost: [],
    during: 'no blocks',
  },
  {
    name: 'Dynamo',
    verdict: 'Forks, then merges',
    detail: 'Both sides keep their writes.',
    lines: [winner, [at(1), ...far, at(6)]],
    kept: [...winner, ...far],
    lost: [],
  },
]
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="490"
    role="img"
    :aria-label="systems.map(({ name, verdict }) => `${name}: ${verdict}.`).join(' ')"
  >
    <rect class="attack-area" x="355" width="280" height="490" rx="14" />
    <g text-anchor="middle">
      <text class="soft-text" x="285" y="28">before</text>
      <text class="fill-bad bold-text" x="495" y="28">partition</text>
      <text class="soft-text" x="705" y="28">after</text>
    </g>
    <g v-for="(system, i) of systems" :key="system.name" :transform="`translate(0 ${94 + 112 * i})`">
      <text class="big-text" y="10">{{ system.name }}</text>
      <path class="link" :d="system.lines.map(polyline).join('')" />
      <FigureNodes :points="system.kept" tone="good" :r="14" />
      <FigureNodes :points="system.lost" tone="dead" :r="15" />
      <text v-if="system.lost.length > 0" class="soft-text" x="495" y="60" text-anchor="middle">discarded</text>
      <text x="495" y="8" text-anchor="middle">{{ system.during }}</text>
      <text class="big-text" x="790" y="-4">{{ system.verdict }}</text>
      <text class="soft-text" x="790" y="28">{{ system.detail }}</text>
    </g>
  </svg>
</template>
