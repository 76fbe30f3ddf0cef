<!-- Trust flows along ratings. The reader first traps it in a clique, and then drains it with a pre-trusted peer. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { FigureChoice, LiveFigure, PacketTrail, TapTarget } from '@peerlab/ui/components'
import { between, polyline, shorten, Tween, useLive, type Point } from '@peerlab/ui/figures'
import { computed, shallowRef } from 'vue'
import MarketScene from './MarketScene.vue'
import {
  cliqueShare,
  fixedRatings,
  flowOfTrust,
  names,
  optionalRatings,
  seller,
  type Rating,
  type TrustRules,
} from './trust-flow.ts'

const { isDefense } = defineProps<{ isDefense?: boolean }>()

const opening: TrustRules = { ratings: [optionalRatings[isDefense ? 0 : 2]!], restart: 0.1 }
const rules = shallowRef(opening)
const flow = shallowRef(flowOfTrust(opening))
const { model, act, reset, playOnClicks } = useLive(() => {
  rules.value = opening
  flow.value = flowOfTrust(opening)
  return new Tween()
})
/** Most of the change comes in the first rounds, so those play slowly. */
const round = computed(() => Math.round(model.value.progress ** 2 * (flow.value.length - 1)))
const scores = computed(() => flow.value[round.value]!)
const share = computed(() => cliqueShare(scores.value))

function change(update: Partial<TrustRules>): void {
  rules.value = { ...rules.value, ...update }
  flow.value = flowOfTrust(rules.value, scores.value)
  act((rounds) => rounds.play(2500))
}
const isOn = (rating: Rating): boolean => rules.value.ratings.includes(rating)
const toggle = (rating: Rating): void =>
  change({ ratings: optionalRatings.filter((each) => isOn(each) !== (each === rating)) })
playOnClicks([() => toggle(optionalRatings[0]!)])

const places = [
  [-1, 214],
  [-0.36, 110],
  [-0.36, 214],
  [-0.36, 316],
  [0.48, 214],
  [1, 110],
  [1, 316],
] as const
const at = (peer: number, edge: number): Point => ({ x: places[peer]![0] * edge, y: places[peer]![1] })
const arrow = ([from, to]: Rating, edge: number) => shorten(at(from, edge), at(to, edge), 29, 34)
const toneOf = (peer: number): Tone => (peer === rules.value.preTrusted ? 'second' : peer >= seller ? 'bad' : 'good')
const percent = (value: number): string => `${Math.round(100 * value)}%`
const level = (peer: number): number => Math.min(60, 140 * scores.value[peer]!)
/** The level that remains once the restart has taken its share for the pre-trusted peer. */
const keptLevel = (peer: number): number =>
  level(peer) * (rules.value.preTrusted === undefined ? 1 : 1 - rules.value.restart)

const explanation = computed(() => {
  const { ratings, preTrusted } = rules.value
  if (isDefense && preTrusted === undefined) return 'Tap a peer to make it pre-trusted.'
  if (preTrusted !== undefined)
    return preTrusted >= seller
      ? 'You put one of its members on the list.'
      : `Trust keeps restarting at ${names[preTrusted]}, and only what reaches Ann can leak.`
  if (ratings.length === 0) return 'With no ratings between the groups, trust stays where it is. Tap a plus.'
  if (!ratings.some(([, to]) => to === seller))
    return 'No honest peer rates you, so nothing flows in. Tap a plus to earn a rating.'
  return ratings.some(([from]) => from === seller)
    ? 'Trust flows in, but your rating of Cem lets it out again.'
    : 'Trust trickles in, and never gets out.'
})
const status = computed(() =>
  model.value.isIdle
    ? `The clique holds ${percent(share.value)}. ${explanation.value}`
    : 'In each round, every peer passes its trust along its arrows.',
)

const description = computed(() =>
  [...fixedRatings, ...rules.value.ratings].map(([from, to]) => `${names[from]} rates ${names[to]}.`).join(' '),
)
</script>

<template>
  <LiveFigure
    :goal="isDefense ? 'Push the clique below 10%' : 'Collect 90% of all trust'"
    :description
    :status
    :is-done="model.isIdle && (isDefense ? share < 0.1 : share >= 0.9)"
    @reset="reset"
  >
    <template #default="{ width, isNarrow }">
      <MarketScene
        v-slot="{ edge }"
        :width
        :height="400"
        :middle="`round ${round}`"
        label="Four honest peers rate each other in a circle. So do a seller and two Sybils."
        is-your-shop
        has-clique
      >
        <g v-if="rules.preTrusted !== undefined">
          <path
            :d="`M${0.06 * edge} 58V${at(rules.preTrusted, edge).y - 44}H${at(rules.preTrusted, edge).x + 18}v12m-5-6l5 6 5-6`"
            fill="none"
            stroke="var(--tone-second)"
            stroke-width="3"
            stroke-linejoin="round"
          />
          <text class="bold-text fill-second" y="48">{{ percent(rules.restart) }} of every tank</text>
        </g>
        <g v-for="rating of [...fixedRatings, ...rules.ratings]" :key="rating.join()">
          <PacketTrail
            v-bind="arrow(rating, edge)"
            :tone="rating[0] >= seller ? 'bad' : 'good'"
            :scale="0.7 + (isNarrow ? 0.25 : 0.6) * rating[2] * scores[rating[0]]!"
          />
          <circle
            v-if="!model.isIdle"
            :class="`fill-${toneOf(rating[0])}`"
            :cx="between(at(rating[0], edge), at(rating[1], edge), (5 * model.progress) % 1).x"
            :cy="between(at(rating[0], edge), at(rating[1], edge), (5 * model.progress) % 1).y"
            :r="7 * Math.sqrt(rating[2] * scores[rating[0]]!)"
          />
        </g>
        <TapTarget
          v-for="rating of isDefense ? [] : optionalRatings"
          :key="rating.join()"
          :label="`${names[rating[0]]} rates ${names[rating[1]]}`"
          :aria-pressed="isOn(rating)"
          @press="toggle(rating)"
        >
          <path
            v-if="!isOn(rating)"
            class="link"
            stroke-dasharray="4 5"
            :d="polyline(Object.values(arrow(rating, edge)))"
          />
          <g :transform="`translate(${0.05 * edge} ${between(at(rating[0], edge), at(rating[1], edge), 0.5).y})`">
            <circle r="24" fill="transparent" />
            <circle class="fill-special" r="14" />
            <path :d="isOn(rating) ? 'M-7 0H7' : 'M-7 0H7M0-7V7'" stroke="var(--panel)" stroke-width="3" />
          </g>
        </TapTarget>
        <g v-for="(name, peer) of names" :key="name" :transform="`translate(${at(peer, edge).x} ${at(peer, edge).y})`">
          <rect x="-29" y="-30" width="58" height="60" fill="var(--panel)" />
          <rect
            :class="peer >= seller ? 'fill-bad' : 'fill-good'"
            opacity="0.4"
            x="-29"
            :y="30 - keptLevel(peer)"
            width="58"
            :height="keptLevel(peer)"
          />
          <rect
            v-if="rules.preTrusted !== undefined"
            class="fill-second"
            opacity="0.55"
            x="-29"
            :y="30 - level(peer)"
            width="58"
            :height="rules.restart * level(peer)"
          />
          <path
            d="M-29-32v62h58v-62"
            fill="none"
            :stroke="`var(--tone-${toneOf(peer)})`"
            stroke-width="3"
            stroke-linejoin="round"
          />
          <text y="-8">{{ name.split(' ')[0] }}</text>
          <text class="bold-text" y="18">{{ percent(scores[peer]!) }}</text>
          <TapTarget
            v-if="isDefense"
            :label="`Pre-trust ${name}`"
            :aria-pressed="peer === rules.preTrusted"
            @press="change({ preTrusted: peer === rules.preTrusted ? undefined : peer })"
          >
            <rect x="-29" y="-30" width="58" height="60" fill="transparent" />
          </TapTarget>
        </g>
        <rect class="fill-good" :x="-edge" y="380" :width="2 * edge" height="12" />
        <rect class="fill-bad" :x="edge * (1 - 2 * share)" y="380" :width="2 * edge * share" height="12" />
        <text class="bold-text fill-good" :x="-edge" y="373" text-anchor="start">honest {{ percent(1 - share) }}</text>
        <text class="bold-text fill-bad" :x="edge" y="373" text-anchor="end">clique {{ percent(share) }}</text>
      </MarketScene>
    </template>
    <template v-if="isDefense" #controls>
      <FigureChoice
        :model-value="rules.restart"
        label="Restart"
        :options="[0.01, 0.1, 0.3].map((each) => [each, percent(each)] as const)"
        @update:model-value="change({ restart: $event })"
      />
    </template>
  </LiveFigure>
</template>
