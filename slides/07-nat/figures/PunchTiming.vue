<!-- DCUtR, with time running down the two walls. The reader decides how long Bob waits after sending SYNC. -->
<script setup lang="ts">
import { FigureSlider, LiveFigure, PacketTrail, SliderHandle } from '@peerlab/ui/components'
import { computed, ref } from 'vue'
import NatWall from '../components/NatWall.vue'
import { directMs, getsThrough } from './punch-timing.ts'

const top = 44
const bottom = 440
const wallWidth = 26
const pixelsPerMs = 0.85
const roundTripMs = ref(200)
const waitMs = ref(40)
const y = (millis: number): number => top + pixelsPerMs * millis
/** Returns the outer face of Alice's wall (side 0) or Bob's (side 1). */
const face = (side: number, width: number): number => width * (side === 0 ? 0.22 : 0.7)

const dials = computed(() => {
  const alice = 1.5 * roundTripMs.value
  const bob = roundTripMs.value + waitMs.value
  return [
    { name: 'Alice', tone: 'good', at: alice, isDropped: !getsThrough(alice, bob) },
    { name: 'Bob', tone: 'special', at: bob, isDropped: !getsThrough(bob, alice) },
  ] as const
})
const status = computed(() => {
  const [alice, bob] = dials.value
  if (bob.isDropped) return 'Too early. Bob’s packet takes the short way, and arrives before Alice has opened her wall.'
  if (alice.isDropped) return 'Too late. Alice dialed on cue, and Bob’s wall was still shut.'
  return `The packets cross, and both find a hole. Bob waited ${waitMs.value} ms of a ${roundTripMs.value} ms round trip.`
})

function startOver(): void {
  roundTripMs.value = 200
  waitMs.value = 40
}
</script>

<template>
  <LiveFigure
    goal="Drag Bob’s dial so that both get in"
    :status
    :is-done="dials.every(({ isDropped }) => !isDropped)"
    @reset="startOver"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} ${bottom}`"
        role="group"
        aria-label="The timing of a hole punch"
        text-anchor="middle"
      >
        <text class="bold-text fill-second" :x="0.46 * width" y="20">via relay</text>
        <g
          v-for="({ name, tone, at }, side) of dials"
          :key="name"
          :transform="`translate(${face(side, width) + (side - 1) * wallWidth} 0)`"
        >
          <text class="bold-text" :class="`fill-${tone}`" :x="wallWidth / 2" y="20">{{ name }}’s NAT</text>
          <NatWall :x="0" :y="30" :width="wallWidth" :height="y(at) - 32" />
          <rect :class="`fill-${tone}`" :y="y(at)" :width="wallWidth" :height="bottom - y(at)" opacity="0.13" />
          <text :class="`fill-${tone}`" :transform="`translate(17 ${bottom - 22}) rotate(-90)`">open</text>
        </g>
        <PacketTrail
          v-for="({ tone, at, isDropped }, side) of dials"
          :key="tone"
          :from="{ x: face(side, width), y: y(at) }"
          :to="{ x: face(1 - side, width) + (isDropped ? 0 : wallWidth * (1 - 2 * side)), y: y(at + directMs) }"
          :tone
          :is-dropped
        />
        <g v-for="(message, i) of ['CONNECT', 'CONNECT', 'SYNC']" :key="i">
          <PacketTrail
            :from="{ x: face(1 - (i % 2), width), y: y((i * roundTripMs) / 2) }"
            :to="{ x: face(i % 2, width), y: y(((i + 1) * roundTripMs) / 2) }"
            tone="second"
          />
          <text class="bold-text halo-text fill-second" :x="0.46 * width" :y="y(((i + 0.5) * roundTripMs) / 2) - 4">
            {{ message }}
          </text>
        </g>
        <g :transform="`translate(${face(0, width) - wallWidth - 25} 0)`">
          <text class="soft-text" :y="top + 10">time</text>
          <PacketTrail :from="{ x: 0, y: top + 20 }" :to="{ x: 0, y: top + 70 }" tone="idle" />
          <text class="bold-text fill-good" :y="y(dials[0].at) + 5">dials</text>
        </g>
        <g :transform="`translate(${face(1, width) + wallWidth + 4} 0)`">
          <path class="axis" :d="`M0 ${top}h5V${y(roundTripMs)}h-5`" />
          <path class="question" :d="`M5 ${y(roundTripMs)}V${y(dials[1].at)}`" />
          <text
            v-for="(word, i) of ['round', 'trip', `${roundTripMs} ms`]"
            :key="i"
            class="soft-text"
            x="40"
            :y="y(roundTripMs / 2) + 18 * i - 18"
          >
            {{ word }}
          </text>
          <text class="bold-text fill-special" x="36" :y="y(dials[1].at) + 44">+{{ waitMs }} ms</text>
          <SliderHandle
            v-model="waitMs"
            :x="36"
            :y="y(dials[1].at)"
            :width="68"
            text="dials"
            aria-label="Bob dials"
            :aria-valuetext="`${waitMs} ms after he sends SYNC`"
            tone="special"
            :max="170"
            :step="5"
            :value-at="(point) => (point.y - top) / pixelsPerMs - roundTripMs"
            is-vertical
          />
        </g>
      </svg>
    </template>
    <template #controls>
      <FigureSlider
        v-model="roundTripMs"
        label="Round trip via the relay"
        :min="100"
        :max="240"
        :step="10"
        :text="`${roundTripMs} ms`"
      />
    </template>
  </LiveFigure>
</template>
