<!-- Every route from a dialer to Bob or Dave, as a wire that stays broken until the dial connects. -->
<script setup lang="ts">
import type { DialerInspection } from '@peerlab/engine/scenarios'
import type { Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { dialTargets } from './dial-targets.ts'

const { player } = defineProps<{
  player: Player
  active: boolean
  /** Draws bare wires, for a narrow panel. */
  hidesLabels?: boolean
  /** Packs the rows, for a short panel. */
  isCompact?: boolean
}>()

const dialers = computed(() => {
  const recording = player.recording.value
  return (recording?.data.inspections ?? []).map(({ node }) => {
    const { name, dials } = recording!.inspectionAt(node, player.readout.value) as DialerInspection
    const routes = dials
      .filter(({ expected, connected }) => expected || connected)
      .map(({ address, connected, ended }) => ({
        ...dialTargets[address]!,
        result: connected ? 'connects' : ended === null ? 'is dialing' : 'fails',
      }))
    return { name, sides: ['Bob', 'Dave'].map((target) => routes.filter(({ peer }) => peer === target)) }
  })
})
</script>

<template>
  <div class="demo-view dial-routes" :class="{ 'hides-labels': hidesLabels, 'is-compact': isCompact }">
    <b class="target">Bob</b>
    <div class="dialers">
      <div v-for="{ name, sides } of dialers" :key="name" class="dialer">
        <b>{{ name }}</b>
        <div v-for="(routes, side) of sides" :key="side" class="wires">
          <div v-for="{ route, result } of routes" :key="route" class="wire" :data-result="result">
            <span :class="{ unseen: hidesLabels }"
              ><span>{{ route }}</span> <span :class="{ unseen: result === 'connects' }">{{ result }}</span></span
            >
          </div>
        </div>
      </div>
    </div>
    <b class="target">Dave</b>
  </div>
</template>

<style scoped>
.dial-routes {
  display: grid;
  grid-template-columns: minmax(max-content, 11%) 1fr minmax(max-content, 11%);
  font-size: var(--view-font, 18px);
  line-height: 1.1;
}
b {
  display: grid;
  padding: 4px 10px;
  border: 3px solid var(--idle);
  border-radius: var(--radius);
  background: var(--panel);
  place-items: center;
  text-align: center;
}
.target {
  font-size: 1.3em;
}
.dialers {
  display: grid;
  padding-block: 8px;
  gap: 12px;
}
.dialer {
  display: grid;
  grid-template-columns: 1fr 28% 1fr;
}
.dialer b {
  grid-area: 1 / 2;
}
.wires {
  display: grid;
  align-content: space-evenly;
}
.wire {
  display: flex;
  align-items: center;
  gap: 10px;
  color: var(--soft);
}
.wire::before,
.wire::after {
  flex: 1;
  border-top: var(--line, 3px dashed);
  content: '';
}
.wire[data-result='fails'] {
  color: var(--tone-bad);
}
.wire[data-result='connects'] {
  --line: 8px solid;
  color: var(--tone-good);
}
.is-compact {
  line-height: 1;
}
.is-compact b {
  padding: 2px 6px;
  font-size: 1em;
}
.is-compact .dialers {
  padding-block: 2px;
  gap: 6px;
}
.is-compact .dialer {
  grid-template-columns: 1fr 33% 1.2fr;
}
.hides-labels {
  grid-template-columns: auto 1fr auto;
}
.hides-labels .target {
  font-size: 1em;
}
.hides-labels .dialer {
  grid-template-columns: 1fr 56% 1fr;
}
.hides-labels .wire[data-result='connects'] {
  gap: 0;
}
</style>
