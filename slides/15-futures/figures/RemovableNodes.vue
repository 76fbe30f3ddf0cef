<!-- The reader is a censor with two court orders, and compares their effect with that of two accidents. -->
<script setup lang="ts">
import { deriveStream } from '@peerlab/engine'
import { LiveFigure, TapTarget } from '@peerlab/ui/components'
import { Tween, useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import PhoneTown from './PhoneTown.vue'
import TownTally from './TownTally.vue'
import { listNames, names, neighborsOf, phones, positionOf, takeDown, townLinks } from './town.ts'

const orders = 2
const target = 6
const seized = ref<number[]>([])
const failed = ref<number[]>([])
let accidents = 0
const { model, act, reset, playOnClicks } = useLive(() => {
  seized.value = []
  failed.value = []
  accidents = 0
  return new Tween()
})

function remove(byOrder: number[], byAccident: number[] = []): void {
  seized.value = byOrder
  failed.value = byAccident
  act((message) => message.play(1200))
}

/** A third order replaces the oldest. */
const toggle = (phone: number): void =>
  remove(
    seized.value.includes(phone)
      ? seized.value.filter((other) => other !== phone)
      : [...seized.value, phone].slice(-orders),
  )
const failAtRandom = (): void => remove([], deriveStream(1, 'accident', accidents++).sample(phones, orders))
playOnClicks([() => remove([], [4, 10]), () => remove([1, 2])])

const takedown = computed(() => takeDown([...seized.value, ...failed.value], townLinks))
const isDone = computed(() => seized.value.length > 0 && takedown.value.cutOff.length >= target)
const status = computed(() => {
  const { removed, cutOff } = takedown.value
  if (removed.length === 0) return 'A message from A reaches the whole town. Tap a phone to seize it.'
  const cause = `${seized.value.length > 0 ? 'Seizing' : 'An accident at'} ${listNames(removed)}`
  if (cutOff.length === 0) return `${cause} cuts off no one, because no other phone depends on the edge.`
  const hint = cutOff.length === target - 1 ? 'One phone escapes over the link between I and J.' : ''
  return `${cause} cuts off ${listNames(cutOff)}. ${isDone.value ? 'Two orders have silenced two-thirds of the town.' : hint}`
})
</script>

<template>
  <LiveFigure goal="Cut off six phones by seizing two" :status :is-done @reset="reset">
    <template #default="{ width }">
      <svg class="figure" :viewBox="`0 0 ${width} 348`" role="group" aria-label="Twelve phones, three of them hubs">
        <PhoneTown :width :links="townLinks" v-bind="takedown" :progress="model.progress" />
        <TapTarget
          v-for="phone of phones"
          :key="phone"
          :label="`Seize ${names[phone]}, linked to ${listNames(neighborsOf(phone, townLinks))}`"
          :state="takedown.hops.has(phone) ? 'connected' : takedown.cutOff.includes(phone) ? 'cut off' : 'down'"
          :aria-pressed="seized.includes(phone)"
          @press="toggle(phone)"
        >
          <circle :cx="positionOf(phone, width).x" :cy="positionOf(phone, width).y" r="28" fill="transparent" />
        </TapTarget>
        <TownTally
          :width
          name="court orders left"
          :total="orders"
          :used="seized.length"
          :score="`${takedown.cutOff.length} cut off`"
          :tone="takedown.cutOff.length > 0 ? 'bad' : 'good'"
        />
      </svg>
    </template>
    <template #controls>
      <button type="button" class="button" @click="failAtRandom">Let two fail at random</button>
    </template>
  </LiveFigure>
</template>
