<!-- Birthday punching by hand, next to the odds. Earlier hits stay on the chart. -->
<script setup lang="ts">
import { birthdayPunchOdds } from '@peerlab/engine/measures'
import { FigureChoice, LiveFigure } from '@peerlab/ui/components'
import { computed, ref, shallowRef, triggerRef, watch } from 'vue'
import { PortSearch } from './port-search.ts'
import PortWall from './PortWall.vue'

const counts = [1, 32, 256]
const openCount = ref(counts.at(-1)!)
let seed = 1
const search = shallowRef(new PortSearch(openCount.value, seed))
const hits = ref<{ open: number; probes: number }[]>([])
const probes = computed(() => search.value.probed.size)

function reset(): void {
  search.value = new PortSearch(openCount.value, ++seed)
}
watch(openCount, reset, { flush: 'sync' })

function probe(port?: number): void {
  if (search.value.isFound) return
  search.value.probe(port)
  triggerRef(search)
  if (search.value.isFound) hits.value.push({ open: openCount.value, probes: probes.value })
}

function spray(): void {
  if (search.value.isFound) reset()
  for (let i = 0; i < 100; i++) probe()
}

const axisEnd = computed(
  () => 1000 * Math.ceil(Math.max(1, probes.value, ...hits.value.map((hit) => hit.probes)) / 1000),
)
const x = (sent: number): number => 48 + (250 * sent) / axisEnd.value
const y = (odds: number, isNarrow: boolean): number => 36 + (1 - odds) * (isNarrow ? 100 : 224)
const curve = (open: number, isNarrow: boolean): string =>
  Array.from({ length: 51 }, (_, i) => (i * axisEnd.value) / 50)
    .map((sent) => `${x(sent)},${y(birthdayPunchOdds(open, sent), isNarrow)}`)
    .join(' ')

const status = computed(() => {
  if (probes.value === 0) return 'Each green speck is a port that would let Alice in. She can’t see them.'
  if (search.value.isFound)
    return `Probe ${probes.value} got in, at port ${search.value.latest}. Beginner’s luck? Send more probes to try a new wall.`
  const percent = (100 * birthdayPunchOdds(openCount.value, probes.value)).toFixed(1)
  return `Nothing but brick. By now, ${percent}% of searches would have found a hole.`
})

function startOver(): void {
  openCount.value = counts.at(-1)!
  hits.value = []
  seed = 0
  reset()
}

const description = computed(() => {
  const odds = (open: number): string =>
    [100, 500, 1000]
      .map((sent) => `${Math.round(100 * birthdayPunchOdds(open, sent))}% after ${sent} probes`)
      .join(', ')
  return `Open ports: ${openCount.value}. The chance of a hit is ${odds(openCount.value)}.`
})
</script>

<template>
  <LiveFigure goal="Rub the wall to find a hole" :description :status :is-done="search.isFound" @reset="startOver">
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} ${isNarrow ? 462 : 290}`"
        role="group"
        aria-label="Few ports are open, but the chance of a hit rises quickly with each probe."
        text-anchor="middle"
      >
        <PortWall
          :width="isNarrow ? 326 : 390"
          :open="search.open"
          :probed="new Set(search.probed)"
          :latest="search.latest"
          @probe="probe"
        />
        <g :transform="isNarrow ? 'translate(14 294)' : 'translate(420 0)'" text-anchor="end">
          <text class="bold-text" y="18" text-anchor="start">Chance of a hit</text>
          <g v-for="odds of [0, 0.5, 1]" :key="odds" :transform="`translate(0 ${y(odds, isNarrow)})`">
            <path d="M48 0h250" stroke="var(--hairline)" />
            <text class="soft-text" x="34" y="5">{{ 100 * odds }}%</text>
          </g>
          <text class="soft-text" x="53" :y="y(0, isNarrow) + 25">0</text>
          <text class="soft-text" x="298" :y="y(0, isNarrow) + 25">{{ axisEnd.toLocaleString('en') }} probes</text>
          <g v-for="open of counts" :key="open">
            <polyline :class="open === openCount ? 'names' : 'link'" :points="curve(open, isNarrow)" />
            <text
              :class="open === openCount ? 'bold-text fill-second' : 'soft-text'"
              x="298"
              :y="y(birthdayPunchOdds(open, axisEnd), isNarrow) - 7"
            >
              {{ open }} open
            </text>
          </g>
          <circle
            v-for="(hit, i) of hits"
            :key="i"
            class="fill-second"
            :cx="x(hit.probes)"
            :cy="y(birthdayPunchOdds(hit.open, hit.probes), isNarrow)"
            r="6"
          />
          <g :transform="`translate(${x(probes)} ${y(birthdayPunchOdds(openCount, probes), isNarrow)})`">
            <circle class="attack" r="8" />
            <text v-if="x(probes) < 185" class="bold-text halo-text fill-bad" x="40" y="-6">you</text>
          </g>
        </g>
      </svg>
    </template>
    <template #controls>
      <FigureChoice
        v-model="openCount"
        label="Bob opens"
        :options="counts.map((count) => [count, `${count}`] as const)"
      />
      <button type="button" class="button" @click="spray">Send 100 random probes</button>
    </template>
  </LiveFigure>
</template>
