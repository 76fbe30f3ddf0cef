<!-- One conversation as an encrypted tunnel, which either passes through the router or ends there, and what it sees. -->
<script setup lang="ts">
import type { ImpostorHistory } from '@peerlab/engine/scenarios'
import { FigureNode, ViewFrame } from '@peerlab/ui/components'
import { useHistory, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player; /** Hides the buttons. */ isPlain?: boolean }>()

const keyLabels = ['key 1', 'key 2']
const names = ['Ann', 'Ben']
const stateLabels = { encrypted: 'encrypted', refused: 'aborted', closed: 'closed', none: 'connecting' }

// We only show the first pair, since all pairs behave alike.
const dialer = 1
const listener = 2
const tunnelY = 66
const logTop = 136
const lineHeight = 30

const history = useHistory<ImpostorHistory>(player)
const isImpostor = computed(() => valueOf(player, 'router') !== 'listens')
const messages = computed(() =>
  (history.value?.sentences ?? []).filter(
    ({ node, time }) => (node === dialer || node === listener) && time <= player.readout.value,
  ),
)
const readCount = computed(() => messages.value.filter(({ read }) => read !== null).length)

function layout(width: number, height: number) {
  const ends = [dialer, listener].map((node, side) => {
    const changes = history.value?.ends.filter((end) => end.node === node && end.since <= player.readout.value) ?? []
    const state: keyof typeof stateLabels = changes.at(-1)?.state ?? 'none'
    const x = side === 0 ? 22 : width - 22
    const key = state === 'encrypted' ? keyLabels[isImpostor.value ? side : 0] : ''
    return {
      x,
      state,
      edge: { x: side * width, 'text-anchor': side === 0 ? 'start' : 'end' },
      tunnel: `M${x} ${tunnelY}H${width / 2 + (isImpostor.value ? 32 * Math.sign(x - width / 2) : 0)}`,
      tunnelLabel: valueOf(player, 'check') === 'code' ? changes.findLast(({ code }) => code !== null)?.code : key,
    }
  })
  const lineCount = Math.max(1, Math.floor((height - logTop - 42) / lineHeight))
  const lines = messages.value.slice(-lineCount).map(({ text, sent, read, heard }) => ({
    isRead: read !== null,
    text: heard !== null && heard !== text ? `changed: ${heard}` : (read ?? `${sent.slice(0, 16)}…`),
  }))
  return { ends, lines }
}
</script>

<template>
  <div class="impostor-view">
    <ViewFrame
      v-slot="{ width, height, plan }"
      :label="`The router has read ${readCount} of the ${messages.length} messages between Ann and Ben.`"
      :layout="layout"
    >
      <g :transform="`translate(${width / 2} 0)`" text-anchor="middle">
        <text class="of-bad bold-text" y="28">router</text>
        <path class="attack" :d="`M0 ${tunnelY}V${logTop}`" />
        <FigureNode tone="bad" :x="0" :y="tunnelY" :r="26" />
        <rect
          :class="readCount > 0 ? 'attack-area' : 'area'"
          x="-150"
          :y="logTop"
          width="300"
          :height="Math.max(0, height - logTop)"
          rx="14"
        />
        <text class="bold-text" :y="logTop + 30">The router sees</text>
        <text
          v-for="({ text, isRead }, i) of plan.lines"
          :key="i"
          :class="isRead ? 'of-bad bold-text' : 'soft-text'"
          :y="logTop + (i + 2) * lineHeight"
          >{{ text }}</text
        >
        <text v-if="messages.length === 0" class="soft-text" :y="logTop + 2 * lineHeight">no messages</text>
      </g>
      <g v-for="({ x, state, edge, tunnel, tunnelLabel }, side) of plan.ends" :key="side">
        <path :class="state === 'encrypted' ? 'tunnel' : 'formula'" :d="tunnel" />
        <text
          :x="0.53 * x + 0.235 * width"
          :y="tunnelY"
          :dy="state === 'encrypted' ? '0.35em' : -8"
          text-anchor="middle"
          >{{ tunnelLabel }}</text
        >
        <FigureNode tone="good" :x="x" :y="tunnelY" :r="22" />
        <text class="of-good bold-text" v-bind="edge" y="28">{{ names[side] }}</text>
        <text v-bind="edge" :y="tunnelY + 50">{{ stateLabels[state] }}</text>
      </g>
    </ViewFrame>
    <div v-if="!isPlain" class="view-actions">
      <button type="button" @click="player.perform('compare', { node: dialer })">compare safety numbers</button>
      <button v-if="isImpostor" type="button" @click="player.perform('alter', { node: dialer })">
        tamper with next message
      </button>
    </div>
  </div>
</template>

<style scoped>
.impostor-view {
  position: relative;
  display: grid;
  grid-template-rows: minmax(0, 1fr) auto;
}
.view-actions {
  inset: 4px 200px auto 14px;
}
.beat-stage .view-actions {
  position: static;
}
.tunnel {
  stroke: color-mix(in srgb, var(--tone-good) 25%, var(--panel));
  stroke-width: 32;
}
</style>
