<!-- The reader asks finished peers to stay for one more upload, until no one is waiting for the last piece. -->
<script setup lang="ts">
import { LiveFigure, PacketTrail, SceneWithPanel, TapTarget } from '@peerlab/ui/components'
import { between, shorten, useLive, type Point } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { pieces } from './film.ts'
import FilmPiece from './FilmPiece.vue'
import { LastPiece } from './last-piece.ts'
import PeerScreen from './PeerScreen.vue'

const rare = 3
const { model, act, reset } = useLive(() => new LastPiece().nextRound().nextRound().nextRound())

function at(seat: number | undefined, width: number): Point {
  if (seat === undefined) return { x: width / 2, y: 30 }
  return { x: 4 + ((width - 8) * ((seat % 4) + 0.5)) / 4, y: 122 + 88 * Math.floor(seat / 4) }
}
const bars = computed(() => model.value.backlog.slice(-8))
const heightOf = (count: number): number => (72 * count) / Math.max(8, ...bars.value)

const status = computed(() => {
  const { waiting, uploads, seats } = model.value
  if (waiting === 0) return 'No one is waiting. Each upload from the seed started a chain, and the chains added up.'
  const helpers = seats.filter((seat) => seat === 'staying').length
  const next =
    helpers > 0 ? `The next round has ${helpers + 1} uploaders.` : 'Tap a finished peer to keep it for one more upload.'
  return `2 peers arrived and ${uploads.length} finished, which leaves ${waiting} waiting. ${next}`
})
</script>

<template>
  <LiveFigure goal="Get everyone the last piece" :status :is-done="model.waiting === 0" @reset="reset">
    <template #default="{ isNarrow }">
      <SceneWithPanel label="Peers that all lack the same piece" :is-narrow :height="354" :panel-height="146">
        <template #default="{ width }">
          <PeerScreen v-bind="at(undefined, width)" :width="72" :has="pieces" tone="second"
            ><text class="bold-text fill-second" x="48" y="5">seed</text></PeerScreen
          >
          <template v-for="(state, seat) of model.seats" :key="seat">
            <PeerScreen
              v-if="state === 'waiting'"
              v-bind="at(seat, width)"
              :width="62"
              :has="pieces.slice(0, rare)"
              marks-gaps
            />
            <TapTarget
              v-else-if="state !== 'empty'"
              :label="`Keep peer ${seat + 1}, who is ${state}`"
              :aria-pressed="state === 'staying'"
              @press="act((swarm) => swarm.toggle(seat))"
            >
              <rect
                v-bind="at(seat, width)"
                transform="translate(-42 -30)"
                class="area"
                width="84"
                height="82"
                rx="10"
                stroke="var(--tone-special)"
                stroke-width="2"
                :stroke-dasharray="state === 'staying' ? undefined : '4 4'"
              />
              <PeerScreen
                v-bind="at(seat, width)"
                :width="62"
                :has="model.isIdle ? pieces : pieces.slice(0, rare)"
                :name="state"
                :tone="state === 'staying' ? 'special' : 'idle'"
              />
            </TapTarget>
            <PeerScreen
              v-else-if="model.uploads.some(({ from }) => from === seat)"
              v-bind="at(seat, width)"
              :width="62"
              :has="pieces"
              :is-offline="model.isIdle"
              name="left"
            />
          </template>
          <g v-for="{ from, to } of model.uploads" :key="to">
            <PacketTrail
              v-bind="shorten(at(from, width), at(to, width), 28, 22)"
              :tone="from === undefined ? 'second' : 'special'"
              :progress="model.progress"
            />
            <FilmPiece
              v-if="!model.isIdle"
              v-bind="between(at(from, width), at(to, width), model.progress)"
              :piece="rare"
              :width="16"
            />
          </g>
        </template>
        <template #panel="{ width }">
          <text class="big-text" :class="model.waiting > 0 ? 'fill-bad' : 'fill-second'" y="22"
            >{{ model.waiting }} waiting</text
          >
          <g
            v-for="(count, i) of bars"
            :key="i"
            :transform="`translate(${(width * (i + 0.5)) / 8} ${122 - heightOf(count)})`"
          >
            <rect class="fill-bad" x="-10" width="20" :height="heightOf(count)" />
            <text y="-5" text-anchor="middle">{{ count }}</text>
          </g>
          <path class="axis" :d="`M0 122H${width}`" />
          <text class="soft-text" y="142">after each round</text>
        </template>
      </SceneWithPanel>
    </template>
    <template #controls>
      <button type="button" class="button is-main" @click="act((swarm) => swarm.nextRound().play())">Next round</button>
    </template>
  </LiveFigure>
</template>
