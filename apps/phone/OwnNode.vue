<!-- Shows the participant's node in the current demo: its state, the sender that changed it, and its recipients. -->
<script setup lang="ts">
import { computed } from 'vue'
import {
  demoEntry,
  forgeAction,
  invitedEntry,
  seatsEntry,
  type DemoAssignment,
  type Participant,
} from '../../stage/protocol/messages.ts'
import { nodeForParticipant } from '../../stage/protocol/node-for-participant.ts'
import { fitsMarkers, markerOf } from '../../ui/room/phone-marker.ts'
import { room } from '../../ui/room/room-state.ts'
import { strings } from './strings.ts'
import TapNote from './TapNote.vue'
import { me, useTaps } from '../../ui/room/use-participant.ts'

const props = defineProps<{ node: NonNullable<Participant['node']>; demo: DemoAssignment }>()

const marker = computed(() => markerOf(me.value!.number))
const canAct = computed(
  () => room.get(invitedEntry) === props.demo.slide || Object.hasOwn(props.node.acts, forgeAction),
)
const hasTag = computed(() => props.demo.showsTags && fitsMarkers(room.get(seatsEntry) ?? [], props.demo.size))
const { status, send } = useTaps(() => [canAct.value, props.demo.version])

const playback = computed(() => room.get(demoEntry(props.demo.slide)))
const isPlaying = computed(() => playback.value?.isPlaying === true)
const currentEvent = computed(() => props.node.moments.findLast(({ time }) => time <= (playback.value?.playhead ?? 0)))
const acts = computed(() =>
  Object.entries(props.node.acts).filter(
    ([action]) => (action === 'restart') === (currentEvent.value?.tone === 'dead'),
  ),
)

/** Returns the names of the participants assigned to a node, or the node's number if there are none. */
function nameOf(node: number): string {
  const seats = room.get(seatsEntry) ?? []
  const names = seats.flatMap(({ name }, i) =>
    name !== '' && nodeForParticipant(i + 1, props.demo.size) === node ? [name] : [],
  )
  return names.length > 0 ? names.join(', ') : strings.node(node)
}
</script>

<template>
  <section :class="`node ${currentEvent?.tone ?? 'idle'}`">
    <p>{{ strings.youAre(node.number) }}</p>
    <p v-if="canAct && hasTag">{{ strings.findMarker }} <b class="marker">{{ marker }}</b></p>
    <h1 aria-live="polite">{{ currentEvent?.label ?? '' }}</h1>
    <p v-if="currentEvent?.from !== undefined">{{ strings.from(nameOf(currentEvent.from)) }}</p>
    <p v-if="currentEvent?.to.length && currentEvent.tone !== 'dead'">
      {{ strings.sendingTo(currentEvent.to.map(nameOf)) }}
    </p>
    <p v-if="!canAct" class="watching">{{ demo.showsTags ? strings.notInvited : strings.watchOnly }}</p>
    <p v-else-if="acts.length === 0" class="watching">{{ isPlaying ? strings.isPlaying : strings.watchOnly }}</p>
    <div v-else>
      <button v-for="[action, label] in acts" :key="action" type="button" @click="send({ act: action })">
        {{ label }}
      </button>
    </div>
    <TapNote :status="status" />
  </section>
</template>

<style scoped>
.node {
  display: flex;
  min-height: 60vh;
  flex-direction: column;
  justify-content: center;
  padding: 20px;
  border: 4px solid var(--idle);
  border-radius: var(--radius);
  text-align: center;
  transition: background 0.15s;
}
.good,
.bad,
.second,
.special {
  border-color: transparent;
  background: var(--tone);
  color: var(--paper);
}
.good {
  --tone: var(--tone-good);
}
.bad {
  --tone: var(--tone-bad);
}
.second {
  --tone: var(--tone-second);
}
.special {
  --tone: var(--tone-special);
}
/* A crashed node turns the screen dark, in both light and dark mode. */
.dead {
  border-color: black;
  background: black;
  color: #76808f;
}
h1 {
  margin: 12px 0;
  font-size: 40px;
  line-height: 1.15;
  text-wrap: balance;
}
p {
  margin: 4px 0;
}
.marker {
  display: inline-block;
  padding: 0 12px;
  border: 2px solid var(--soft);
  border-radius: 10px;
  background: var(--panel);
  color: var(--ink);
  font-size: 28px;
}
.watching,
.note {
  margin-top: 28px;
}
div {
  display: flex;
  flex-wrap: wrap;
  gap: 12px;
  justify-content: center;
  margin-top: 28px;
}
button {
  min-height: 56px;
  padding: 8px 20px;
  border: 2px solid currentColor;
  border-radius: var(--radius);
  background: none;
  touch-action: manipulation;
}
</style>
