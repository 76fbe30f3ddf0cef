<!-- The reader sells seats on both sides of a partition, and anti-entropy merges the results. -->
<script setup lang="ts">
import { LiveFigure, TapTarget } from '@peerlab/ui/components'
import { facts, useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import type { Side } from '../components/sides.ts'
import CablePicture from './CablePicture.vue'
import { shops } from './cable-network.ts'
import { SeatMap, seats } from './seat-map.ts'
import TheaterSeat from './TheaterSeat.vue'

const { model, act, reset } = useLive(() => {
  const map = new SeatMap()
  map.toggleCable()
  map.toggleSeat(0, 'A')
  map.toggleSeat(1, 'D')
  map.advance(2900)
  return map
})

function sideOf(side: number): Side {
  const lost = model.value.lostOn(side)
  const loss = lost.length > 0 ? `${shops[side]}’s sale of ${lost.join(', ')} is gone` : ''
  return { name: `${shops[side]}’s side`, note: 'tap a seat to sell it', loss }
}

const soldBy = (side: number): string[] => seats.filter((seat) => model.value.sellerOn(side, seat) === side)
const hasLoss = computed(() => shops.some((_, side) => model.value.lostOn(side).length > 0))
const status = computed(() => {
  const byAna = soldBy(0)
  const byBen = soldBy(1)
  const twice = byAna.filter((seat) => byBen.includes(seat)).join(', ')
  if (model.value.isCut)
    return twice
      ? `Both shops have sold ${twice}, and neither knows. Now repair the cable.`
      : `Ana has sold ${byAna.join(', ') || 'nothing'}. Ben has sold ${byBen.join(', ') || 'nothing'}. No news gets across.`
  if (!model.value.isConverged) return 'The digests differ, so the replicas trade entries.'
  if (hasLoss.value) return 'The replicas agree perfectly, and one customer holds a ticket that neither remembers.'
  return 'Merged, with nothing lost. The digests match, so nothing else needs to cross.'
})

function stateOf(side: number, seat: string): string {
  const seller = model.value.sellerOn(side, seat)
  return facts(
    seller !== undefined && `sold by ${shops[seller]}`,
    model.value.lostOn(side).includes(seat) && 'a sale was lost',
  )
}
</script>

<template>
  <LiveFigure goal="Make the merge lose a sale" :is-done="hasLoss" @reset="reset">
    <template #default="{ width, isNarrow }">
      <svg class="figure" :viewBox="`0 -4 ${width} 388`" role="group" aria-label="Two replicas of a seat map">
        <CablePicture
          :label="status"
          :near="sideOf(0)"
          :far="sideOf(1)"
          :is-cut="model.isCut"
          :crossings="model.crossings"
          :names="{ compare: 'digest', range: 'my entries', entries: 'what you missed' }"
          :width
          @toggle="act((it) => it.toggleCable())"
        />
        <g v-for="(shop, side) of shops" :key="shop" :transform="`translate(${width / 2 - 3} ${40 + 250 * side})`">
          <TapTarget
            v-for="(seat, i) of seats"
            :key="seat"
            :transform="`translate(${(i - 1.5) * (isNarrow ? 76 : 130)})`"
            :label="`${shop} ${model.sellerOn(side, seat) === undefined ? 'sells' : 'refunds'} seat ${seat}`"
            :state="stateOf(side, seat)"
            @press="act((it) => it.toggleSeat(side, seat))"
          >
            <rect x="-37" width="74" height="84" fill="transparent" />
            <TheaterSeat
              :name="seat"
              :seller="model.sellerOn(side, seat)"
              :has-lost-sale="model.lostOn(side).includes(seat)"
            />
          </TapTarget>
        </g>
      </svg>
    </template>
    <template #status><span :key="status">{{ status }}</span></template>
  </LiveFigure>
</template>
