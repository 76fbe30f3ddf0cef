<!-- The reader is a home staker, and chooses which peers to forward a block to. -->
<script setup lang="ts">
import { FigureNode, LiveFigure, TapTarget } from '@peerlab/ui/components'
import { computed, reactive } from 'vue'
import CopyBar from '../components/CopyBar.vue'
import SlotAxis from '../components/SlotAxis.vue'
import { forwardTo } from '../components/small-mesh.ts'
import { deadlineMs, seconds, timeScale, type TimeScale } from '../components/time-scale.ts'

const peers = [1, 2, 3, 4, 5, 6, 7, 8]
const mesh = reactive(new Set(peers))
const copies = computed(() => forwardTo(peers.filter((peer) => mesh.has(peer))))
const onTime = computed(() => copies.value.filter(({ arrived }) => arrived <= deadlineMs).length)
const rows = computed(() =>
  Array.from({ length: 8 }, (_, row) => {
    // The peers are interchangeable, so we assign the copies from the top, which keeps the bars from trading places.
    const copy = copies.value[[...mesh].sort((a, b) => a - b).indexOf(row + 1)]
    return {
      peer: row + 1,
      y: 52 + 45 * row,
      copy,
      tone: copy && copy.arrived > deadlineMs ? ('bad' as const) : ('good' as const),
    }
  }),
)
const scaleFor = (width: number): TimeScale => timeScale(2000, 5000, 0.2 * width + 62, width - 18)

const status = computed(() => {
  const { length } = copies.value
  if (length === 0) return 'Your uplink is idle. If every node did this, there would be no network.'
  const end = seconds(copies.value.at(-1)!.arrived)
  return `${onTime.value} of ${length} in time. Sending ${length} MB through your uplink takes until ${end}.`
})
</script>

<template>
  <LiveFigure
    goal="Tap peers to drop or add them. Get the block to five in time"
    :status
    :is-done="onTime >= 5"
    @reset="peers.forEach((peer) => mesh.add(peer))"
  >
    <template #default="{ width }">
      <svg class="figure" :viewBox="`0 0 ${width} 422`" role="group" aria-label="Your uploads to eight peers">
        <SlotAxis :scale="scaleFor(width)" :top="28" :bottom="392" />
        <text :x="0.2 * width + 36" y="20" text-anchor="middle">peers</text>
        <path
          v-for="{ peer, y } of rows.filter(({ copy }) => copy)"
          :key="peer"
          class="link"
          :d="`M30 210H52C${0.1 * width + 44} 210 ${0.1 * width + 24} ${y} ${0.2 * width + 36} ${y}`"
        />
        <FigureNode :x="28" :y="210" :r="13" tone="special">you</FigureNode>
        <TapTarget
          v-for="{ peer, y, copy, tone } of rows"
          :key="peer"
          :label="`${copy ? 'Drop' : 'Add'} peer ${peer}`"
          :state="copy && `${tone === 'good' ? 'in time' : 'late'}, at ${seconds(copy.arrived)}`"
          @press="mesh.delete(peer) || mesh.add(peer)"
        >
          <rect x="60" :y="y - 22.5" :width="width - 60" height="45" fill="transparent" />
          <FigureNode :x="0.2 * width + 36" :y="y" :r="14" :tone="copy ? tone : 'idle'" />
          <template v-if="copy">
            <CopyBar :scale="scaleFor(width)" :sent="copy.sent" :arrived="copy.arrived" :y="y" :tone="tone" />
            <text v-if="copies.length > 3" class="inverse-text" :x="scaleFor(width).x(2000) + 6" :y="y + 5">
              {{ tone === 'good' ? 'in time' : 'late' }}
            </text>
          </template>
          <text v-else class="soft-text" :x="scaleFor(width).x(2000)" :y="y + 5">not in your mesh</text>
        </TapTarget>
      </svg>
    </template>
  </LiveFigure>
</template>
