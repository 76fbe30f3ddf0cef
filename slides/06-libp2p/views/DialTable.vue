<!-- Every dialer's result for every address. Selecting a dial explains it, and lets the user remove a component. -->
<script setup lang="ts">
import { describeDialFailure } from '@peerlab/engine/protocols'
import type { DialerInspection } from '@peerlab/engine/scenarios'
import type { Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import { dialTargets } from './dial-targets.ts'

type Dial = DialerInspection['dials'][number]

const { player } = defineProps<{ player: Player; active: boolean }>()

const addressNames = dialTargets.map(({ peer, route }) => `${peer}, ${route}`)
const selected = ref({ dialer: 0, address: 0 })
const dialers = computed(() => {
  const recording = player.recording.value
  return (recording?.data.inspections ?? []).map(({ node }) => {
    const { name, dials } = recording!.inspectionAt(node, player.readout.value) as DialerInspection
    return { name, dials: addressNames.map((_, i) => dials.find(({ address }) => address === i)) }
  })
})
const selectedDial = computed(() => dialers.value[selected.value.dialer]?.dials[selected.value.address])

function resultOf(dial: Dial | undefined): string {
  if (dial?.ended == null) return 'waiting'
  if (dial.connected) return dial.verified ? 'connected' : 'unverified'
  return dial.expected ? 'missed' : 'no route'
}

function toggle(index: number): void {
  const { address, parts } = selectedDial.value!
  if (parts[index]!.isGone) return player.perform('restore', { address })
  // The `remove` action indexes only the remaining components.
  player.perform('remove', { address, component: parts.slice(0, index).filter(({ isGone }) => !isGone).length })
}
</script>

<template>
  <div class="demo-view dial-table" @keydown.enter.stop @keydown.space.stop>
    <span />
    <b v-for="{ name } of dialers" :key="name" class="dialer">{{ name }}</b>
    <template v-for="(addressName, address) of addressNames" :key="address">
      <b class="address">{{ addressName }}</b>
      <div
        v-for="({ name, dials }, dialer) of dialers"
        :key="name"
        class="dial"
        :data-result="resultOf(dials[address])"
      >
        <span>{{ resultOf(dials[address]) }}</span>
        <button
          type="button"
          class="view-control"
          :aria-label="`${name} dials ${addressName}`"
          :aria-pressed="dialer === selected.dialer && address === selected.address"
          @click="selected = { dialer, address }"
        />
      </div>
    </template>
    <div class="parts view-control">
      <button
        v-for="({ protocol, value, isGone }, i) of selectedDial?.parts"
        :key="i"
        type="button"
        :aria-pressed="isGone"
        :title="isGone ? 'Restore the address' : `Remove ${protocol}`"
        @click="toggle(i)"
      >
        {{ value ? `/${protocol}/${value}` : `/${protocol}` }}
      </button>
      <span v-if="selectedDial?.reason">{{ describeDialFailure(selectedDial.reason) }}</span>
    </div>
  </div>
</template>

<style scoped>
.dial-table {
  display: grid;
  padding: 44px 10px 8px;
  grid-template: auto repeat(8, 1fr) auto / auto repeat(5, 1fr);
  gap: 4px 8px;
  font-size: var(--view-font, 18px);
  line-height: 1.1;
}
.dialer {
  align-self: end;
  text-align: center;
}
.address {
  align-self: center;
  grid-column: 1;
}
.dial {
  position: relative;
  display: grid;
  border-radius: 8px;
  color: var(--soft);
  place-items: center;
}
.dial[data-result='connected'],
.dial[data-result='unverified'] {
  background: var(--tone-good);
  color: var(--panel);
}
.dial[data-result='unverified'] {
  background: var(--tone-special);
}
.dial[data-result='missed'] {
  border: 2px dashed;
  color: var(--tone-bad);
}
button {
  padding: 2px 6px;
  border: 1px solid var(--hairline);
  border-radius: 8px;
  background: none;
  color: inherit;
  cursor: pointer;
  font: inherit;
}
button[aria-pressed='true'] {
  border: 3px solid var(--ink);
  text-decoration: line-through;
}
.dial button {
  position: absolute;
  width: 100%;
  height: 100%;
}
.parts {
  display: flex;
  min-height: 28px;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px;
  font-size: 18px;
  grid-column: 1 / -1;
}
</style>
