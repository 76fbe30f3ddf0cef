<!-- The application messages on the TCP connection as an on-path router sees them, with one log per beat. -->
<script setup lang="ts">
import type { UpgradeHistory } from '@peerlab/engine/scenarios'
import { useBeatRuns, useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import PeerPerson from '../components/PeerPerson.vue'

const { player } = defineProps<{ player: Player; active: boolean }>()

const dialer = 1
const listener = 2
const runs = useBeatRuns(player)
const history = useHistory<UpgradeHistory>(player)

/** There's room for the last two runs. */
const logs = computed(() =>
  runs.value.slice(-2).map(({ recording, time, label }) => {
    const { flights } = recording.data.history as UpgradeHistory
    const lines = [dialer, listener].flatMap((sender) =>
      flights
        .filter(({ from, passed }) => from === sender && passed !== null && passed <= time)
        .flatMap(({ says }) => says.filter(({ layer }) => layer === 'application'))
        .slice(-1),
    )
    return { label, lines, readCount: lines.filter(({ isSealed }) => !isSealed).length }
  }),
)

const packets = computed(() => {
  const now = player.playhead.value
  return (history.value?.flights ?? []).flatMap(({ from, sent, arrived }) => {
    if (from > listener || arrived === null || now <= sent || now >= arrived) return []
    const share = (now - sent) / (arrived - sent)
    return from === dialer ? share : 1 - share
  })
})
</script>

<template>
  <div class="demo-view">
    <svg
      class="figure fitted"
      viewBox="0 0 1168 540"
      role="img"
      :aria-label="`Eve’s router has read ${logs.at(-1)?.readCount ?? 0} of the messages between you and Bob.`"
    >
      <path class="way" d="M124 124H1044" />
      <circle v-for="(share, i) of packets" :key="i" class="fill-good" :cx="124 + 920 * share" cy="124" r="13" />
      <PeerPerson
        v-for="(name, i) of ['You', 'Eve', 'Bob'] as const"
        :key="name"
        :name
        :transform="`translate(${60 + 524 * i} 150)`"
      />
      <text class="bold-text fill-bad" x="632" y="64">runs a router on the path</text>
      <g v-for="({ label, lines, readCount }, i) of logs" :key="i" :transform="`translate(${4 + 596 * i} 220)`">
        <path class="formula" :d="`M282 0L${580 - 596 * i} -64`" />
        <rect :class="readCount > 0 ? 'attack' : 'axis'" width="564" height="306" rx="14" />
        <text class="big-text" x="24" y="50">{{ label ?? 'Eve’s log' }}</text>
        <g v-for="({ text, isSealed }, row) of lines" :key="row" :transform="`translate(24 ${116 + 64 * row})`">
          <text class="soft-text">{{ row === 0 ? 'You' : 'Bob' }}</text>
          <rect
            :class="isSealed ? 'area' : 'attack-area'"
            x="58"
            y="-32"
            :width="24 + 15.4 * text.length"
            height="48"
            rx="8"
          />
          <text class="mono-text bold-text" :class="isSealed ? 'soft-text' : 'fill-bad'" x="70">
            {{ isSealed ? '#'.repeat(text.length) : text }}
          </text>
        </g>
        <text
          v-if="lines.length > 0"
          class="huge-text"
          :class="readCount > 0 ? 'fill-bad' : 'fill-good'"
          x="24"
          y="272"
        >
          Eve reads {{ readCount }} of {{ lines.length }}
        </text>
      </g>
    </svg>
  </div>
</template>
