<!-- The reader plays a seller who wants the money in a 2-of-3 escrow without delivering. -->
<script setup lang="ts">
import {
  FigureChoice,
  LiveFigure,
  PacketTrail,
  PeerBust,
  PictureButton,
  PictureIcon,
  TapTarget,
} from '@peerlab/ui/components'
import { Tween, useLive } from '@peerlab/ui/figures'
import { computed, reactive, ref, watch } from 'vue'
import MarketScene from './MarketScene.vue'

const holders = [
  { party: 'buyer', side: -1, y: 176 },
  { party: 'arbiter', side: 0, y: 104 },
  { party: 'seller', side: 1, y: 176 },
] as const
type Party = (typeof holders)[number]['party']

const asked = reactive(new Set<Party>())
const isShipped = ref(false)
const isSybil = ref(false)
const { model, act, reset, playOnClicks } = useLive(() => {
  asked.clear()
  isSybil.value = false
  isShipped.value = false
  return new Tween()
})
const isYours = (party: Party): boolean => party === 'seller' || (party === 'arbiter' && isSybil.value)
const signs = (party: Party): boolean => asked.has(party) && (isShipped.value || isYours(party))
const signers = computed(() => [...asked].filter(signs))
const isOpen = computed(() => signers.value.length >= 2)
const toneOf = (party: Party) => (isYours(party) ? 'bad' : party === 'buyer' ? 'good' : 'special')
watch(isOpen, (opened) => opened && act((payment) => payment.play()), { flush: 'sync' })

function ask(party: Party): void {
  if (!asked.delete(party)) asked.add(party)
}
playOnClicks([() => holders.forEach(({ party }) => ask(party)), () => (isSybil.value = true)])

const status = computed(() => {
  if (isOpen.value)
    return isShipped.value
      ? 'You’re paid, but you had to deliver. That’s just an honest sale.'
      : 'Stolen. There were three keys, but only two people.'
  const refuser = [...asked].findLast((party) => !signs(party))
  return `${signers.value.length} of 2 signatures. ${refuser ? `The ${refuser} won’t sign until the album arrives.` : 'You’re the seller. Tap a key to ask for its signature.'}`
})
</script>

<template>
  <LiveFigure goal="Get paid, and keep the album" :status :is-done="isOpen && !isShipped" @reset="reset">
    <template #default="{ width }">
      <MarketScene v-slot="{ edge }" :width :height="390" label="A safe that opens with two of three keys" is-your-shop>
        <PacketTrail v-if="isSybil" :from="{ x: edge - 30, y: 30 }" :to="{ x: 26, y: 30 }" tone="bad" />
        <PeerBust :x="0" :y="28" :tone="toneOf('arbiter')" :name="isSybil ? 'Sybil arbiter' : 'arbiter'" />
        <rect
          x="-62"
          y="176"
          width="124"
          height="130"
          rx="14"
          fill="var(--panel)"
          stroke="var(--ink)"
          stroke-width="5"
        />
        <g v-for="(x, i) of [-27, 27]" :key="x">
          <circle class="area" :cx="x" cy="206" r="22" />
          <PictureIcon
            :shape="signers[i] ? 'key' : 'lock'"
            :x
            :y="206"
            :tone="signers[i] ? toneOf(signers[i]!) : 'idle'"
          />
        </g>
        <PacketTrail
          v-if="isOpen"
          :from="{ x: 0, y: 266 }"
          :to="{ x: edge - 30, y: 266 }"
          tone="second"
          :progress="model.progress"
          :scale="1.5"
        />
        <g :transform="`translate(${isOpen ? edge * model.progress : 0} 266)`">
          <circle class="fill-second" r="26" />
          <text class="inverse-text" y="6">€8</text>
        </g>
        <path
          :d="isOpen ? 'M-62 234H62M-46 234v72' : 'M-62 234H62M-40 234v72M-16 234v72M16 234v72M40 234v72'"
          stroke="var(--ink)"
          stroke-width="3"
        />
        <g v-for="{ party, side, y } of holders" :key="party">
          <PacketTrail
            v-if="asked.has(party)"
            :from="{ x: side * edge, y }"
            :to="{ x: 66 * side, y: side === 0 ? 172 : 206 }"
            :tone="toneOf(party)"
            :is-dropped="!signs(party)"
          />
          <g :transform="`translate(${side * edge} ${y})`">
            <rect
              x="-37"
              y="-26"
              width="74"
              height="56"
              rx="10"
              fill="var(--panel)"
              :stroke="`var(--tone-${toneOf(party)})`"
              stroke-width="2" />
            <PictureIcon shape="key" :tone="toneOf(party)" :y="-10">{{
              signs(party) ? 'signed' : asked.has(party) ? 'refuses' : 'sign'
            }}</PictureIcon>
            <TapTarget :label="`Ask the ${party} to sign`" :aria-pressed="asked.has(party)" @press="ask(party)">
              <rect x="-37" y="-26" width="74" height="56" fill="transparent" /> </TapTarget
          ></g>
        </g>
        <PacketTrail
          :from="{ x: edge - 32, y: 348 }"
          :to="{ x: 32 - edge, y: 348 }"
          :tone="isShipped ? 'good' : 'idle'"
          :opacity="isShipped ? 1 : 0.3"
        />
        <PictureButton
          :x="0"
          :y="348"
          :width="130"
          tone="good"
          :text="isShipped ? 'Shipped' : 'Ship album'"
          @press="isShipped = !isShipped"
        />
        <g :transform="`translate(${isShipped ? -edge : edge} 348)`">
          <circle r="28" fill="var(--ink)" />
          <circle v-for="r of [2, 10, 17, 22]" :key="r" :r fill="none" stroke="var(--panel)" />
        </g>
      </MarketScene>
    </template>
    <template #controls>
      <FigureChoice
        v-model="isSybil"
        label="Arbiter"
        :options="[
          [false, 'buyer’s pick'],
          [true, 'your pick'],
        ]"
      />
    </template>
  </LiveFigure>
</template>
