<!-- An address on its way between two points. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { FigureNode } from '@peerlab/ui/components'
import type { Point } from '@peerlab/ui/figures'

defineProps<{ from: Point; to: Point; progress: number; tone: Tone }>()
</script>

<template>
  <FigureNode
    :x="from.x + progress * (to.x - from.x)"
    :y="from.y + progress * (to.y - from.y)"
    :r="7"
    :tone
    pointer-events="none"
  />
</template>
