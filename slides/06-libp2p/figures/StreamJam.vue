<!-- The finished connection in use, over TCP and over QUIC. A tap loses the same frame on both. -->
<script setup lang="ts">
import { LiveFigure, TapTarget } from '@peerlab/ui/components'
import { facts, useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { LossyStreams } from './lossy-streams.ts'

const { model, act, reset } = useLive(() => {
  const streams = new LossyStreams()
  streams.lose(1)
  streams.advance(2400)
  return streams
})
const pipes = computed(() =>
  (['TCP', 'QUIC'] as const).map((transport) => {
    const lanes = model.value.lanesOf(transport)
    return { transport, lanes, stalled: lanes.filter(({ heldCount }) => heldCount > 0).length }
  }),
)
const x = (progress: number): number => 78 + 180 * progress
const status = computed(() => {
  const { lanes } = pipes.value[0]!
  if (lanes.some(({ frames }) => frames.some(({ isResent }) => isResent)))
    return 'Alice resends the lost packet (green). TCP holds up every stream until it arrives, and QUIC only the one that lost it.'
  if (lanes.some(({ losses }) => losses.length > 0))
    return 'A packet is gone. The orange frames reached Bob safely, but his application can’t have them yet.'
  return 'All clear. Tap any stream to destroy one of its packets, on both connections.'
})

const stateOf = ({ frames, heldCount }: ReturnType<LossyStreams['lanesOf']>[number]): string =>
  facts(heldCount > 0 ? 'stalled' : 'flowing', frames.some(({ isResent }) => isResent) && 'resending')
</script>

<template>
  <LiveFigure
    goal="Tap streams quickly, until all five stall on QUIC"
    :status
    :is-done="model.hasJammedQuic"
    @reset="reset"
  >
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} ${isNarrow ? 556 : 278}`"
        role="group"
        aria-label="One lost packet stalls five streams over TCP, and one over QUIC."
      >
        <g
          v-for="({ transport, lanes, stalled }, i) of pipes"
          :key="transport"
          :transform="isNarrow ? `translate(0 ${280 * i})` : `translate(${8 + 374 * i} 0)`"
        >
          <text class="bold-text" x="14" y="18">{{ transport === 'TCP' ? 'yamux over TCP' : transport }}</text>
          <text :class="stalled ? 'bold-text fill-bad' : 'soft-text'" x="336" y="18" text-anchor="end">
            {{ stalled }} of 5 stalled
          </text>
          <rect
            class="fill-good"
            x="68"
            y="28"
            width="200"
            height="244"
            rx="14"
            fill-opacity="0.14"
            stroke="var(--tone-good)"
            stroke-width="2"
          />
          <g class="soft-text" text-anchor="middle">
            <text class="fill-good" x="168" y="47">Alice → Bob</text>
            <text class="soft-text" x="304" y="47">held up</text>
          </g>
          <TapTarget
            v-for="({ name, frames, losses, heldCount }, stream) of lanes"
            :key="name"
            :label="`Lose a ${name} packet on ${transport}`"
            :state="stateOf(lanes[stream]!)"
            :transform="`translate(0 ${72 + 44 * stream})`"
            @press="act((streams) => streams.lose(stream))"
          >
            <rect y="-22" width="350" height="44" fill="transparent" />
            <rect
              x="6"
              y="-16"
              width="338"
              height="32"
              rx="16"
              fill="var(--panel)"
              :stroke="heldCount ? 'var(--tone-bad)' : 'var(--tone-good)'"
            />
            <text x="16" y="5">{{ name }}</text>
            <path
              v-for="{ id, progress, isResent } of frames"
              :key="id"
              :class="isResent ? 'fill-second' : 'fill-good'"
              :transform="`translate(${x(progress)} 0) scale(${isResent ? 1.5 : 1})`"
              d="M-9-9h12l7 9-7 9h-12z"
            />
            <path
              v-for="{ id, progress } of losses"
              :key="id"
              class="attack"
              :d="`M${x(progress) - 9}-9l18 18m0-18l-18 18`"
            />
            <rect
              v-for="slot of Math.min(6, heldCount)"
              :key="slot"
              class="fill-bad"
              :x="334 - 10 * slot"
              y="-9"
              width="8"
              height="18"
              rx="2"
            />
          </TapTarget>
        </g>
      </svg>
    </template>
  </LiveFigure>
</template>
