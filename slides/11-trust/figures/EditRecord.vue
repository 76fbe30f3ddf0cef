<!-- The reader plays a storage node that splices a record together from signed and invented parts. -->
<script setup lang="ts">
import { LiveFigure, PacketTrail, PictureIcon, TapTarget } from '@peerlab/ui/components'
import { between, polyline, Tween, useLive, type Point } from '@peerlab/ui/figures'
import { computed, shallowRef } from 'vue'
import { current, forged, listings, stale, verifies, whole } from './listings.ts'
import MarketScene from './MarketScene.vue'
import PriceTag from './PriceTag.vue'

const splice = shallowRef(whole(current))
const { model, act, reset, playOnClicks } = useLive(() => {
  splice.value = whole(current)
  return new Tween()
})
const isAccepted = computed(() => verifies(splice.value))
const rows = [current, stale, forged].map((listing, row) => ({ ...listings[listing]!, listing, y: 128 + 94 * row }))

function take(field: number, listing: number): void {
  splice.value = splice.value.with(field, listing)
  act((delivery) => delivery.play(400))
}
playOnClicks([() => take(0, forged), () => [0, 1, 2].forEach((field) => take(field, stale))])

const partAt = (field: number, listing: number, edge: number): Point => ({
  x: 0.4 * edge * (field - 1),
  y: rows.find((row) => row.listing === listing)!.y,
})

const status = computed(() => {
  const signed = splice.value[2]!
  const { price, sequence } = listings[signed]!
  if (signed === forged) return 'Rejected. It’s a fine signature, but not by the seller’s key.'
  if (!isAccepted.value) return `Rejected. That signature covers ${price} together with v${sequence}, and nothing else.`
  return signed === stale
    ? 'Accepted! The price is stale, but the seller really did sign it.'
    : 'Accepted, but that’s just the truth. Tap other parts to splice them in.'
})
</script>

<template>
  <LiveFigure goal="Get a wrong price accepted" :status :is-done="isAccepted && splice[0] !== current" @reset="reset">
    <template #default="{ width }">
      <MarketScene
        v-slot="{ edge }"
        :width
        :height="360"
        label="Your node stands between a seller’s listings and a buyer"
      >
        <PictureIcon shape="server" tone="bad" :y="30" :scale="1.4">your node</PictureIcon>
        <path
          class="way"
          :d="polyline([{ x: -edge, y: 222 }, ...splice.map((listing, field) => partAt(field, listing, edge))])"
        />
        <g v-for="{ listing, name, price, sequence, tone, y } of rows" :key="name">
          <text class="halo-text" :class="`fill-${tone}`" :y="y - 30">{{ name }}</text>
          <template v-if="listing !== forged">
            <PriceTag :x="edge" :y :splice="whole(listing)" />
            <PacketTrail :from="{ x: edge - 34, y }" :to="{ x: 0.4 * edge + 27, y }" :tone />
          </template>
          <TapTarget
            v-for="(text, field) of [price, `v${sequence}`, 'sig']"
            :key="field"
            :label="`${name}: ${text}`"
            :aria-pressed="splice[field] === listing"
            :transform="`translate(${partAt(field, listing, edge).x} ${y})`"
            @press="take(field, listing)"
          >
            <rect
              x="-22"
              y="-22"
              width="44"
              height="44"
              rx="10"
              :fill="splice[field] === listing ? `var(--tone-${tone})` : 'var(--panel)'"
              :stroke="`var(--tone-${tone})`"
              stroke-width="2"
            />
            <text :class="splice[field] === listing ? 'inverse-text' : `fill-${tone}`" y="6">{{ text }}</text>
          </TapTarget>
        </g>
        <PictureIcon shape="key" tone="second" :x="-edge" :y="140">checks</PictureIcon>
        <PriceTag
          v-bind="between(partAt(0, splice[0]!, edge), { x: -edge, y: 222 }, model.progress)"
          :splice
          :is-rejected="!isAccepted && model.isIdle"
        />
        <text v-if="model.isIdle" class="bold-text" :class="isAccepted ? 'fill-good' : 'fill-bad'" :x="-edge" y="282">{{
          isAccepted ? 'accepted' : 'rejected'
        }}</text>
      </MarketScene>
    </template>
  </LiveFigure>
</template>
