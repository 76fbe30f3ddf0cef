<!-- Shows the most recent routes from payer to payee. Each channel is filled to its outbound liquidity. -->
<script setup lang="ts">
import type { ChannelsHistory } from '@peerlab/engine/scenarios'
import { ViewFrame } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const stateLabels = { paid: 'paid', stopped: 'failed', open: '…' }
const describeView = (routes: number, paid: number): string =>
  `${routes} routes were tried, and ${paid} payments succeeded.`

// The row height, the node radius, and the width of the result column, in pixels.
const row = 46
const node = 7
const side = 60

const history = useHistory<ChannelsHistory>(player)
const amount = computed(() => history.value?.amount ?? 0)
const tried = computed(() =>
  (history.value?.payments ?? [])
    .flatMap(({ attempts }) => attempts)
    .filter(({ time }) => time <= player.readout.value)
    .sort((a, b) => a.time - b.time)
    .map((attempt) => {
      const isOver = attempt.end !== null && attempt.end <= player.readout.value
      return { ...attempt, state: !isOver ? 'open' : attempt.stoppedAt === null ? 'paid' : 'stopped' } as const
    }),
)

/** Draws every channel at the same length so that their balances are comparable. */
function routesIn(width: number, height: number) {
  const routes = tried.value.slice(-Math.max(1, Math.floor(height / row)))
  const longest = Math.max(5, ...routes.map(({ balances }) => balances.length))
  const length = (width - 2 * node - side) / longest
  return routes.map((attempt) => ({ ...attempt, length, inner: length - 2 * node - 4 }))
}
</script>

<template>
  <ViewFrame
    v-slot="{ width, height }"
    :label="describeView(tried.length, tried.filter(({ state }) => state === 'paid').length)"
    head="Filled bars show outbound liquidity; the line marks the payment amount"
  >
    <g
      v-for="({ time, route, balances, state, stoppedAt, length, inner }, i) of routesIn(width, height)"
      :key="`${time} ${route[0]}`"
      :class="state"
      :transform="`translate(${node} ${(i + 0.5) * row})`"
    >
      <g
        v-for="(balance, hop) of balances"
        :key="hop"
        :transform="`translate(${hop * length + node + 2} 0)`"
        :class="{ blocked: state === 'stopped' && hop === stoppedAt }"
      >
        <rect class="channel" y="-10" :width="inner" height="20" />
        <rect class="balance" y="-10" :width="balance * inner" height="20" />
        <path class="amount" :d="`M${amount * inner} -15v30`" />
      </g>
      <circle v-for="(each, hop) of route" :key="each" class="node" :cx="hop * length" :r="node" />
      <text class="result" :x="width - node" y="6" text-anchor="end">{{ stateLabels[state] }}</text>
    </g>
  </ViewFrame>
</template>

<style scoped>
.channel {
  fill: none;
  stroke: var(--idle);
}
.balance {
  fill: var(--idle);
}
.paid .balance {
  fill: var(--tone-good);
}
.blocked .balance {
  fill: var(--tone-bad);
}
.blocked .channel {
  stroke: var(--tone-bad);
  stroke-width: 3;
}
.amount {
  stroke: var(--ink);
  stroke-width: 2.5;
}
.node {
  fill: var(--panel);
  stroke: var(--ink);
  stroke-width: 2;
}
.figure .result {
  font-weight: 700;
}
.paid .result {
  fill: var(--tone-good);
}
.stopped .result {
  fill: var(--tone-bad);
}
</style>
