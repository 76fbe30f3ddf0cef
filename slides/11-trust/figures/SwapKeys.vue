<!-- The reader plays a router that can replace the public keys in a key exchange. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure, PacketTrail, PictureButton, PictureIcon } from '@peerlab/ui/components'
import { computed, reactive, ref } from 'vue'
import MarketScene from './MarketScene.vue'
import { exchangeKeys, type Party } from './key-swap.ts'

/** `side` is the direction from the router, and `y` is the lane that the party's key travels in. */
const ends = [
  { party: 'buyer', other: 'seller', tone: 'good', side: -1, y: 116 },
  { party: 'seller', other: 'buyer', tone: 'second', side: 1, y: 180 },
] as const
const checks = [
  [false, 'nothing'],
  [true, 'peer IDs'],
] as const
const noise = '#q7%z&'
const outcomes = {
  private: {
    received: 'Pay 1234',
    text: 'Both ends computed the same secret. You saw both public keys, and still get only noise.',
  },
  garbled: {
    received: noise,
    text: 'You share a secret with only one end, so the buyer gets noise. They’ll notice that.',
  },
  intercepted: {
    received: 'Pay 6666',
    text: 'You decrypt, put in your own account number, and encrypt again. Both ends show a padlock.',
  },
  refused: {
    received: '',
    text: 'Your key doesn’t match the expected peer ID. The handshake fails before a word is sent.',
  },
}

const swapped = reactive(new Set<Party>())
const checksPeerIds = ref(false)
const exchange = computed(() => exchangeKeys(swapped, checksPeerIds.value))
const status = computed(() => outcomes[exchange.value.outcome].text)
/** The seller's message as the buyer, the router, and the seller see it. */
const readings = computed(() => [
  outcomes[exchange.value.outcome].received,
  swapped.has('buyer') ? 'Pay 1234' : noise,
  'Pay 1234',
])

function toggle(party: Party): void {
  if (!swapped.delete(party)) swapped.add(party)
}

function startOver(): void {
  swapped.clear()
  checksPeerIds.value = false
}
</script>

<template>
  <LiveFigure
    goal="Redirect the payment unnoticed"
    :status
    :is-done="exchange.outcome === 'intercepted'"
    @reset="startOver"
  >
    <template #default="{ width }">
      <MarketScene v-slot="{ edge }" :width :height="350" label="A key exchange through your router">
        <rect class="attack-area" x="-50" width="100" height="350" rx="14" />
        <PictureIcon shape="server" tone="bad" :y="30" :scale="1.4">your router</PictureIcon>
        <g v-for="{ party, other, tone, side, y } of ends" :key="party">
          <PacketTrail :from="{ x: 0.42 * side * width, y }" :to="{ x: 44 * side, y }" :tone />
          <PacketTrail
            :from="{ x: -44 * side, y }"
            :to="{ x: -0.42 * side * width, y }"
            :tone="swapped.has(party) ? 'bad' : tone"
            :is-dropped="checksPeerIds && swapped.has(party)"
          />
          <g
            v-for="half of [side, -side]"
            :key="half"
            :transform="`translate(${half * (0.21 * width + 26)} ${y - 16})`"
          >
            <PictureIcon
              shape="key"
              :scale="1.3"
              :tone="half !== side && swapped.has(party) ? 'bad' : tone"
              is-filled
            />
            <text class="soft-text" y="36">{{ half !== side && swapped.has(party) ? 'yours' : `${party}’s` }}</text>
          </g>
          <PictureButton
            :x="0"
            :y
            :width="84"
            tone="bad"
            :text="swapped.has(party) ? 'Undo' : 'Swap'"
            :label="`Swap the ${party}’s key`"
            :aria-pressed="swapped.has(party)"
            @press="toggle(party)"
          />
          <g v-if="exchange.outcome !== 'refused'">
            <path
              :d="`M${side * edge} 236H${swapped.has(other) ? 24 * side : 0}`"
              :stroke="`var(--tone-${swapped.has(other) ? 'bad' : 'special'})`"
              stroke-width="14"
              opacity="0.35"
            />
            <PictureIcon shape="lock" :x="side * edge" :y="232" :tone />
            <PictureIcon v-if="swapped.has(other)" shape="lock" :x="24 * side" :y="232" tone="bad" />
            <text class="bold-text" :x="side * edge" y="268">secret {{ exchange.secrets[party] }}</text>
            <text class="bold-text fill-bad" :x="24 * side" y="268">
              {{ swapped.has(other) ? exchange.secrets[party] : '?' }}
            </text>
            <PacketTrail
              :from="{ x: 0.5 * edge * (side + 1) - 44, y: 322 }"
              :to="{ x: 0.5 * edge * (side - 1) + 44, y: 322 }"
              tone="idle"
            />
          </g>
        </g>
        <text v-if="exchange.outcome === 'refused'" class="bold-text" y="270">No session</text>
        <g v-for="(reading, i) of readings" v-else :key="i" :transform="`translate(${edge * (i - 1)} 322)`">
          <text class="soft-text" y="-25">{{ ['reads', 'you read', 'writes'][i] }}</text>
          <rect x="-43" y="-18" width="86" height="36" rx="18" fill="var(--panel)" stroke="var(--idle)" />
          <text y="5" :class="{ 'bold-text fill-bad': reading === outcomes.intercepted.received }">{{ reading }}</text>
        </g>
      </MarketScene>
    </template>
    <template #controls>
      <FigureChoice v-model="checksPeerIds" label="They verify" :options="checks" />
    </template>
  </LiveFigure>
</template>
