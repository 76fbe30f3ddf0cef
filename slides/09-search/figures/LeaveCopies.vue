<!-- The reader searches from any node, and each hit leaves replicas on its way back. -->
<script setup lang="ts">
import { LiveFigure, SceneWithPanel } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { BlindSearch, SearchLog } from './blind-search.ts'
import { nodes } from './overlay.ts'
import OverlayMap from './OverlayMap.vue'
import QueryBar from './QueryBar.vue'

const method = { walkers: 1, copying: 0.5, checkEvery: 1024 }
const target = 14
const { model, act, reset } = useLive(
  () => new SearchLog<number>(new BlindSearch({ ...method, copying: 0 }, [22])),
  0.9,
)
const firstWalk = model.value.latest.probes

function searchFrom(requester: number): void {
  act((log) => {
    const { holders } = log.latest.finish()
    log.add(holders.length, new BlindSearch(method, holders, { requester, seed: 1 + log.entries.length }))
  })
}

const replicas = computed(() => model.value.latest.holders.length)
const labelOf = (node: number): string =>
  `Search from node ${node + 1}${model.value.latest.holders.includes(node) ? ', which has the song' : ''}`
const status = computed(() => {
  const { latest, entries, isIdle } = model.value
  if (entries.length === 0)
    return `With one replica, this walk took ${firstWalk.length} probes. Tap any laptop to search from there, and leave copies.`
  if (!isIdle) return 'The walker wanders until it finds the song, and the hit retraces its path.'
  if (latest.probes.length === 0) return 'That node already has the song. No walk, so no new replicas.'
  return `Probes: ${latest.probes.length}. New replicas: ${replicas.value - entries.at(-1)!.label}, for ${replicas.value} in all. The easier the song is to find, the less it spreads.`
})
</script>

<template>
  <LiveFigure
    :goal="`Spread the song to ${target} nodes by searching`"
    :status
    :is-done="replicas >= target"
    @reset="reset"
  >
    <template #default="{ isNarrow }">
      <SceneWithPanel label="Path replication among 40 nodes" :is-narrow :height="370" :panel-height="214">
        <OverlayMap v-bind="model.picture" :is-narrow :label-of @press="searchFrom" />
        <template #panel="{ width }">
          <text class="big-text fill-good" y="24">{{ replicas }} of {{ nodes.length }} nodes</text>
          <text class="bold-text" y="50"
            ><tspan class="fill-second">new</tspan> + <tspan class="fill-bad">duplicate</tspan> probes</text
          >
          <QueryBar
            v-for="({ label, search }, i) of [{ label: 1, search: { probes: firstWalk } }, ...model.entries.slice(-3)]"
            :key="i"
            :y="60 + 40 * i"
            :width
            :name="label === 1 ? 'with 1 replica' : `with ${label} replicas`"
            :probes="[...search.probes]"
            :max="firstWalk.length"
            :is-current="search === model.latest"
          />
          <QueryBar
            v-for="row of [1, 2, 3].slice(model.entries.length)"
            :key="-row"
            :y="60 + 40 * row"
            :width
            :name="`your search ${row}`"
            :probes="[]"
            :max="1"
          />
        </template>
      </SceneWithPanel>
    </template>
  </LiveFigure>
</template>
