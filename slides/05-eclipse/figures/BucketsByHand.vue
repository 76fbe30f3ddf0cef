<!-- The reader dials in from a few netgroups, and each turns out to reach at most four buckets. -->
<script setup lang="ts">
import { LiveFigure, PacketTrail, PictureButton } from '@peerlab/ui/components'
import { useLive, type Point } from '@peerlab/ui/figures'
import { computed } from 'vue'
import BucketGrid from '../components/BucketGrid.vue'
import FlyingAddress from './FlyingAddress.vue'
import { ManualAttack } from './manual-attack.ts'

const netgroups = ['84.12', '23.5', '61.9', '45.80', '99.3']
const top = 30
const bucketSize = 4
const { model, act, reset } = useLive(() => new ManualAttack({ bucketSize }).dial(netgroups[0]).settle())
const tried = computed(() => model.value.buckets('tried'))
const reached = computed(() => tried.value.filter((owners) => owners.includes('bad')).length)
const targets = computed(() => new Set(model.value.dials.get(model.value.netgroup)))
const status = computed(() => {
  const { netgroup, dials } = model.value
  return `${dials.get(netgroup)!.length} addresses from ${netgroup}.0.0/16, and all of them land in the same ${targets.value.size} buckets.`
})

const gridOf = (width: number) => ({
  width: width - 20,
  ...(width < 400 ? { columns: 8, height: 320 } : { columns: 16, height: 200 }),
})

function bucketAt(bucket: number, figureWidth: number): Point {
  const { columns, width, height } = gridOf(figureWidth)
  const rowHeight = (height * columns) / tried.value.length
  return {
    x: 10 + (((bucket % columns) + 0.5) * width) / columns,
    y: top + (Math.floor(bucket / columns) + 0.6) * rowHeight,
  }
}

function sourceAt(netgroup: string, width: number): Point {
  return {
    x: 5 + ((netgroups.indexOf(netgroup) + 0.5) * (width - 10)) / netgroups.length,
    y: gridOf(width).height + 100,
  }
}
</script>

<template>
  <LiveFigure goal="Get into 12 buckets" :is-done="reached >= 12" @reset="reset">
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} ${gridOf(width).height + 152}`"
        role="group"
        aria-label="The tried table"
      >
        <text x="12" y="20">tried table</text>
        <text class="bold-text fill-bad" :x="width - 12" y="20" text-anchor="end">
          you’re in {{ reached }} of 64 buckets
        </text>
        <BucketGrid :transform="`translate(10 ${top})`" v-bind="gridOf(width)" :buckets="tried" :slots="bucketSize" />
        <PacketTrail
          v-for="bucket of targets"
          :key="bucket"
          :from="sourceAt(model.netgroup!, width)"
          :to="bucketAt(bucket, width)"
          tone="bad"
          opacity="0.5"
        />
        <FlyingAddress
          v-for="({ netgroup, bucket, progress }, i) of model.flights"
          :key="i"
          :from="sourceAt(netgroup!, width)"
          :to="bucketAt(bucket, width)"
          :progress
          tone="bad"
        />
        <PictureButton
          v-for="netgroup of netgroups"
          :key="netgroup"
          v-bind="sourceAt(netgroup, width)"
          :width="isNarrow ? 61 : 124"
          :text="isNarrow ? netgroup : `${netgroup}.0.0/16`"
          tone="bad"
          @press="act((it) => it.dial(netgroup))"
        />
        <text class="soft-text" :x="width / 2" :y="gridOf(width).height + 145" text-anchor="middle">
          your netgroups: tap one to dial in from it
        </text>
      </svg>
    </template>
    <template #status><span :key="status">{{ status }}</span></template>
  </LiveFigure>
</template>
