<!-- The reader fills geth's routing table with free keys, with and without subnet limits. -->
<script setup lang="ts">
import { FigureChoice, FigureNode, LiveFigure, PictureButton } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed, ref, watch } from 'vue'
import FlyingAddress from './FlyingAddress.vue'
import { SybilTable } from './sybil-table.ts'

const hostCount = 5
const dollarsPerHost = 5
const floor = 274
const hostY = 360
const options = [
  [false, 'Off'],
  [true, 'On'],
] as const
const isLimited = ref(false)
const { model, act, reset } = useLive(() => new SybilTable(isLimited.value).join(1).settle())
watch(isLimited, reset)

const held = computed(() => model.value.buckets.flat().filter((owner) => owner === 'bad').length)
const status = computed(() => {
  const bill = `You hold ${held.value} slots for $${dollarsPerHost * model.value.slots.size} a month.`
  return `${bill} ${isLimited.value ? 'After ten from one subnet, every key is refused.' : 'Tap the same host again. Keys are free.'}`
})
const bucketX = (bucket: number, width: number): number =>
  10 + ((bucket + 0.5) * (width - 20)) / model.value.buckets.length
const hostX = (host: number, width: number): number => 5 + ((host - 0.5) * (width - 10)) / hostCount

function startOver(): void {
  isLimited.value = false
  reset()
}
</script>

<template>
  <LiveFigure
    :goal="isLimited ? 'Now get just 50 slots' : 'Take 200 slots, as cheaply as you can'"
    :is-done="held >= (isLimited ? 50 : 200)"
    @reset="startOver"
  >
    <template #default="{ width, isNarrow }">
      <svg class="figure" :viewBox="`0 0 ${width} 410`" role="group" aria-label="A routing table">
        <text x="12" y="20">17 buckets of 16 slots</text>
        <text class="bold-text fill-good" :x="width - 12" y="20" text-anchor="end">honest nodes</text>
        <g
          v-for="(owners, bucket) of model.buckets"
          :key="bucket"
          :transform="`translate(${bucketX(bucket, width)} ${floor})`"
        >
          <rect class="area" :x="-width / 42" y="-244" :width="width / 21" height="244" rx="5" />
          <FigureNode v-for="(tone, slot) of owners" :key="slot" :x="0" :y="-10 - 15 * slot" :r="6" :tone />
          <path v-if="model.refusing.has(bucket)" class="attack" d="M-4 8l8 8m0-8l-8 8" />
        </g>
        <text
          v-if="model.isIdle && model.refusing.size > 0"
          class="fill-bad"
          :x="width / 2"
          :y="floor + 38"
          text-anchor="middle"
        >
          refused: too many from this subnet
        </text>
        <FlyingAddress
          v-for="({ host, bucket, progress }, i) of model.flights"
          :key="i"
          :from="{ x: hostX(host, width), y: hostY }"
          :to="{ x: bucketX(bucket, width), y: floor + 10 }"
          :progress
          tone="bad"
        />
        <g v-for="host of hostCount" :key="host" :transform="`translate(${hostX(host, width)} ${hostY})`">
          <PictureButton
            :x="0"
            :y="0"
            :width="isNarrow ? 61 : 110"
            :text="`host ${host}`"
            tone="bad"
            @press="act((it) => it.join(host))"
          />
          <text class="soft-text" y="42" text-anchor="middle">
            {{ model.slots.has(host) ? `${model.slots.get(host)} slots` : `rent $${dollarsPerHost}` }}
          </text>
        </g>
      </svg>
    </template>
    <template #controls><FigureChoice v-model="isLimited" label="Subnet limit" :options /></template>
    <template #status><span :key="status">{{ status }}</span></template>
  </LiveFigure>
</template>
