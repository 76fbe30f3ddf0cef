<!-- The reader switches peers off, and sees at once how Alice's lookup would go. -->
<script setup lang="ts">
import { LiveFigure } from '@peerlab/ui/components'
import { computed, shallowRef } from 'vue'
import DhtTree from './DhtTree.vue'
import LeafButtons from './LeafButtons.vue'
import QueryRows from './QueryRows.vue'
import { alice, bits, fileKey, peers, SmallDht } from './small-dht.ts'

const firstHolders = new SmallDht(fileKey).holders
/** Room for the lookup that finds both holders offline, so that the button below it stays in place. */
const reservedRows = 5
const offline = shallowRef<readonly number[]>([])
/** The peers that were offline each time that Bob republished. */
const republishes = shallowRef<readonly (readonly number[])[]>([])

const dht = computed(() => {
  const network = new SmallDht(fileKey)
  for (const absent of republishes.value) {
    network.offline = absent
    network.publish()
  }
  network.offline = offline.value
  return network.lookUp()
})
const isOff = (id: number): boolean => offline.value.includes(id)
const buttons = computed(() =>
  peers
    .filter((id) => bits(id).startsWith('10'))
    .map((id) => ({
      id,
      text: String(id),
      note: isOff(id) ? 'off' : 'on',
      state: dht.value.holders.includes(id) ? 'holds the record' : 'has no record',
      tone: dht.value.holders.includes(id) ? ('good' as const) : ('idle' as const),
      isFilled: !isOff(id),
    })),
)
const status = computed(() => {
  const { holders, isFound, queries } = dht.value
  if (holders.every(isOff))
    return 'Every copy of the record is offline. Bob still has the file, and no one can find out.'
  if (!isFound) return 'The record is out there, but you’ve cut every lead that Alice had.'
  if (firstHolders.every(isOff))
    return 'The record has moved in with the next closest peers, which is just where Alice looks.'
  if (queries.some(({ reply }) => !reply))
    return 'Alice sits out a timeout, tries the next best peer, and still finds Bob.'
  if (holders.some(isOff))
    return `Copies online: ${holders.filter((id) => !isOff(id)).length} of ${holders.length}. Alice needs only one, and reaches it on hop ${queries.length}.`
  return `Peers ${holders.join(' and ')} (blue) hold Bob’s record, and Alice reaches one on hop ${queries.length}. Tap a peer to switch it off.`
})

function toggle(peer: number): void {
  offline.value = isOff(peer) ? offline.value.filter((id) => id !== peer) : [...offline.value, peer]
}
</script>

<template>
  <LiveFigure
    goal="Switch off both holders, then save the record"
    :status
    :is-done="dht.isFound && firstHolders.every(isOff)"
    @reset="offline = republishes = []"
  >
    <template #default="{ width }">
      <DhtTree
        v-slot="{ x }"
        :width
        :below="112 + 46 * Math.max(reservedRows, dht.queries.length)"
        label="A record lives on the peers closest to its key."
        :marks="[
          [dht.holders, 'good'],
          [offline, 'dead'],
          [[alice], 'special'],
        ]"
        :paths="[{ id: bits(fileKey), tone: 'good' }]"
      >
        <text class="bold-text fill-special" :x="x(alice)" y="99">Alice</text>
        <text class="bold-text fill-good" :x="x(fileKey + 2.5) + 28" y="-142">key</text>
        <QueryRows :x :y="108" :queries="dht.queries" :target="fileKey" />
        <LeafButtons :x :width :buttons @press="toggle" />
      </DhtTree>
    </template>
    <template #controls>
      <button type="button" class="button" @click="republishes = [...republishes, offline]">Bob republishes</button>
    </template>
  </LiveFigure>
</template>
