<!-- A reader that picks the newest version it can find, while a newer one is out of reach. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'

const replicas = [6, 7, 7].map((version, i) => ({ version, x: 120 + 260 * i }))
</script>

<template>
  <SlideFigure
    label="Three peers return versions 6, 7, and 7. The only peer with version 8 is gone, so you accept version 7."
  >
    <g v-for="{ version, x } of replicas" :key="x">
      <text class="big-text" :x y="56">version {{ version }}</text>
      <FigureNode :x :y="120" :r="40" tone="good" />
      <FigureArrow :x1="x" :y1="120" :x2="380" :y2="360" :gap="50" />
    </g>
    <FigureNode :x="380" :y="360" :r="42" />
    <text class="bold-text" x="380" y="368">you</text>
    <text class="huge-text" x="380" y="468">“7 must be the latest”</text>
    <rect class="attack-area" x="810" width="358" height="490" rx="14" />
    <text class="huge-text fill-bad" x="989" y="60">version 8</text>
    <FigureNode :x="989" :y="130" :r="40" tone="dead">this peer is gone</FigureNode>
    <text class="big-text fill-bad" x="989" y="340">no one else knows</text>
    <text class="big-text fill-bad" x="989" y="378">that it existed</text>
  </SlideFigure>
</template>
