<!-- Two branches that grow from one block. A pending block is dashed, and a pickaxe marks the next one. -->
<script setup lang="ts">
import { colorOf } from '@peerlab/ui/figures'
import { branchTone, branchY, middleY, type Branch, type ForkBlock } from './fork.ts'

const {
  blocks,
  blockWidth,
  spread = 0,
} = defineProps<{
  blocks: readonly ForkBlock[]
  blockWidth: number
  blockHeight: number
  /** Moves each branch this far outward, to make room for tall blocks. */
  spread?: number
}>()

const rowY = (branch: Branch): number => branchY[branch] + (branch === 'yours' ? -spread : spread)
const color = ({ state, branch }: ForkBlock): string => colorOf(state === 'stale' ? 'idle' : branchTone[branch])

function linkTo({ x, branch, parent }: ForkBlock): string {
  const from = blocks[parent]
  const y = rowY(branch)
  if (from === undefined) return `M22 ${middleY}V${(middleY + y) / 2}Q22 ${y} ${x - blockWidth / 2} ${y}`
  if (from.branch === branch) return `M${from.x} ${y}H${x}`
  return `M${from.x} ${rowY(from.branch)}C${from.x} ${middleY} ${x} ${middleY} ${x} ${y}`
}
</script>

<template>
  <g text-anchor="middle">
    <path
      v-for="(block, i) of blocks"
      :key="i"
      :d="linkTo(block)"
      fill="none"
      :stroke="color(block)"
      :stroke-width="block.state === 'accepted' ? 4 : 2"
      :opacity="block.state === 'next' ? 0.3 : 1"
      :stroke-dasharray="block.state === 'pending' ? '5 4' : undefined"
    />
    <path class="way" :d="`M0 ${middleY}H22`" />
    <rect class="fill-good" x="9" :y="middleY - 13" width="26" height="26" rx="5" />
    <g v-for="(block, i) of blocks" :key="i" :transform="`translate(${block.x} ${rowY(block.branch)})`">
      <g v-if="block.state === 'next'" :transform="`scale(${Math.min(1.2, blockWidth / 34)}) rotate(-35)`">
        <circle r="19" fill="var(--paper)" />
        <path d="M-2-13h4v31h-4zM-18-5Q0-25 18-5Q0-13-18-5" :fill="color(block)" />
      </g>
      <rect
        v-else
        :x="-blockWidth / 2"
        :y="-blockHeight / 2"
        :width="blockWidth"
        :height="blockHeight"
        rx="7"
        :fill="block.state === 'accepted' ? color(block) : 'var(--panel)'"
        :stroke="color(block)"
        stroke-width="2.5"
        :stroke-dasharray="block.state === 'pending' ? '6 4' : undefined"
      />
      <path
        v-if="block.state === 'stale'"
        class="link"
        :d="`M${2 - blockWidth / 2} ${blockHeight / 2 - 2}l${blockWidth - 4} ${4 - blockHeight}`"
      />
      <text
        v-for="(line, row) of block.lines"
        :key="row"
        class="bold-text"
        :y="21 * (row - block.lines!.length / 2) + 16"
        :style="{ fill: block.state === 'accepted' ? 'var(--panel)' : color(block) }"
        >{{ line }}</text
      >
    </g>
  </g>
</template>
