<!-- Shows the settled blocks by region. Stale blocks come first, crossed out in orange, and the rest are pale. -->
<script setup lang="ts">
import type { FoundBlocks } from '@peerlab/engine/scenarios'
import { shelfOf, useSize } from '@peerlab/ui/figures'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'

const { player } = defineProps<{ player: Player; active: boolean }>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const margin = 16
/** The distant miners' blocks are the focus of this view, so they're drawn larger. */
const groups = [
  { id: 'far', isRemote: true, maxSide: 44, top: 66 },
  { id: 'near', isRemote: false, maxSide: 30, top: 190 },
] as const

const frame = ref<HTMLElement>()
const box = useSize(frame)
const all = useHistory<FoundBlocks>(player)
const shown = computed(() =>
  groups.map(({ id, isRemote, maxSide, top }, group) => {
    const mined = (all.value ?? []).filter((block) => block.isRemote === isRemote && block.fate !== 'open')
    const found = mined.filter(({ time }) => time <= player.readout.value)
    // Size the blocks for the end of the run, so that they don't shrink as it plays.
    const bottom = (groups[group + 1]?.top ?? box.value.height) - 24
    const { cell } = shelfOf(mined.length, box.value.width - 2 * margin, bottom - top - 14)
    const step = Math.max(10, Math.min(maxSide + 6, Math.floor(cell)))
    const side = step - 6
    const columns = Math.max(1, Math.floor((box.value.width - 2 * margin) / step))
    const lost = found.filter(({ fate }) => fate === 'lost').length
    const blocks = found.map((_, i) => ({
      isStale: i < lost,
      x: margin + (i % columns) * step,
      y: top + 14 + Math.floor(i / columns) * step,
    }))
    const text = `${id === 'far' ? 'distant' : 'nearby'} miners: ${lost} of ${found.length} blocks stale`
    return { id, side, top, blocks, text }
  }),
)
const label = computed(() => `Blocks by region. ${shown.value[0]!.text}; ${shown.value[1]!.text}.`)
</script>

<template>
  <div ref="frame" class="demo-view" role="img" :aria-label="label">
    <svg v-if="box.width > 0" class="figure view-figure" :width="box.width" :height="box.height" aria-hidden="true">
      <g v-for="{ id, side, top, blocks, text } of shown" :key="id">
        <text :x="margin" :y="top">{{ text }}</text>
        <g v-for="({ isStale, x, y }, i) of blocks" :key="i" :transform="`translate(${x} ${y})`">
          <rect :class="isStale ? 'attack' : 'fill-good'" :opacity="isStale ? 1 : 0.3" :width="side" :height="side" />
          <path v-if="isStale" class="attack" :d="`M0 0L${side} ${side}M${side} 0L0 ${side}`" />
        </g>
      </g>
    </svg>
  </div>
</template>
