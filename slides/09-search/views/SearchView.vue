<!-- A DHT looks up a key, while every other method spreads a query, so each gets its own picture. -->
<script setup lang="ts">
import type { SearchHistory } from '@peerlab/engine/scenarios'
import { ViewFrame } from '@peerlab/ui/components'
import { useHistory, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import KeyLookups from './KeyLookups.vue'
import QuerySpread from './QuerySpread.vue'

const { player } = defineProps<{ player: Player }>()

const history = useHistory<SearchHistory>(player)
/** The searches so far. We include the first one before it starts, so that the picture is never empty. */
const searches = computed(() =>
  (history.value ?? []).filter(({ began }, i) => i === 0 || began <= player.readout.value),
)
const ended = computed(() => searches.value.filter((search) => (search.ended ?? Infinity) <= player.readout.value))
</script>

<template>
  <ViewFrame
    v-slot="{ width, height }"
    :label="`${ended.filter(({ found }) => found).length} of ${ended.length} searches have found their song.`"
  >
    <KeyLookups v-if="valueOf(player, 'way') === 'dht'" v-bind="{ searches, ended, width, height }" />
    <QuerySpread v-else-if="searches.length > 0" :search="searches.at(-1)!" v-bind="{ player, width, height }" />
  </ViewFrame>
</template>
