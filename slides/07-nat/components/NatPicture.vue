<!--
  The main picture of both the deck and the chapter: peers in houses, NATs as walls, and the packets between them. The
  `behind` slot draws under the packets, and the default slot over them.
-->
<script setup lang="ts">
import { PacketTrail, PeerBust } from '@peerlab/ui/components'
import { colorOf } from '@peerlab/ui/figures'
import type { Picture } from './nat-picture.ts'
import NatWall from './NatWall.vue'

const { scale = 1 } = defineProps<{
  picture: Picture
  /** Enlarges the people and the trails, for a projector. */
  scale?: number
}>()
</script>

<template>
  <svg
    class="figure"
    :width="picture.width"
    :height="picture.height"
    :viewBox="`0 0 ${picture.width} ${picture.height}`"
    text-anchor="middle"
  >
    <path v-for="outline of picture.outlines" :key="outline" class="building" :d="outline" />
    <NatWall v-for="(wall, i) of picture.walls" :key="i" v-bind="wall" />
    <PeerBust v-for="person of picture.people" :key="person.name" v-bind="person" :scale />
    <g
      v-for="({ name, x, y, width, height, hasRack }, i) of picture.hosts"
      :key="i"
      :transform="`translate(${x} ${y})`"
    >
      <rect class="building" :x="-width / 2" :y="-height / 2" :width :height rx="14" />
      <template v-if="hasRack">
        <rect
          v-for="row of 3"
          :key="row"
          class="fill-second"
          x="-21"
          :y="13 * row - 41"
          width="42"
          height="11"
          rx="3"
        />
        <path d="M-16-22.5h4m-4 13h4m-4 13h4" stroke="var(--panel)" stroke-width="4" />
      </template>
      <text class="bold-text" y="9" :dy="hasRack ? '1em' : 0">{{ name }}</text>
    </g>
    <slot name="behind" />
    <g
      v-for="({ from, to, tone, isDropped, isFaint, isHeavy }, i) of picture.trails"
      :key="i"
      :class="{ 'is-faint': isFaint }"
    >
      <PacketTrail :from :to :tone :is-dropped :scale="isHeavy ? 2 * scale : scale" />
      <path
        v-if="isHeavy"
        :d="`M${from.x} ${from.y}H${to.x - 20 * scale * Math.sign(to.x - from.x)}`"
        :stroke="colorOf(tone)"
        :stroke-width="12 * scale"
      />
    </g>
    <path
      v-for="({ x, y, tone }, i) of picture.envelopes"
      :key="i"
      class="envelope"
      :class="`fill-${tone}`"
      :d="`M${x - 20} ${y - 14}h40v28h-40zm40 0l-20 16-20-16`"
    />
    <slot />
  </svg>
</template>

<style scoped>
.building {
  fill: var(--panel);
  stroke: var(--idle);
  stroke-width: 2;
}
.is-faint {
  opacity: 0.3;
}
.envelope {
  pointer-events: none;
  stroke: var(--paper);
  stroke-linejoin: round;
  stroke-width: 2;
}
</style>
