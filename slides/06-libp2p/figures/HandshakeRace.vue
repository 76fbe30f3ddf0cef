<!-- Three handshakes bounce between Alice and Bob on one time axis. The reader can lose a packet in each. -->
<script setup lang="ts">
import { FigureSlider, LiveFigure, PacketTrail, TapTarget } from '@peerlab/ui/components'
import { colorOf } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import { runHandshake } from './handshake.ts'
import { spread } from './spread.ts'

const tones = { TCP: 'idle', select: 'second', Noise: 'second', yamux: 'good', QUIC: 'second' } as const
const stacks = [
  {
    name: 'TCP, as you built it',
    stack: { transport: 'tcp', earlyMuxer: false },
    steps: ['TCP', 'select', 'Noise', 'yamux'],
  },
  { name: 'TCP, with the shortcut', stack: { transport: 'tcp' }, steps: ['TCP', 'select', 'Noise'] },
  { name: 'QUIC', stack: { transport: 'quic' }, steps: ['QUIC'] },
] as const
const initialRoundTripMs = 240
const roundTripMs = ref(initialRoundTripMs)
/** For each stack, the flight that's lost. */
const losses = ref<(number | undefined)[]>([])

const lanes = computed(() =>
  stacks.map(({ name, stack, steps }, lane) => {
    const packets = runHandshake(stack, roundTripMs.value, losses.value[lane])
    const sentAt = (flight: number): number =>
      packets.find(({ message, isLost }) => message.flight === flight && !isLost)!.sentAt
    const trips = steps.map((step, i) => ({ step, flight: 2 * i, at: sentAt(2 * i), tone: tones[step] }))
    return { name, trips, lostAt: packets.find(({ isLost }) => isLost)?.sentAt, total: sentAt(2 * steps.length) }
  }),
)
const totals = computed(() => lanes.value.map(({ total }) => total))
const axisEndMs = computed(() => Math.max(1000, ...totals.value))
const ticks = computed(() => Array.from({ length: Math.floor(axisEndMs.value / 500) + 1 }, (_, i) => 500 * i))
const x = (millis: number, width: number): number => 50 + ((width - 70) * millis) / axisEndMs.value

/** A short round trip is narrower than its name, so the names fan out below the lane. */
function withLabels<Trip extends { readonly at: number }>(trips: readonly Trip[], width: number) {
  const middles = trips.map(({ at }) => x(at + roundTripMs.value / 2, width))
  const labels = spread(middles, 62, 40, width - 34)
  return trips.map((trip, i) => ({ ...trip, middle: middles[i]!, labelX: labels[i]! }))
}

function toggleLoss(lane: number, flight: number): void {
  losses.value[lane] = losses.value[lane] === flight ? undefined : flight
}

const isQuicLast = computed(() => totals.value[2] === Math.max(...totals.value))
const status = computed(() => {
  if (isQuicLast.value)
    return 'It took sabotage. With no round trip measured yet, Alice waits a full second before she retries.'
  if (losses.value.some((flight) => flight !== undefined))
    return 'Each step waits for the one before, so one loss delays them all. Tap it again to undo.'
  return `QUIC’s first byte has a head start of ${totals.value[1]! - totals.value[2]!} ms. Tap a step to lose its packet.`
})

function startOver(): void {
  roundTripMs.value = initialRoundTripMs
  losses.value = []
}
</script>

<template>
  <LiveFigure goal="Make QUIC finish last" :status :is-done="isQuicLast" @reset="startOver">
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 450`"
        role="group"
        aria-label="The handshakes take four, three, and one round trips."
        text-anchor="middle"
      >
        <g
          v-for="({ name, trips, lostAt, total }, lane) of lanes"
          :key="name"
          :transform="`translate(0 ${36 + 140 * lane})`"
        >
          <text class="bold-text" x="8" y="-18" text-anchor="start">{{ name }}</text>
          <text class="bold-text fill-special" :x="width - 8" y="-18" text-anchor="end">
            first byte: {{ total.toLocaleString('en') }} ms
          </text>
          <text class="soft-text" x="26" y="7">Alice</text>
          <text class="soft-text" x="26" y="55">Bob</text>
          <path :d="`M50 0H${width - 20}M50 52H${width - 20}`" stroke="var(--hairline)" stroke-width="2" />
          <g v-if="lostAt !== undefined" @click="losses[lane] = undefined">
            <rect class="attack-area" :x="x(lostAt, width)" :width="x(1000, width) - 50" height="52" />
            <PacketTrail
              :from="{ x: x(lostAt, width), y: 0 }"
              :to="{ x: x(lostAt + roundTripMs / 3, width), y: 40 }"
              tone="bad"
              is-dropped
            />
            <text class="bold-text fill-bad" :x="x(lostAt + 550, width)" y="31">timeout</text>
          </g>
          <g v-for="{ step, flight, at, tone, middle, labelX } of withLabels(trips, width)" :key="step">
            <rect
              :class="`fill-${tone}`"
              :x="x(at, width) + 1"
              :width="x(roundTripMs, width) - 52"
              height="52"
              rx="6"
              opacity="0.14"
              @click="toggleLoss(lane, flight)"
            />
            <PacketTrail
              v-for="leg of [0, 1]"
              :key="leg"
              :from="{ x: x(at + (leg * roundTripMs) / 2, width), y: 52 * leg }"
              :to="{ x: x(at + ((leg + 1) * roundTripMs) / 2, width), y: 52 - 52 * leg }"
              :tone
            />
            <path class="link" :d="`M${middle} 52L${labelX} 68`" pointer-events="none" />
            <TapTarget
              :label="`Lose the ${step} packet of handshake ${lane + 1}`"
              :aria-pressed="losses[lane] === flight"
              @press="toggleLoss(lane, flight)"
            >
              <rect :x="labelX - 31" y="56" width="62" height="44" fill="transparent" />
              <rect
                :x="labelX - 29"
                y="68"
                width="58"
                height="28"
                rx="8"
                fill="var(--panel)"
                :stroke="colorOf(losses[lane] === flight ? 'bad' : tone)"
                stroke-width="2"
              />
              <text :x="labelX" y="87">{{ step }}</text>
            </TapTarget>
          </g>
          <path class="fill-special" :d="`M${x(total, width)} 52V-10l18 9-15 8v45z`" />
        </g>
        <path class="axis" :d="`M50 428v-5H${width - 20}`" />
        <text v-for="tick of ticks" :key="tick" class="soft-text" :x="x(tick, width)" y="444">{{ tick / 1000 }} s</text>
      </svg>
    </template>
    <template #controls>
      <FigureSlider
        v-model="roundTripMs"
        label="Round trip"
        :min="40"
        :max="250"
        :step="10"
        :text="`${roundTripMs} ms`"
      />
    </template>
  </LiveFigure>
</template>
