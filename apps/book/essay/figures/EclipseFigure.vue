<script setup lang="ts">
import { deriveStream } from '@peerlab/engine'
import { computed, ref, watch } from 'vue'
import FigureSlider from '../../../../ui/figures/FigureSlider.vue'
import LiveFigure from '../../../../ui/figures/live/LiveFigure.vue'
import { useLive } from '../../../../ui/figures/live/use-live.ts'
import type { Point } from '../../../../ui/figures/network.ts'
import { facts } from '../../../../ui/figures/describe.ts'
import { Broadcast } from '../models/broadcast.ts'
import { bob, links, peerCount, placeOf, polar, type Link, type Trail } from '../models/ring.ts'
import { isSybil, outboundCount, pickPeers, tryRestarts } from '../models/sybils.ts'
import RingLetter from './RingLetter.vue'
import RingPeer from './RingPeer.vue'
import RingStage from './RingStage.vue'

const { isDefended = false } = defineProps<{ isDefended?: boolean }>()
const sybils = ref(isDefended ? 200 : 12)
const ranges = ref(1)
const restarts = ref(0)
let publisher = 12
const attack = computed(() => ({ sybils: sybils.value, ranges: isDefended ? ranges.value : undefined }))
const picked = computed(() => pickPeers(attack.value, deriveStream(restarts.value, 'bob')))
const honest = computed(() => picked.value.filter((node) => !isSybil(node)))
const eclipses = computed(() => tryRestarts(attack.value).filter((count) => count === outboundCount).length)

// The Sybils relay nothing, so only Bob's honest connections count.
const { model, reset } = useLive(
  () =>
    new Broadcast({
      seed: 1,
      publisher,
      links: [...links.filter((link) => !link.includes(bob)), ...honest.value.map((peer): Link => [bob, peer])],
    }),
  2,
)
model.value.simulation.run()
watch(picked, reset, { flush: 'sync' })

function press(peer: number): void {
  if (peer === bob) restarts.value++
  else publisher = peer
  reset()
}

const clusterOf = (range: number): Point =>
  polar(range / ranges.value + 0.6, ranges.value === 1 ? 0 : 56 + 4 * ranges.value)
const spacing = computed(() => (ranges.value === 1 ? 6.2 : 5.2))
const goldenTurn = 0.381966

/** Packs each range's Sybils like the seeds of a sunflower. */
function sybilAt(sybil: number): Point {
  const rank = Math.floor(sybil / ranges.value)
  const center = clusterOf(sybil % ranges.value)
  const offset = polar(rank * goldenTurn, spacing.value * Math.sqrt(rank + 0.5))
  return { x: center.x + offset.x, y: center.y + offset.y }
}
const diamond = ({ x, y }: Point, r: number): string =>
  `M${x.toFixed(1)} ${(y - r).toFixed(1)}l${r} ${r}l${-r} ${r}l${-r} ${-r}z`
const swarm = computed(() => Array.from({ length: sybils.value }, (_, sybil) => diamond(sybilAt(sybil), 4)).join(''))
const trails = computed(() =>
  picked.value.map((node): Trail => ({
    from: placeOf(bob),
    ...(isSybil(node) ? { to: sybilAt(node - peerCount), tone: 'bad' } : { to: placeOf(node), tone: 'good' }),
  })),
)
const status = computed(() =>
  honest.value.length === 0
    ? 'Eclipsed. Bob has four healthy connections, and they’re all you. Tap any other peer to publish, and he hears nothing.'
    : `Bob picked ${honest.value.length} honest ${honest.value.length === 1 ? 'peer' : 'peers'}, so the news gets through. Tap him to make him restart and pick again.`,
)

const stateOf = (peer: number): string =>
  facts(
    model.value.reached.has(peer) ? 'has the news' : 'hasn’t heard',
    honest.value.includes(peer) && 'connected to Bob',
  )

function startOver(): void {
  sybils.value = isDefended ? 200 : 12
  ranges.value = 1
  restarts.value = 0
  publisher = 12
  reset()
  model.value.simulation.run()
}
</script>

<template>
  <LiveFigure
    :goal="isDefended ? 'Eclipse Bob, who now allows one peer per range' : 'Take all four of Bob’s connections'"
    :status
    :is-done="honest.length === 0"
    @reset="startOver"
  >
    <template #default="layout">
      <RingStage
        v-bind="layout"
        label="Bob picks four peers among the honest ring and the attacker’s identities in the middle"
        :panel-height="140"
        :trails="trails"
        :name-of="(peer) => (peer === bob ? 'Restart Bob' : `Publish from peer ${peer + 1}`)"
        :state-of
        @press="press"
      >
        <template #under>
          <circle
            v-for="range of ranges"
            :key="range"
            class="attack-area"
            :cx="clusterOf(range).x"
            :cy="clusterOf(range).y"
            :r="spacing * Math.sqrt(sybils / ranges) + 6"
          />
          <path class="fill-bad" opacity="0.45" :d="swarm" />
        </template>
        <template #default="{ node }">
          <RingLetter v-if="node !== bob && model.reached.has(node)" tone="good" />
          <RingPeer v-else :tone="model.reached.has(node) ? 'good' : 'idle'" :name="node === bob ? 'Bob' : ''" />
        </template>
        <template #over>
          <path
            class="fill-bad"
            stroke="var(--panel)"
            :d="
              picked
                .filter(isSybil)
                .map((node) => diamond(sybilAt(node - peerCount), 8))
                .join('')
            "
          />
          <text
            class="halo-text"
            :y="ranges === 1 ? spacing * Math.sqrt(sybils) + 22 : 5"
            text-anchor="middle"
            color="var(--tone-bad)"
            >all you</text
          >
        </template>
        <template #panel>
          <text y="18">Bob’s connections</text>
          <template v-for="(node, i) of picked" :key="i">
            <path v-if="isSybil(node)" class="fill-bad" :d="diamond({ x: 170 + 32 * i, y: 13 }, 13)" />
            <circle v-else class="fill-good" :cx="170 + 32 * i" cy="13" r="11" />
          </template>
          <text y="56"><tspan color="var(--tone-bad)">Eclipsed in {{ eclipses }}</tspan> of 100 restarts</text>
          <rect
            v-for="(_, i) of 100"
            :key="i"
            :x="14 * Math.floor(i / 5)"
            :y="66 + 14 * (i % 5)"
            width="11"
            height="11"
            rx="2"
            :fill="i < eclipses ? 'var(--tone-bad)' : 'var(--hairline)'"
          />
        </template>
      </RingStage>
    </template>
    <template #controls>
      <FigureSlider v-model="sybils" label="Identities" :min="8" :max="200" />
      <FigureSlider v-if="isDefended" v-model="ranges" label="Ranges" :min="1" :max="8" />
    </template>
  </LiveFigure>
</template>
