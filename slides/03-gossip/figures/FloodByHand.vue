<!-- The reader floods a message one node at a time, with or without deduplication. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed, ref, watch } from 'vue'
import { ManualFlood } from './manual-flood.ts'
import { nodes, publisher } from './small-network.ts'
import SmallRings from './SmallRings.vue'

const deduplicates = ref(true)
const refusal = ref<string>()
const { model, act, reset } = useLive(() => {
  const flood = new ManualFlood(deduplicates.value)
  for (const node of [publisher, 1]) {
    flood.forward(node)
    flood.simulation.run()
  }
  refusal.value = undefined
  return flood
})
watch(deduplicates, reset)

const isOver = computed(() => model.value.isIdle && !nodes.some((node) => model.value.canForward(node)))
const status = computed(() => {
  if (isOver.value) return 'The flood is over. Most of what it carried was old news.'
  if (model.value.reached < nodes.length - 1)
    return 'Tap an envelope, and that node forwards to every neighbor but the sender.'
  return deduplicates.value
    ? 'Everyone has it, but only you can see that. The remaining nodes still have to forward.'
    : 'Every duplicate is now another envelope to forward. This will never end.'
})

function forward(senders: readonly number[]): void {
  refusal.value = undefined
  act((flood) => senders.forEach((node) => flood.forward(node)))
}

function press(node: number): void {
  if (model.value.canForward(node)) forward([node])
  else
    refusal.value = model.value.forwards[node]
      ? 'That node has already forwarded the message.'
      : 'That node has nothing to forward yet.'
}

function startOver(): void {
  deduplicates.value = true
  reset()
}
</script>

<template>
  <LiveFigure goal="Forward until no envelope is left" :is-done="isOver" @reset="startOver">
    <template #default="layout">
      <SmallRings
        v-slot="{ node }"
        v-bind="layout"
        :tones="model.senders.map((copies, i) => (i === publisher ? 'special' : copies.length > 0 ? 'good' : 'idle'))"
        :parents="model.senders.map(([first]) => first)"
        :duplicates="model.duplicates"
        :packets="model.packets"
        :tallies="[
          { label: 'Useful copies', tone: 'good', count: model.reached },
          { label: 'Duplicates', tone: 'bad', count: model.duplicates.reduce((sum, count) => sum + count) },
        ]"
        :action-of="(i) => (model.canForward(i) ? `Forward from node ${i}` : `Node ${i} has nothing to forward`)"
        @press="press"
      >
        <path
          v-if="model.canForward(node)"
          :transform="node === publisher ? 'translate(0 -24)' : undefined"
          d="M-15 -12v24h30v-24zl15 13l15 -13"
          fill="var(--panel)"
          stroke="var(--tone-good)"
          stroke-width="2.5"
          stroke-linejoin="round"
        />
      </SmallRings>
    </template>
    <template #controls>
      <FigureChoice
        v-model="deduplicates"
        label="Duplicates are"
        :options="[
          [true, 'Dropped'],
          [false, 'Forwarded'],
        ]"
      />
      <button type="button" class="button" @click="forward(nodes)">Everyone forwards once</button>
    </template>
    <template #status>
      <span>{{ refusal ?? status }}</span>
    </template>
  </LiveFigure>
</template>
