<!-- Names a NAT, and lists the sources that each of its holes accepts. -->
<script setup lang="ts">
import type { Millis } from '@peerlab/engine'
import { colorOf } from '@peerlab/ui/figures'
import { cellHeight, tones, type WallLayout } from './nat-layout.ts'
import { publicIps } from './nat-network.ts'

defineProps<{ wall: WallLayout; isNarrow: boolean; timeout: Millis | undefined }>()
</script>

<template>
  <g>
    <text v-bind="wall.label">
      <tspan class="bold-text">{{ wall.type === 'symmetric' ? wall.type : `${wall.owner}’s` }} NAT</tspan>
      <tspan class="soft-text" v-bind="isNarrow ? { dx: 8 } : { x: wall.label.x, dy: 19 }">{{
        publicIps[wall.owner]
      }}</tspan>
    </text>
    <g v-for="{ port, cells, remainingMs } of wall.mappings" :key="port">
      <g
        v-for="({ guest, x, y, width: size }, i) of cells"
        :key="i"
        :transform="`translate(${x} ${y})`"
        :style="{ color: colorOf(guest?.name ? tones[guest.name] : 'idle') }"
      >
        <rect v-if="!guest" class="closed" x="2" y="2" :width="size - 4" :height="cellHeight - 4" />
        <template v-if="guest">
          <rect
            v-if="timeout"
            :width="(size * remainingMs) / timeout"
            :height="cellHeight"
            fill="currentColor"
            opacity="0.18"
          />
          <text :x="size / 2" y="18">{{ timeout ? `${Math.ceil(remainingMs / 1000)} s left` : 'lets in' }}</text>
          <text class="guest" :x="size / 2" y="36"
            >{{ guest.name ?? 'anyone' }}{{ guest.port && guest.name !== 'server' ? `:${guest.port}` : '' }}</text
          >
        </template>
        <text v-else :x="size / 2" y="18">no one <tspan :x="size / 2" y="36">else</tspan></text>
      </g>
    </g>
  </g>
</template>

<style scoped>
.closed {
  fill: color-mix(in srgb, var(--idle) 55%, var(--panel));
}
text.guest {
  fill: currentColor;
  font-weight: 700;
}
</style>
