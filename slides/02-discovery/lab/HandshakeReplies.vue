<!-- One node's reply to each of four peers. A wrong reply is orange, and a missing one is also dashed. -->
<script setup lang="ts">
import { FigureNode, ViewArea } from '@peerlab/ui/components'
import type { PictureRun } from '@peerlab/ui/pictures'
import { computed } from 'vue'
import { dialers, hasReplied, listener } from './handshakes.ts'

const { run, expected } = defineProps<{
  run: PictureRun
  /** The type of the message that each peer sends. */
  type: string
  expected: (run: PictureRun, index: number) => string
}>()

const nodeRadius = 16
const listenerWidth = 84
const arrowsLeft = 2 * nodeRadius + 14

const exchanges = computed(() =>
  dialers.map((node, i) => {
    const wanted = expected(run, i)
    const reply = ['welcome', 'full', 'bye'].filter((each) => hasReplied(run, node, each)).join(' and ')
    if (reply === wanted) return { node, text: reply, tone: 'good', isMissing: false }
    return { node, text: reply ? `${reply} instead of ${wanted}` : `no ${wanted}`, tone: 'bad', isMissing: !reply }
  }),
)
const description = computed(() => exchanges.value.map(({ node, text }) => `Node ${node} gets ${text}.`).join(' '))

function layout(width: number, height: number) {
  return { rowHeight: height / dialers.length, arrowsRight: width - listenerWidth - 10 }
}
</script>

<template>
  <ViewArea v-slot="{ width, height, plan: { rowHeight, arrowsRight } }" :label="description" :layout>
    <rect class="fill-good" :x="width - listenerWidth" y="12" :width="listenerWidth" :height="height - 24" rx="12" />
    <text class="inverse-text" :x="width - listenerWidth / 2" :y="height / 2" dy="0.35em" text-anchor="middle"
      >node {{ listener }}</text
    >
    <g
      v-for="({ node, text, tone, isMissing }, i) of exchanges"
      :key="node"
      :transform="`translate(0 ${(i + 0.5) * rowHeight})`"
    >
      <FigureNode :x="nodeRadius + 2" :y="0" :r="nodeRadius" tone="idle" />
      <text :x="nodeRadius + 2" dy="0.35em" text-anchor="middle">{{ node }}</text>
      <text class="soft-text" :x="arrowsLeft + 12" y="-16">{{ type }}</text>
      <text class="bold-text" :class="`of-${tone}`" :x="arrowsRight - 12" y="28" text-anchor="end">{{ text }}</text>
      <g fill="none" stroke-width="2.5" :stroke="`var(--tone-${tone})`">
        <path :d="`M${arrowsLeft} -8H${arrowsRight}m-9 -6l9 6l-9 6`" stroke="var(--idle)" />
        <path :d="`M${arrowsRight} 8H${arrowsLeft}`" :stroke-dasharray="isMissing ? '6 5' : undefined" />
        <path :d="`M${arrowsLeft + 9} 2l-9 6l9 6`" />
      </g>
    </g>
  </ViewArea>
</template>
