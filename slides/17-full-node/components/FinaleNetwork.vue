<!-- Shows the audience's network, and applies one fault per click. Without a server, it shows a sketch of the steps. -->
<script setup lang="ts">
import { useSlide } from '@peerlab/ui/figures'
import { computed, defineAsyncComponent, watch } from 'vue'
import { addressEntry } from '../../../stage/protocol/messages.ts'
import { networkFaultsEntry } from '../../../stage/protocol/network-messages.ts'
import { useSlideSteps } from '../../../ui/room/clicker.ts'
import { room } from '../../../ui/room/room-state.ts'
import { isServed } from '../../../ui/room/served.ts'
import { useLabLink } from '../../../ui/labs/use-lab-link.ts'
import { finaleSteps } from './finale.ts'
import FinaleAttack from './FinaleAttack.vue'
import FinaleBoard from './FinaleBoard.vue'
import FinaleFreshChain from './FinaleFreshChain.vue'
import FinaleHealing from './FinaleHealing.vue'
import FinaleModeration from './FinaleModeration.vue'
import FinaleResult from './FinaleResult.vue'
import FinaleSketch from './FinaleSketch.vue'
import { useNetworkFeed } from './use-network-feed.ts'

const FinaleGraph = defineAsyncComponent(() => import('./FinaleGraph.vue'))

const { isPresented, clicks, renderContext } = useSlide()
const link = useLabLink('17-full-node')
/** The development server has no network. */
const isLive = computed(() => isServed && import.meta.env.PROD && isPresented.value)
const { snapshot, problem } = useNetworkFeed(() => isLive.value)
const step = computed(() => finaleSteps[clicks.value] ?? finaleSteps.at(-1)!)
const isInControl = computed(() => isLive.value && room.leads.value)
const board = computed(() => {
  const { recoveries = [], isAttackComplete = false } = snapshot.value?.finale ?? {}
  if (step.value.board === 'attack') return isAttackComplete ? 'result' : 'attack'
  return recoveries.length > 0 ? step.value.board : undefined
})
const warning = computed(
  () =>
    problem.value ??
    (snapshot.value?.isSaved === false
      ? 'The chain can’t be saved. Keep the server running, and see its terminal.'
      : undefined),
)

watch([isInControl, step], () => isInControl.value && room.say(networkFaultsEntry, step.value.faults), {
  immediate: true,
})
// The cleanup also runs if a jump to a distant slide unmounts this one before its watchers fire.
watch(isInControl, (now, _, onCleanup) => now && onCleanup(() => room.say(networkFaultsEntry, null)), {
  immediate: true,
})
useSlideSteps({
  next(deck) {
    const next = finaleSteps[clicks.value + 1]
    return isLive.value && next ? { label: next.action, run: () => deck.next() } : undefined
  },
})
</script>

<template>
  <div class="finale">
    <template v-if="isLive && snapshot">
      <FinaleResult v-if="board === 'result'" :snapshot />
      <FinaleAttack v-else-if="board === 'attack' && snapshot.finale.round" :snapshot :round="snapshot.finale.round" />
      <FinaleHealing
        v-else-if="board === 'healing' && snapshot.finale.healing"
        :snapshot
        :healing="snapshot.finale.healing"
      />
      <template v-else>
        <div class="finale-caption" role="status"><b>{{ step.action }}.</b> <span>{{ step.caption }}</span></div>
        <div class="finale-live">
          <div><FinaleGraph :snapshot /></div>
          <FinaleBoard :snapshot>
            <FinaleFreshChain v-if="isInControl && clicks === 0" :height="snapshot.head.height" />
          </FinaleBoard>
        </div>
        <div class="finale-join">
          <b>npx peerlab node --session {{ link.host }} --name Ada</b>
          <span>{{
            room.get(addressEntry) ? 'or the lab’s Network tab' : 'To let others join, start with --share'
          }}</span>
        </div>
      </template>
      <div v-if="warning" class="finale-warning" role="alert">{{ warning }}</div>
      <FinaleModeration v-if="renderContext === 'presenter'" :snapshot />
    </template>
    <template v-else>
      <div v-if="isLive" class="finale-caption">{{ problem ?? 'Starting the network…' }}</div>
      <div v-else class="finale-caption">
        <b>This is a sketch.</b> In a live session, it’s the audience’s own nodes.
      </div>
      <FinaleSketch :step="clicks" />
      <div class="finale-join"><b>npx peerlab start full-node --share</b></div>
    </template>
  </div>
</template>

<style scoped>
.finale {
  position: relative;
  display: grid;
  align-content: start;
  font-size: 24px;
  gap: 10px;
  line-height: 1.2;
}
.slidev-layout.demo-slide > .finale {
  margin-top: 0;
}
.finale-warning {
  position: absolute;
  top: 0;
  width: 100%;
  background: var(--paper);
  color: var(--tone-bad);
  font-weight: 700;
  line-height: 32px;
}
.finale :deep(.finale-caption) {
  font-size: 26px;
}
.finale-live {
  display: grid;
  gap: 24px;
  grid-template: 510px / 880px minmax(0, 1fr);
}
.finale-join {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  color: var(--soft);
  font-variant-ligatures: none;
}
</style>
