<!-- Buttons that hang from leaves of the ID tree, fanned out so that a finger can tell them apart. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { TapTarget } from '@peerlab/ui/components'
import { colorOf } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { bits } from './small-dht.ts'
import { spread } from './spread.ts'

interface LeafButton {
  readonly id: number
  readonly text: string
  /** A second line of text. */
  readonly note?: string
  /** What the tone and the fill mean, for screen readers. */
  readonly state?: string
  readonly tone: Tone
  readonly isFilled: boolean
}

const { x, width, buttons, reserved } = defineProps<{
  x: (id: number) => number
  width: number
  /** In ascending order of ID. */
  buttons: readonly LeafButton[]
  /** Every ID that may get a button, in ascending order. This keeps the buttons in place as others come and go. */
  reserved?: readonly number[]
}>()
defineEmits<{ press: [id: number] }>()

const size = 44
/** Buttons that don't fit in one row alternate between two. */
const placed = computed(() => {
  const ids = reserved ?? buttons.map(({ id }) => id)
  const gap = Math.min(size, (width - size) / (ids.length - 1))
  const centers = spread(ids.map(x), gap, size / 2, width - size / 2)
  return buttons.map((button) => {
    const i = ids.indexOf(button.id)
    return { ...button, center: centers[i]!, top: gap < size - 4 && i % 2 === 1 ? 88 : 38, color: colorOf(button.tone) }
  })
})
</script>

<template>
  <path
    v-for="{ id, center, top, color } of placed"
    :key="id"
    :d="`M${x(id)} 0v10L${center} 34V${top}`"
    fill="none"
    :stroke="color"
    stroke-width="1.5"
  />
  <TapTarget
    v-for="{ id, text, note, state, center, top, color, isFilled } of placed"
    :key="id"
    :label="`${bits(id)}: ${text}${note ? `, ${note}` : ''}`"
    :state
    :transform="`translate(${center} ${top})`"
    @press="$emit('press', id)"
  >
    <rect :x="-size / 2" y="-4" :width="size" height="50" fill="transparent" />
    <rect
      x="-19"
      width="38"
      :height="note ? 44 : 36"
      rx="9"
      :fill="isFilled ? color : 'var(--panel)'"
      :stroke="color"
      stroke-width="2"
    />
    <text class="bold-text" :y="note ? 19 : 23" :style="{ fill: isFilled ? 'var(--panel)' : color }">{{ text }}</text>
    <text v-if="note" y="37" :style="{ fill: isFilled ? 'var(--panel)' : 'var(--soft)' }">{{ note }}</text>
  </TapTarget>
</template>
