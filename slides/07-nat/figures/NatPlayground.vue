<!-- The chapter's main figure. The reader sends every packet, and the engine's NATs decide what becomes of it. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { ref, watch } from 'vue'
import { layOutNetwork } from './nat-layout.ts'
import { lessons } from './nat-lessons.ts'
import { NatNetwork, type Move } from './nat-network.ts'
import NatBoard from './NatBoard.vue'

const { lesson } = defineProps<{ lesson: keyof typeof lessons }>()

const { goal, hint, types, choices, timeout, opening, buttons, meetsGoal } = lessons[lesson]
const type = ref(types.Alice!)
/** A new type of NAT gets the same packets, so that the reader can compare the outcomes. */
const moves = ref<Move[]>([])
const { model, act, reset } = useLive(() =>
  new NatNetwork({ ...types, Alice: type.value }, timeout).replay([...opening, ...moves.value]),
)
watch(type, reset)

function send(move: Move): void {
  moves.value.push(move)
  act((network) => network.send(move))
}

function startOver(): void {
  moves.value = []
  type.value = types.Alice!
  reset()
}
</script>

<template>
  <LiveFigure :goal :description="model.description" :is-done="model.delivered.some(meetsGoal)" @reset="startOver">
    <template #default="{ isNarrow }">
      <NatBoard :plan="layOutNetwork(model, buttons, isNarrow)" :is-narrow :timeout @send="send" />
    </template>
    <template v-if="choices" #controls>
      <FigureChoice
        v-model="type"
        class="types"
        label="Alice’s NAT"
        :options="choices.map((each) => [each, each] as const)"
      />
    </template>
    <template #status>
      <span>{{ moves.length === 0 && type === types.Alice ? hint : model.status }}</span>
    </template>
  </LiveFigure>
</template>

<style scoped>
@media (width <= 640px) {
  .types :deep(button) {
    min-width: min-content;
    padding: 0 6px;
    overflow-wrap: normal;
  }
}
</style>
