<!-- The CAP theorem with two replicas: the reader writes on one side and reads on the other. -->
<script setup lang="ts">
import { LiveFigure, PictureButton } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import type { Card } from '../components/sides.ts'
import CablePicture from './CablePicture.vue'
import { SharedPrice } from './shared-price.ts'
import ShopFront from './ShopFront.vue'

const { model, act, reset } = useLive(() => {
  const network = new SharedPrice()
  network.toggleCable()
  network.raise()
  network.advance(1000)
  return network
})

const quote = computed((): Card => {
  const { ben, isStale } = model.value
  if (ben.answer === undefined) return { text: 'Price?', detail: '' }
  if (ben.answer === 'waiting') return { text: 'Wait…', detail: 'no answer yet', tone: 'bad' }
  return { text: `“$${ben.answer}”`, detail: isStale ? 'stale answer' : 'right answer', tone: isStale ? 'bad' : 'good' }
})
const status = computed(() => {
  const { ana, ben, isCut, isStale } = model.value
  if (ben.answer === 'waiting')
    return isCut ? 'Consistent, but not available. Ben keeps asking until the cable is back.' : 'Ben checks with Ana.'
  if (isStale) return `Available, but not consistent. Ben said $${ben.answer} after the price had gone up.`
  if (ben.answer !== undefined) return 'The customer got the current price.'
  if (ana.price === ben.price) return 'Both replicas have the same price.'
  return isCut ? 'Ana raised the price, but the update died on the way. Ben has no idea.' : 'The update is on its way.'
})
</script>

<template>
  <LiveFigure
    goal="Give a wrong answer, then none at all"
    :is-done="model.staleReads > 0 && model.ben.retries > 0"
    @reset="reset"
  >
    <template #default="{ width }">
      <svg class="figure" :viewBox="`0 0 ${width} 492`" role="group" aria-label="Two replicas of a price">
        <PictureButton
          :x="width / 2"
          :y="26"
          :width="150"
          text="Raise the price"
          tone="second"
          @press="act((it) => it.raise())"
        />
        <CablePicture
          transform="translate(0 56)"
          :label="status"
          :near="{ name: 'Ana’s replica' }"
          :far="{ name: 'Ben’s replica', note: model.ben.price === model.ana.price ? 'up to date' : 'out of date' }"
          :is-cut="model.isCut"
          :crossings="model.crossings"
          :names="{ update: 'new price', ask: 'what’s the price?', reply: 'current price' }"
          :width
          @toggle="act((it) => it.toggleCable())"
        />
        <g :transform="`translate(${width / 2} 0)`" text-anchor="middle">
          <ShopFront transform="translate(0 96)" :price="model.ana.price" tone="second" />
          <g :transform="`translate(${width < 400 ? -98 : 0} 346)`">
            <ShopFront :price="model.ben.price" tone="special" />
            <g :class="`fill-${quote.tone ?? 'good'}`">
              <rect x="78" y="8" width="96" height="40" rx="14" />
              <path :d="model.ben.answer === undefined ? 'M172 20l18 10-18 6z' : 'M80 20l-18 16 18 0z'" />
              <circle cx="218" cy="26" r="12" />
              <path d="M197 62a21 21 0 0 1 42 0z" />
            </g>
            <text class="inverse-text" x="126" y="33">{{ quote.text }}</text>
            <text class="bold-text" :class="`fill-${quote.tone ?? 'good'}`" x="126" y="70">{{ quote.detail }}</text>
            <text class="soft-text" x="218" y="80">customer</text>
          </g>
        </g>
        <g :transform="`translate(${width / 2} 466)`">
          <PictureButton
            :x="-76"
            :y="0"
            :width="140"
            text="Answer now"
            tone="special"
            @press="act((it) => it.readLocally())"
          />
          <PictureButton
            :x="76"
            :y="0"
            :width="140"
            text="Ask Ana first"
            tone="special"
            @press="act((it) => it.askFirst())"
          />
        </g>
      </svg>
    </template>
    <template #status><span :key="status">{{ status }}</span></template>
  </LiveFigure>
</template>
