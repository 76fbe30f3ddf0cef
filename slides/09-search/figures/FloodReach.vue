<!-- The reader chooses the TTL of each flood, without knowing how far away the song is. -->
<script setup lang="ts">
import { LiveFigure, SceneWithPanel } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { BlindSearch, SearchLog } from './blind-search.ts'
import OverlayMap from './OverlayMap.vue'
import QueryBar from './QueryBar.vue'

const songs = [
  { name: 'single', holders: [9, 3, 14, 28, 33, 38, 23] },
  { name: 'B-side', holders: [34, 6, 30] },
  { name: 'bootleg', holders: [11] },
]
const budget = 120
const fullFlood = new BlindSearch({ ttl: 7 }, songs[0]!.holders)
const { model, act, reset, playOnClicks } = useLive(() => new SearchLog<number>(fullFlood), 0.25)

const foundIn = (log: SearchLog<number>): number =>
  log.entries.filter(({ search }) => search.isIdle && search.hit).length
const found = computed(() => foundIn(model.value))
const spent = computed(() => model.value.entries.flatMap(({ search }) => search.probes).length)
const probesFor = (song: number) =>
  model.value.entries.flatMap(({ label, search }) => (label === song ? search.probes : []))

const flood = (ttl: number) => (log: SearchLog<number>) => {
  log.latest.finish()
  if (foundIn(log) === songs.length) log.entries.length = 0
  const song = foundIn(log)
  log.add(song, new BlindSearch({ ttl }, songs[song]!.holders))
}
playOnClicks([1, 1, 2, 1, 2, 4].map(flood))

const status = computed(() => {
  const { latest, entries, isIdle } = model.value
  const cost = `${latest.probes.length} queries, ${latest.probes.filter(({ isDuplicate }) => isDuplicate).length} of them duplicates`
  if (entries.length === 0) return `A TTL of 7 took ${cost}, and the single was next door. Find it for less.`
  if (!isIdle) return 'Each node forwards the query until its TTL runs out.'
  if (found.value === songs.length)
    return `All three found with ${spent.value} queries. ${spent.value <= budget ? 'Starting small paid off.' : 'That’s over budget. Try starting small.'}`
  const next = songs[found.value]!.name
  return latest.hit ? `Found with ${cost}. Now find the ${next}.` : `No hit after ${cost}. The ${next} is farther away.`
})
</script>

<template>
  <LiveFigure
    :goal="`Find three songs with ${budget} queries`"
    :status
    :is-done="found === songs.length && spent <= budget"
    @reset="reset"
  >
    <template #default="{ isNarrow }">
      <SceneWithPanel label="A flood among 40 nodes" :is-narrow :height="370" :panel-height="214">
        <OverlayMap v-bind="model.picture" :holders="model.latest.hit ? model.latest.holders : []" :is-narrow />
        <template #panel="{ width }">
          <text class="bold-text" y="14"
            ><tspan class="fill-second">new</tspan> + <tspan class="fill-bad">duplicate</tspan> queries</text
          >
          <QueryBar :y="26" :width name="one flood, TTL 7" :probes="fullFlood.probes" :max="budget" />
          <QueryBar
            v-for="({ name }, i) of songs"
            :key="name"
            :y="66 + 40 * i"
            :width
            :name="i < found ? `${name}: found` : name"
            :probes="probesFor(i)"
            :max="budget"
            :is-current="i === found"
          />
          <text class="big-text" :class="{ 'fill-bad': spent > budget }" y="210">{{ spent }} of {{ budget }}</text>
        </template>
      </SceneWithPanel>
    </template>
    <template #controls>
      <button v-for="ttl of [1, 2, 4, 7]" :key="ttl" type="button" class="button" @click="act(flood(ttl))">
        TTL {{ ttl }}
      </button>
    </template>
  </LiveFigure>
</template>

<style scoped>
.button {
  padding-inline: 10px;
}
</style>
