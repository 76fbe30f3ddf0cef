<script setup lang="ts">
import type { SentPacket } from '@peerlab/engine/measures'
import { computed, nextTick, onMounted, ref } from 'vue'
import { toneName } from '../../recording/tones.ts'
import { useReturnFocus } from '../page/return-focus.ts'
import { useEscape } from '../page/use-escape.ts'
import { clock, strings } from '../player/strings.ts'
import type { Player } from '../player/use-player.ts'
import { room } from '../room/room-state.ts'
import type { PhoneNodes } from './presented/use-phone-nodes.ts'
import DemoControl from './DemoControl.vue'
import DemoNumbers from './DemoNumbers.vue'
import DemoRoom from './presented/DemoRoom.vue'
import DemoSequence from './DemoSequence.vue'
import DemoVolunteers from './presented/DemoVolunteers.vue'

const { player } = defineProps<{
  player: Player
  /** The ID of the demo's lab. The presenter can run a volunteer's code for that lab. */
  lab: string | undefined
  cast?: PhoneNodes | undefined
}>()
const emit = defineEmits<{ close: []; why: [packet: SentPacket, byKeyboard: boolean] }>()

type Tab = keyof typeof strings.tabs
const tabs = Object.keys(strings.tabs) as Tab[]
const tab = ref<Tab>('controls')
const panel = ref<HTMLElement>()
useReturnFocus(panel)
useEscape(panel, () => emit('close'))

/** The log shows only the most recent events. */
const maxLogRows = 200

const events = computed(() => {
  const recording = player.recording.value
  if (recording === undefined || tab.value !== 'log') return []
  const { log } = recording.data
  const end = recording.logCountAt(player.readout.value)
  return Array.from({ length: Math.min(end, maxLogRows) }, (_, i) => {
    const at = end - 1 - i
    const from = log.peer[at]! >= 0 ? ` from ${log.peer[at]}` : ''
    return { number: log.number[at]!, time: clock(log.time[at]!), node: log.node[at]!, text: `${log.text[at]}${from}` }
  })
})

function valueOf(name: string): unknown {
  const { scenario, spec } = player
  return spec.value.parameters?.[name] ?? scenario.value.parameters[name]?.default
}

onMounted(() => void nextTick(() => panel.value?.querySelector<HTMLElement>('[role=tab]')?.focus()))
</script>

<template>
  <aside ref="panel" class="demo-drawer" @keydown.stop>
    <header>
      <div class="tabs" role="tablist">
        <button
          v-for="each in tabs"
          :key="each"
          type="button"
          role="tab"
          :aria-selected="tab === each"
          @click="tab = each"
        >
          {{ strings.tabs[each] }}
        </button>
      </div>
      <button type="button" class="close" @click="emit('close')">{{ strings.close }}</button>
    </header>
    <div class="body" tabindex="0" role="tabpanel" :aria-label="strings.tabs[tab]">
      <div v-if="tab === 'controls'" class="controls">
        <DemoRoom v-if="cast && cast.seats.value.length > 0 && room.leads.value" :player="player" :cast="cast" />
        <DemoVolunteers v-if="cast && lab && room.leads.value" :lab="lab" />
        <DemoControl
          v-for="(parameter, name) in player.scenario.value.parameters"
          :key="name"
          :name="String(name)"
          :parameter="parameter"
          :value="valueOf(String(name))"
          @change="player.setParameter(String(name), $event)"
        />
      </div>
      <table v-else-if="tab === 'log'">
        <thead>
          <tr>
            <th v-for="head in strings.logHead" :key="head">{{ head }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-if="events.length === 0">
            <td colspan="3">{{ strings.noEvents }}</td>
          </tr>
          <tr v-for="event in events" :key="event.number">
            <td>{{ event.time }}</td>
            <td>{{ event.node < 0 ? '' : event.node }}</td>
            <td>{{ event.text }}</td>
          </tr>
        </tbody>
      </table>
      <DemoSequence
        v-else-if="tab === 'sequence'"
        :player="player"
        @why="(packet, byKeyboard) => emit('why', packet, byKeyboard)"
      />
      <DemoNumbers v-else-if="tab === 'table'" :player="player" />
      <ul v-else class="legend">
        <li v-for="state in player.scenario.value.states" :key="state.id">
          <i :class="`node ${toneName(state.tone)}`" /><span>{{ state.label }}</span>
        </li>
        <li v-for="kind in player.scenario.value.presentation.messages" :key="kind.type">
          <i :class="`packet ${toneName(kind.tone)}`" /><span>{{ kind.label }}</span>
        </li>
        <li v-for="mark in player.scenario.value.presentation.marks" :key="mark.report">
          <i :class="`packet marked ${toneName(mark.tone)}`" /><span>{{ mark.label }}</span>
        </li>
        <li><i class="packet lost" /><span>{{ strings.lostInTransit }}</span></li>
      </ul>
      <p v-for="remark in player.recording.value?.data.remarks ?? []" :key="remark" class="remark">{{ remark }}</p>
    </div>
  </aside>
</template>

<style scoped>
.demo-drawer {
  position: absolute;
  z-index: 2;
  inset: 0 0 62px auto;
  display: flex;
  width: 640px;
  max-width: 100%;
  flex-direction: column;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--panel);
}
header,
.tabs {
  display: flex;
  gap: 4px;
}
header {
  padding: 10px 12px;
  border-bottom: 1px solid var(--hairline);
}
button {
  padding: 4px 9px;
  border: 0;
  border-radius: 8px;
  background: none;
  color: var(--soft);
  cursor: pointer;
  font: inherit;
  font-size: 18px;
  line-height: 26px;
}
button[aria-selected='true'] {
  background: var(--ink);
  color: var(--paper);
}
button:focus-visible,
.body:focus-visible {
  outline: 3px solid var(--ink);
  outline-offset: 1px;
}
.close {
  margin-left: auto;
}
.body {
  min-height: 0;
  flex: 1;
  padding: 12px 20px;
  overflow: auto;
}
.controls {
  --value-width: 8em; /* Wide enough for "1,000 requests/s". */
  display: grid;
  gap: 6px;
}
table {
  width: 100%;
  border-collapse: collapse;
  font-size: 18px;
  font-variant-numeric: tabular-nums;
}
th,
td {
  padding: 3px 12px 3px 0;
  border: 0;
  text-align: left;
}
th {
  color: var(--soft);
  font-weight: 400;
}
.legend {
  margin: 0;
  padding: 0;
  list-style: none;
}
.legend li {
  display: flex;
  gap: 14px;
  align-items: center;
  margin: 4px 0;
  font-size: 19px;
}
.legend i {
  width: 18px;
  height: 18px;
  flex: none;
  border-radius: 50%;
  background: var(--tone-good);
}
.legend i.packet {
  width: 10px;
  height: 10px;
  margin: 4px;
}
.legend i.bad {
  background: var(--tone-bad);
}
.legend i.second {
  background: var(--tone-second);
}
.legend i.node.second {
  border-radius: 0;
}
.legend i.special {
  background: var(--tone-special);
}
.legend i.node.special {
  outline: 3px solid var(--tone-special);
  outline-offset: 2px;
  transform: scale(0.6);
}
.legend i.idle {
  background: var(--idle);
}
.legend i.node.idle {
  border: 3px solid var(--idle);
  background: none;
}
.legend i.marked {
  border-radius: 0;
  transform: rotate(45deg);
}
.legend i.node.dead,
.legend i.lost {
  border-radius: 0;
  background:
    linear-gradient(45deg, transparent 42%, var(--idle) 42% 58%, transparent 58%),
    linear-gradient(-45deg, transparent 42%, var(--idle) 42% 58%, transparent 58%);
}
.legend i.lost {
  background:
    linear-gradient(45deg, transparent 38%, var(--tone-bad) 38% 62%, transparent 62%),
    linear-gradient(-45deg, transparent 38%, var(--tone-bad) 38% 62%, transparent 62%);
}
.remark {
  color: var(--soft);
  font-size: 18px;
}
</style>
