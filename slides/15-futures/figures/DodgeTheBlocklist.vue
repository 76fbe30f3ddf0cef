<!-- Each day, the reader looks for the generated domain that the censor missed, and publishes an update there. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure, PacketTrail, TapTarget } from '@peerlab/ui/components'
import { colorOf, shorten, Tween, useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import PhoneTown from './PhoneTown.vue'
import TownTally from './TownTally.vue'
import { domainCount, domainsOn } from './daily-domains.ts'
import { flood, listNames, phones, positionOf, spareLinks, townLinks } from './town.ts'

const lastDay = 3
const modes = [
  [false, 'keep it'],
  [true, 'pass it on'],
] as const
const firstDay = () => ({ day: 1, checked: [0], updated: [] as number[], isShared: false })
const state = ref(firstDay())
const { model, act, reset } = useLive(() => {
  state.value = firstDay()
  return new Tween()
})

const today = computed(() => domainsOn(state.value.day))
const isRegistered = computed(() => state.value.checked.includes(today.value.free))
const listVisitors = (domain: number): number[] => phones.filter((phone) => today.value.tried[phone] === domain)
const links = computed(() => (state.value.isShared ? [...townLinks, ...spareLinks] : []))
const hops = computed(() =>
  flood([...state.value.updated, ...(isRegistered.value ? listVisitors(today.value.free) : [])], links.value),
)
const isDone = computed(() => hops.value.size === phones.length && state.value.day <= lastDay)
const latest = computed(() => state.value.checked.at(-1))
const replay = (): void => act((update) => update.play(1200))

function register(domain: number): void {
  // Finding the free domain gives away that all the others are seized.
  if (domain === today.value.free) state.value.checked.push(...today.value.domains.keys())
  state.value.checked.push(domain)
  replay()
}

function sleep(): void {
  state.value = { ...state.value, day: state.value.day + 1, checked: [], updated: [...hops.value.keys()] }
}

/** The domains' cards sit above the town, whose top is at y = 0. */
const cards = { headingY: -108, top: -96, height: 52, portY: -42 }
const cardSpacing = (width: number): number => Math.min(width - 6, 600) / domainCount
const placeServer = (domain: number, width: number) => ({
  x: width / 2 + (domain - 2) * cardSpacing(width),
  y: cards.portY,
})

function describeCard(domain: number) {
  if (!state.value.checked.includes(domain)) return { tone: 'special', text: 'register' } as const
  return domain === today.value.free
    ? ({ tone: 'second', text: 'yours' } as const)
    : ({ tone: 'bad', text: 'seized' } as const)
}

function placeTrip(phone: number, width: number) {
  const domain = today.value.tried[phone]!
  const server = placeServer(domain, width)
  const device = shorten(server, positionOf(phone, width), 16, 23).to
  const lane = listVisitors(domain).filter((other) => positionOf(other, width).x < positionOf(phone, width).x).length
  const progress = domain === latest.value ? Math.min(1, 3 * model.value.progress) : 1
  return domain === today.value.free
    ? { from: server, to: device, progress }
    : { from: device, to: { ...server, x: server.x + 20 * (lane - 1) }, progress, isDropped: true }
}

const status = computed(() => {
  const { day } = state.value
  if (hops.value.size === phones.length) {
    const verdict = isDone.value
      ? 'The censor seized four domains in five, and needed all of them.'
      : 'Start over, and be quicker.'
    return `Everyone has it on day ${day}. ${verdict}`
  }
  if (latest.value === undefined)
    return `Day ${day} brings five new domains, and each phone tries one. The censor has seized four. Find the fifth.`
  const visitors = listNames(listVisitors(latest.value))
  if (latest.value === today.value.free)
    return `It’s yours, and the update goes to ${visitors}. That makes ${hops.value.size} of 12. Must the others wait for their own lucky day?`
  const freeDomain = isRegistered.value ? 'yours' : 'still free: tap to find it'
  return `The censor has seized ${today.value.domains[latest.value]}, and hears from ${visitors} there. One of today’s domains is ${freeDomain}.`
})
</script>

<template>
  <LiveFigure goal="Get an update to every phone within three days" :status :is-done @reset="reset">
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 -126 ${width} 474`"
        role="group"
        aria-label="Today’s five domains above the town"
      >
        <text class="soft-text" :x="width / 2" :y="cards.headingY" text-anchor="middle">
          the domains for day {{ state.day }}
        </text>
        <PhoneTown :width :links :hops :progress="model.progress">
          <g v-for="(domain, phone) of today.tried" :key="phone">
            <PacketTrail
              v-if="domain === latest && domain !== today.free"
              v-bind="placeTrip(phone, width)"
              :tone="describeCard(domain).tone"
            />
            <text
              v-else-if="!isRegistered && !hops.has(phone)"
              class="halo-text"
              :class="`fill-${describeCard(domain).tone}`"
              v-bind="positionOf(phone, width)"
              dy="35"
            >
              {{ today.domains[domain] }}
            </text>
          </g>
          <!-- A ring marks each recipient, because a download can pass behind other phones. -->
          <g v-for="phone of isRegistered ? listVisitors(today.free) : []" :key="phone">
            <PacketTrail v-bind="placeTrip(phone, width)" tone="second" />
            <circle
              :cx="positionOf(phone, width).x"
              :cy="positionOf(phone, width).y"
              r="26"
              fill="none"
              :stroke="colorOf('second')"
              stroke-width="3"
            />
          </g>
        </PhoneTown>
        <TapTarget
          text-anchor="middle"
          v-for="(name, domain) of today.domains"
          :key="domain"
          :label="`${name}: ${describeCard(domain).text}`"
          :transform="`translate(${placeServer(domain, width).x} ${cards.top})`"
          @press="register(domain)"
        >
          <rect
            :x="2 - cardSpacing(width) / 2"
            :width="cardSpacing(width) - 4"
            :height="cards.height"
            rx="9"
            :fill="state.checked.includes(domain) ? colorOf(describeCard(domain).tone) : 'var(--panel)'"
            :stroke="colorOf(describeCard(domain).tone)"
            stroke-width="2"
          />
          <text :class="state.checked.includes(domain) ? 'inverse-text' : 'bold-text'" y="21">{{ name }}</text>
          <text :class="state.checked.includes(domain) ? 'inverse-text' : 'fill-special'" y="42">
            {{ describeCard(domain).text }}
          </text>
        </TapTarget>
        <TownTally
          :width
          name="days left"
          :total="lastDay"
          :used="state.day - 1"
          :score="`${hops.size} updated`"
          tone="good"
        />
      </svg>
    </template>
    <template #controls>
      <button type="button" class="button" @click="sleep">Next day</button>
      <FigureChoice v-model="state.isShared" label="Phones" :options="modes" @update:model-value="replay" />
    </template>
  </LiveFigure>
</template>

<style scoped>
.button {
  padding-inline: 8px;
}
</style>
