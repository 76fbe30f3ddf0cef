<!-- The XOR distance from a key to every leaf of the ID tree. -->
<script setup lang="ts">
import { LiveFigure } from '@peerlab/ui/components'
import { computed, ref } from 'vue'
import { sharedPrefix } from '../components/id-tree.ts'
import DhtTree from './DhtTree.vue'
import LeafHandle from './LeafHandle.vue'
import { bits, fileKey, idBits, leaves } from './small-dht.ts'

const target = ref(fileKey)
const peer = ref(27)
const distance = computed(() => target.value ^ peer.value)
const shared = computed(() => sharedPrefix(bits(target.value), bits(peer.value)))
const isDone = computed(() => Math.abs(target.value - peer.value) === 1 && shared.value === '')
const sum = computed(
  () =>
    [
      ['key', target.value, 'good'],
      ['peer', peer.value, 'special'],
      ['XOR', distance.value, 'bad'],
    ] as const,
)
const status = computed(() => {
  const { length } = shared.value
  if (isDone.value) return 'Adjacent leaves, and not one bit in common. No two IDs are farther apart.'
  if (length === idBits) return 'The same leaf, so the distance is 0.'
  if (length === idBits - 1) return 'Only the last bit differs, so the distance is 1.'
  return `The paths part at bit ${length + 1}, which is worth ${2 ** (idBits - length - 1)}: more than all the later bits together.`
})

/** On a phone, only the longest of every four bars gets a value, unless it would touch the peer's. */
const hasRoom = (id: number): boolean => (id ^ target.value) % 4 === 3 && Math.abs(id - peer.value) > 1

function startOver(): void {
  target.value = fileKey
  peer.value = 27
}
</script>

<template>
  <LiveFigure
    goal="Drag the key and the peer to adjacent leaves with a distance of 31"
    :status
    :is-done
    @reset="startOver"
  >
    <template #default="{ width, isNarrow }">
      <DhtTree
        v-slot="{ x }"
        :width
        :below="266"
        label="Distance jumps at every fork of the ID tree."
        :marks="[[[peer], 'special']]"
        :paths="[
          { id: bits(peer), tone: 'special' },
          { id: bits(target), tone: 'good' },
        ]"
        :shaded="[{ prefix: shared, tone: 'good', bottom: 12 }]"
      >
        <LeafHandle v-model="peer" :x :y="170" text="peer" owns-leaves tone="special" />
        <g v-for="id of leaves" :key="id">
          <rect
            :class="id === peer ? 'fill-bad' : 'fill-idle'"
            :x="x(id - 0.42)"
            y="16"
            :width="x(0.84) - x(0)"
            :height="2.2 * (id ^ target)"
            :opacity="id === peer ? 1 : 0.4"
          />
          <text
            v-if="id === peer || (id !== target && (!isNarrow || hasRoom(id)))"
            :class="id === peer ? 'bold-text halo-text fill-bad' : 'soft-text'"
            :x="x(id)"
            :y="32 + 2.2 * (id ^ target)"
            >{{ id ^ target }}</text
          >
        </g>
        <text class="soft-text halo-text" :x="x(target < 16 ? 24.5 : 6.5)" y="120">distance to key</text>
        <LeafHandle v-model="target" :x :y="126" text="key" tone="good" />
        <g :transform="`translate(${width / 2 - 44} 210)`">
          <rect
            v-if="distance"
            class="attack-area"
            :x="22 * shared.length - 10"
            y="-17"
            width="20"
            height="70"
            rx="5"
          />
          <g v-for="([name, value, tone], row) of sum" :key="name" :transform="`translate(0 ${23 * row})`">
            <text class="bold-text" :class="`fill-${tone}`" x="-20" text-anchor="end">{{ name }}</text>
            <text class="mono-text bold-text" :class="`fill-${tone}`" x="0 22 44 66 88">{{ bits(value) }}</text>
          </g>
          <path class="axis" d="M-10 29h108" />
          <text class="bold-text fill-bad" x="122" y="46">= {{ distance }}</text>
        </g>
      </DhtTree>
    </template>
  </LiveFigure>
</template>
