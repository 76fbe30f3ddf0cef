<!-- Disks fail every month, and the reader decides when a repair is worth its download. -->
<script setup lang="ts">
import { LiveFigure } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import StorageSites from './StorageSites.vue'
import { AgingPhoto, monthlyFailures, needed } from './coded-photo.ts'

const budget = 20
const { model, act, reset } = useLive(() => new AgingPhoto().age())
const next = (): void => (model.value.isOver ? reset() : act((photo) => photo.age()))

const downloads = computed(() => {
  const { placement, rebuilt } = model.value
  return rebuilt.length > 0 ? [...placement.keys()].filter((disk) => !rebuilt.includes(disk)).slice(0, needed) : []
})
const bill = computed(() =>
  model.value.repairs.flatMap((count) =>
    Array.from({ length: needed + count }, (_, i) => (i < needed ? 'fill-special' : 'fill-second')),
  ),
)
const slots = computed(() => Math.max(budget, bill.value.length))

const status = computed(() => {
  const { month, placement, rebuilt, traffic, isLost, isOver } = model.value
  if (rebuilt.length > 0)
    return `You download ${needed} pieces to rebuild ${rebuilt.length}. That makes ${traffic} transfers so far.`
  const failure = `Month ${month}: ${monthlyFailures[month - 1] === 1 ? 'a disk fails' : 'two disks fail at once'}, which leaves ${placement.size} pieces.`
  if (isLost) return `${failure} No repair can bring the photo back.`
  if (!isOver) return `${failure} Repair now, or risk another month?`
  return `The photo survived on ${traffic} transfers. ${traffic > budget ? 'That’s over budget, so be lazier.' : 'Waiting let one download pay for several new pieces.'}`
})
</script>

<template>
  <LiveFigure
    :goal="`Survive 8 months on ${budget} transfers`"
    :status
    :is-done="model.isOver && !model.isLost && model.traffic <= budget"
    @reset="reset"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 382`"
        role="img"
        aria-label="Eight pieces of a photo on failing disks, and the repair traffic"
      >
        <StorageSites
          :width
          :placement="model.placement"
          :failed="model.failed"
          :downloads
          :uploads="model.rebuilt"
          :progress="model.progress"
        />
        <text class="huge-text" :x="width / 2 - 126" y="46" text-anchor="middle">{{ model.month }}</text>
        <text :x="width / 2 - 126" y="70" text-anchor="middle">of 8</text>
        <text :x="width / 2 - 126" y="92" text-anchor="middle">months</text>
        <text class="bold-text" x="12" y="348">
          <tspan class="fill-special">downloads</tspan> + <tspan class="fill-second">uploads</tspan>
        </text>
        <text
          class="bold-text"
          :class="{ 'fill-bad': model.traffic > budget }"
          :x="width - 12"
          y="348"
          text-anchor="end"
        >
          {{ model.traffic }} of {{ budget }}
        </text>
        <rect
          v-for="(_, i) of slots"
          :key="i"
          :class="bill[i] ?? 'area'"
          :x="12 + (i * (width - 22)) / slots"
          y="357"
          :width="(width - 22) / slots - 2"
          height="20"
          rx="3"
        />
      </svg>
    </template>
    <template #controls>
      <button type="button" class="button is-main" @click="next">
        {{ model.isOver ? 'Try again' : 'Next month' }}
      </button>
      <button
        type="button"
        class="button"
        :aria-disabled="model.isOver || model.failed.length === 0"
        @click="act((photo) => photo.repair())"
      >
        Repair
      </button>
    </template>
  </LiveFigure>
</template>
