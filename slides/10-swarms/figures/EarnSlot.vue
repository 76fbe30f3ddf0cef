<!-- The reader divides an uplink among five neighbors, each of which sends a piece to its three fastest uploaders. -->
<script setup lang="ts">
import { LiveFigure, PacketTrail, SliderHandle } from '@peerlab/ui/components'
import { between, Tween, useLive } from '@peerlab/ui/figures'
import { computed, shallowRef } from 'vue'
import { pieces } from './film.ts'
import FilmPiece from './FilmPiece.vue'
import PeerScreen from './PeerScreen.vue'
import { evenSplit, neighbors, rateToBeat, slotsWon, spareRate, uplink, withRate } from './upload-budget.ts'

const rates = shallowRef(evenSplit)
const startOver = (): void => {
  rates.value = evenSplit
}
const { playOnClicks } = useLive(() => new Tween())
playOnClicks([() => (rates.value = [40, 20, 0, 20, 20]), () => (rates.value = [40, 10, 0, 15, 30])], startOver)

const hasSlot = computed(() => slotsWon(rates.value))
const slotCount = computed(() => hasSlot.value.filter(Boolean).length)
const x = (neighbor: number, width: number): number => (width * (neighbor + 0.5)) / neighbors.length
const baseline = 174
const unit = 1.15
/** Your bar, relative to the middle of a neighbor's column on a phone. */
const bar = { center: 10, width: 18 }
const stretch = (width: number): number => width / 350
const y = (rate: number): number => baseline - unit * rate
const link = (neighbor: number, width: number) => ({
  from: { x: x(neighbor, width), y: 272 },
  to: { x: width / 2 + 22 * (neighbor - 2), y: 332 },
})

const status = computed(() => {
  const wasted = rates.value.reduce((sum, rate, i) => sum + (hasSlot.value[i] ? 0 : rate), 0)
  const rest =
    wasted > 0
      ? `You’re spending ${wasted} kB/s on peers that give nothing back. Drag your bars.`
      : `You have ${spareRate(rates.value)} kB/s to spare.`
  return `You’re unchoked by ${slotCount.value} of ${neighbors.length} neighbors. ${rest}`
})
</script>

<template>
  <LiveFigure goal="Win four slots with 100 kB/s" :status :is-done="slotCount >= 4" @reset="startOver">
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 404`"
        role="group"
        aria-label="Your upload rate to each neighbor"
        text-anchor="middle"
      >
        <text class="soft-text" :x="width / 2" y="15">
          kB/s from three rivals, and from <tspan class="bold-text fill-special">you</tspan>
        </text>
        <g v-for="({ name, rivals }, i) of neighbors" :key="name">
          <g :transform="`translate(${x(i, width)} 0) scale(${stretch(width)} 1)`">
            <rect
              v-for="(rival, rank) of rivals"
              :key="rival"
              class="fill-idle"
              :opacity="hasSlot[i] && rank === 0 ? 0.25 : 0.8"
              :x="-11 - 9 * rank"
              :y="y(rival)"
              width="7"
              :height="unit * rival"
            />
            <rect
              :class="hasSlot[i] ? 'fill-special' : 'fill-bad'"
              :x="bar.center - bar.width / 2"
              :y="y(rates[i]!)"
              :width="bar.width"
              :height="unit * rates[i]!"
            />
            <path class="axis" :d="`M-31 ${baseline}h62`" />
            <path :d="`M-11 ${y(rateToBeat(i))}h32`" stroke="var(--ink)" stroke-dasharray="3 2" stroke-width="1.5" />
          </g>
          <text :class="hasSlot[i] ? 'bold-text fill-good' : 'fill-bad'" :x="x(i, width)" y="42">
            beat {{ rateToBeat(i) }}
          </text>
          <PeerScreen :x="x(i, width)" :y="220" :width="48" :has="pieces" :name :tone="hasSlot[i] ? 'good' : 'idle'" />
          <PacketTrail
            v-bind="link(i, width)"
            :tone="hasSlot[i] ? 'good' : 'bad'"
            :is-dropped="!hasSlot[i]"
            :progress="hasSlot[i] ? 1 : 0.5"
          />
          <FilmPiece
            v-if="hasSlot[i]"
            v-bind="between(link(i, width).from, link(i, width).to, 0.4)"
            :piece="hasSlot.slice(0, i).filter(Boolean).length"
            :width="12"
          />
          <SliderHandle
            :model-value="rates[i]!"
            :x="x(i, width) + bar.center * stretch(width)"
            :y="y(rates[i]!)"
            :width="44 * stretch(width)"
            :text="`${rates[i]}`"
            :aria-label="`Upload to ${name}`"
            :aria-valuetext="`${rates[i]} kB/s, against ${rateToBeat(i)} from the slowest rival`"
            :tone="hasSlot[i] ? 'special' : 'bad'"
            is-vertical
            grows-upward
            :max="uplink"
            :step="5"
            :value-at="(point) => (baseline - point.y) / unit"
            @update:model-value="rates = withRate(rates, i, $event)"
          >
            <!-- The arrows stay beside the bar, so that its visible top is its value. -->
            <path
              :transform="`translate(${(bar.width / 2) * stretch(width)} 0)`"
              d="M3-3l5-8 5 8zM3 3l5 8 5-8z"
              fill="var(--ink)"
            />
          </SliderHandle>
          <text
            class="bold-text"
            :class="hasSlot[i] ? 'fill-special' : 'fill-bad'"
            :x="x(i, width) + bar.center * stretch(width)"
            :y="baseline + 18"
            pointer-events="none"
          >
            {{ rates[i] }}
          </text>
        </g>
        <PeerScreen :x="width / 2" :y="366" :width="92" :has="pieces.slice(0, slotCount)" tone="special">
          <text class="bold-text fill-special" x="-60" y="6" text-anchor="end">you</text>
          <text class="bold-text fill-bad" x="60" y="6" text-anchor="start">
            choked by {{ neighbors.length - slotCount }}
          </text>
        </PeerScreen>
      </svg>
    </template>
  </LiveFigure>
</template>
