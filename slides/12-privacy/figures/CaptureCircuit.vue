<!-- The reader builds a circuit, and sees what the attacker's relays learn from it. -->
<script setup lang="ts">
import { LiveFigure, SceneWithPanel } from '@peerlab/ui/components'
import { Tween, useLive } from '@peerlab/ui/figures'
import { computed, shallowRef } from 'vue'
import RelayMap from './RelayMap.vue'
import { ownsBothEnds } from './relays.ts'
import SpyLog from './SpyLog.vue'

const malicious = ['B', 'E', 'G']
const isLinked = (relays: readonly string[]): boolean => relays.length === 0 || ownsBothEnds(malicious, relays)
const maxHops = 3
const circuit = shallowRef<readonly string[]>([])
const { model, act, reset, playOnClicks } = useLive(() => {
  circuit.value = ['E']
  return new Tween()
})

function sendThrough(relays: readonly string[]): void {
  circuit.value = relays
  act((request) => request.play(450 * (relays.length + 1)))
}

function toggle(relay: string): void {
  if (circuit.value.includes(relay)) sendThrough(circuit.value.filter((each) => each !== relay))
  else sendThrough(circuit.value.length === maxHops ? [relay] : [...circuit.value, relay])
}
playOnClicks([() => sendThrough(['B', 'D', 'H']), () => sendThrough(['A', 'D', 'G'])])

const lines = computed(() => {
  const path = ['you', ...circuit.value, 'site']
  const reached = circuit.value.slice(0, Math.floor(model.value.progress * (path.length - 1)))
  return reached.flatMap((relay, i) =>
    malicious.includes(relay) ? [`${relay}: from ${path[i]} to ${path[i + 2]}`] : [],
  )
})
const finding = computed(() => {
  const entry = circuit.value[0]
  const exit = circuit.value.at(-1)
  if (entry === undefined || exit === undefined)
    return { verdict: 'the site sees you', why: 'With no relay, the site sees your address.' }
  if (isLinked(circuit.value))
    return {
      verdict: 'you visit the site',
      why:
        entry === exit
          ? 'A single relay is a VPN, and sees both ends. Tap relays to add or remove them.'
          : 'Linked. The attacker runs both ends, and matches their timing.',
    }
  if (malicious.includes(entry))
    return { verdict: 'you visit … what?', why: `The attacker sees you, but only ${exit} knows where you’re going.` }
  if (malicious.includes(exit))
    return { verdict: 'who visits the site?', why: `The attacker sees the site, but only ${entry} knows who you are.` }
  return { verdict: 'no idea', why: 'The attacker sees neither end.' }
})
</script>

<template>
  <LiveFigure
    goal="Use two malicious relays, and stay anonymous"
    :status="`Route: ${['you', ...circuit, 'site'].join(', ')}. ${finding.why}`"
    :is-done="model.isIdle && lines.length >= 2 && !isLinked(circuit)"
    @reset="reset"
  >
    <template #default="{ isNarrow }">
      <SceneWithPanel label="Nine relays between you and a site" :is-narrow :height="304" :panel-height="144">
        <template #default="{ width }"
          ><RelayMap :width :circuit :exposed="malicious" :progress="model.progress" @press="toggle"
        /></template>
        <template #panel="{ width }"
          ><SpyLog
            :width
            :rows="3"
            :lines
            :verdict="model.isIdle ? finding.verdict : '…'"
            :is-exposed="model.isIdle && isLinked(circuit)"
        /></template>
      </SceneWithPanel>
    </template>
  </LiveFigure>
</template>
