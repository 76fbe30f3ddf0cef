<!-- The reader cuts the cable, spends one coin on both sides, and decides who mines each block. -->
<script setup lang="ts">
import type { PaymentBlock } from '@peerlab/engine/protocols'
import { LiveFigure, PictureButton } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import type { ChainBlock, Side } from '../components/sides.ts'
import CablePicture from './CablePicture.vue'
import { shops, sideTones } from './cable-network.ts'
import CoinChain from './CoinChain.vue'
import CoinMark from './CoinMark.vue'
import ShopFront from './ShopFront.vue'
import { SplitLedger } from './split-ledger.ts'

const { model, act, reset } = useLive(() => {
  const ledger = new SplitLedger()
  ledger.toggleCable()
  ledger.pay(0)
  ledger.mine(0)
  ledger.advance(1000)
  return ledger
}, 1.4)

const columns = computed(() => Math.max(4, ...shops.map((_, side) => model.value.chainOf(side).length)))
const draw = (block: PaymentBlock): ChainBlock => ({
  height: block.height,
  tone: model.value.contested.has(block) ? sideTones[block.miner]! : 'good',
  label: block.payments[0] && `pays ${block.payments[0].to}`,
})

function sideOf(side: number): Side {
  const ledger = model.value
  const shop = shops[side]!
  const owner = ledger.ownerOn(side)
  const pending = ledger.pendingOn(side)
  return {
    name: `${shop}’s side`,
    note: pending ? `mempool: pay ${pending}` : owner === shop ? 'paid, goods shipped' : '',
    loss: ledger.shipped.has(shop) && owner !== shop ? `${shop} has no goods and no coin` : '',
  }
}

const status = computed(() => {
  const ledger = model.value
  const loser = ledger.discarded.findIndex(({ length }) => length > 0)
  if (ledger.refusedBy) return `No luck. ${ledger.refusedBy}’s side has already seen this coin spent.`
  if (loser >= 0) return `Reorg! ${shops[loser]}’s side found a longer chain and discarded its own branch.`
  if (ledger.pendingOn(1)) return 'Ben sees your payment, but won’t ship until it’s in a block.'
  if (!ledger.isForked) return `One chain, and it says that the coin belongs to ${ledger.ownerOn(0)}.`
  if (ledger.packets.length > 0) return 'A side that hears of a new block works backward, fetching what it’s missing.'
  if (!ledger.isCut) return 'Connected, but a side switches only when a new block reveals a longer chain. Mine one.'
  if (ledger.ownerOn(0) === ledger.ownerOn(1)) return 'New blocks stay on the side that mined them.'
  if (ledger.shipped.size === 2) return 'Both shops have shipped, for one coin. Each has a valid chain to prove it.'
  return 'You paid Ana, but the news never crossed. On Ben’s side, the coin is still yours.'
})

const description = computed(() =>
  shops
    .map(
      (shop, side) =>
        `On ${shop}’s side, the coin belongs to ${model.value.ownerOn(side) ?? 'you'}. Discarded blocks: ${model.value.discarded[side]!.length}.`,
    )
    .join(' '),
)
</script>

<template>
  <LiveFigure
    goal="Spend the coin again, then reunite the chain"
    :description
    :is-done="model.shipped.size === 2 && !model.isForked"
    @reset="reset"
  >
    <template #default="{ width }">
      <svg class="figure" :viewBox="`0 0 ${width} 492`" role="group" aria-label="Two shops and a cable">
        <CablePicture
          transform="translate(0 56)"
          :label="shops.map((shop, side) => `${shop} has ${model.chainOf(side).length} blocks.`).join(' ')"
          :near="sideOf(0)"
          :far="sideOf(1)"
          :is-cut="model.isCut"
          :crossings="model.crossings"
          :names="{ payment: 'payment', tip: 'new block!', 'get-block': 'send that block', block: 'block' }"
          :width
          @toggle="act((it) => it.toggleCable())"
        />
        <g v-for="(shop, side) of shops" :key="shop" :transform="`translate(0 ${96 + 250 * side})`">
          <CoinChain
            transform="translate(18 19)"
            :chain="model.chainOf(side).map(draw)"
            :discarded="model.discarded[side]!.map(draw)"
            :columns
            :width="width - 150"
          />
          <ShopFront :transform="`translate(${width - 74})`" :tone="sideTones[side]!">
            <CoinMark v-if="model.ownerOn(side) === shop" />
            <circle v-else r="12" fill="none" stroke="var(--panel)" stroke-dasharray="4 3.5" />
          </ShopFront>
        </g>
        <g v-for="(tone, side) of sideTones" :key="tone" :transform="`translate(${width / 2} ${26 + 440 * side})`">
          <PictureButton
            :x="-76"
            :y="0"
            :width="140"
            :text="`Pay ${shops[side]}`"
            :tone
            @press="act((it) => it.pay(side))"
          />
          <PictureButton
            :x="76"
            :y="0"
            :width="140"
            text="Mine a block"
            :label="`Mine a block on ${shops[side]}’s side`"
            :tone
            @press="act((it) => it.mine(side))"
          />
        </g>
      </svg>
    </template>
    <template #status><span :key="status">{{ status }}</span></template>
  </LiveFigure>
</template>
