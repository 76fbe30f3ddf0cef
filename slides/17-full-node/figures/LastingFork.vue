<!-- The reader cuts a cable and kills the bootnode, and tries to cause a fork that outlives the partition. -->
<script setup lang="ts">
import { LiveFigure, TapTarget } from '@peerlab/ui/components'
import { linkedTo, listOf, useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import type { MapState } from '../components/chain-map.ts'
import ChainMap from '../components/ChainMap.vue'
import { bootnode, TwoTowns } from './two-towns.ts'

const { hasFeelers } = defineProps<{ hasFeelers?: boolean }>()

const { model, act, reset } = useLive(() => new TwoTowns(hasFeelers), 6)
const captions: Partial<Record<MapState, string>> = { synced: 'longest chain', forked: 'on a fork', behind: 'behind' }
const xShares = [0.3, 0.7, 0.18, 0.85, 0.3, 0.7, 0.18]
const ys = [100, 100, 168, 168, 236, 236, 36]
const place = (width: number) => model.value.nodes.map((node, i) => ({ ...node, x: width * xShares[i]!, y: ys[i]! }))

const isForked = computed(() => model.value.nodes.some(({ state }) => state === 'forked'))
const isBootnodeUp = computed(() => model.value.nodes[bootnode]!.state !== 'down')
const isStuck = computed(() => isForked.value && !model.value.isCut && model.value.cableSeconds >= 30)
const status = computed(() => {
  if (model.value.isCut) return 'Each town extends its own chain. With one validator, yours grows half as fast.'
  if (isStuck.value) return 'The cable works, but no node is using it. You’re still on a fork.'
  if (isForked.value) return 'Packets can cross again. Does anyone remember an address on the other side?'
  return `All six nodes are on one chain${isBootnodeUp.value ? '' : ', even without the bootnode'}.`
})

const nameOf = (id: number): string =>
  id === bootnode ? 'Bootnode' : `${model.value.nodes[id]!.name} ${id + 1} (${xShares[id]! < 0.5 ? 'west' : 'east'})`
const description = computed(() =>
  model.value.nodes
    .map(
      ({ id, state }) =>
        `${nameOf(id)}: ${captions[state] ?? state}; peers: ${listOf(linkedTo(id, model.value.links).map(nameOf))}.`,
    )
    .join(' '),
)
</script>

<template>
  <LiveFigure
    :goal="
      hasFeelers ? 'Try the same trick on nodes that send feelers' : 'Cause a fork that outlives the cut by 30 seconds'
    "
    :description
    :status
    :is-done="hasFeelers ? model.hasRecovered : isStuck"
    @reset="reset"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 372`"
        role="group"
        aria-label="Two towns with three nodes each"
        text-anchor="middle"
      >
        <rect
          v-for="x of [2, width / 2 + 8]"
          :key="x"
          class="area"
          :x
          y="6"
          :width="width / 2 - 10"
          height="270"
          rx="14"
        />
        <ChainMap :nodes="place(width)" :links="model.links" :font-px="width < 400 ? 15 : 20" />
        <text
          v-for="{ id, x, y, state } of place(width).slice(0, bootnode)"
          :key="id"
          class="halo-text"
          :class="state === 'forked' ? 'fill-special' : 'soft-text'"
          :x
          :y="y + 32"
        >
          {{ captions[state] }}
        </text>
        <text class="soft-text" :x="0.75 * width" y="32">name | block height</text>
        <TapTarget
          :label="isBootnodeUp ? 'Kill the bootnode' : 'Restart the bootnode'"
          @press="act((towns) => towns.toggleBootnode())"
        >
          <rect :x="0.18 * width - 60" y="12" width="120" height="60" fill="transparent" />
          <text class="soft-text" :x="0.18 * width" y="67">{{ isBootnodeUp ? 'tap to kill' : 'tap to restart' }}</text>
        </TapTarget>
        <TapTarget
          :label="model.isCut ? 'Repair the cable' : 'Cut the cable'"
          :state="`${model.isCut ? 'cut' : 'up'} for ${model.cableSeconds} s`"
          :transform="`translate(${width / 2} 276)`"
          @press="act((towns) => towns.toggleCable())"
        >
          <rect x="-140" width="280" height="96" fill="transparent" />
          <g
            v-for="side of [-1, 1]"
            :key="side"
            :transform="`scale(${side} 1)`"
            :color="model.isCut ? 'var(--tone-bad)' : 'var(--ink)'"
          >
            <path
              :d="`M120 0Q120 36 80 36H${model.isCut ? 40 : 10}`"
              fill="none"
              stroke="currentColor"
              stroke-width="7"
            />
            <rect :x="model.isCut ? 24 : 1" y="22" width="28" height="28" rx="6" fill="currentColor" />
          </g>
          <text y="80">
            {{ model.isCut ? 'Cut' : 'Up' }} for {{ model.cableSeconds }} s. Tap to
            {{ model.isCut ? 'repair' : 'cut' }}.
          </text>
        </TapTarget>
      </svg>
    </template>
  </LiveFigure>
</template>
