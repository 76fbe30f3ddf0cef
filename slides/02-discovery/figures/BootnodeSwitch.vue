<!-- The reader starts and stops nodes, first to strand a newcomer and then to split the network. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { FigureChoice, LiveFigure } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed, ref, watch } from 'vue'
import BookRow from './BookRow.vue'
import { BootnodeOutage, latecomers } from './bootnode-outage.ts'
import { bootnode, describeMessage, nameOf } from './peer-exchange.ts'
import { rowNodes } from './row.ts'

const savesList = ref(false)
const tapped = ref<number>()
const { model, act, reset } = useLive(() => {
  tapped.value = undefined
  return new BootnodeOutage()
})
watch(savesList, reset)

const isUp = (node: number): boolean => model.value.simulation.isUp(node)
const hasRestarted = computed(() => model.value.simulation.incarnation(bootnode) > 0)
const networks = computed(() => model.value.networks.filter((group) => group.length > 1))

function toneOf(node: number): Tone {
  if (node === bootnode) return isUp(node) ? 'special' : 'dead'
  if (!isUp(node)) return 'idle'
  const network = networks.value.findIndex((group) => group.includes(node))
  if (network < 0) return 'bad'
  return network === 0 ? 'good' : 'second'
}

const states: Partial<Record<Tone, string>> = {
  good: 'in the first network',
  bad: 'alone',
  second: 'in another network',
}
const columns = computed(() =>
  rowNodes.map((node) => ({
    name: nameOf(node),
    tone: toneOf(node),
    action: `${isUp(node) ? 'Stop' : 'Start'} ${nameOf(node)}`,
    state: states[toneOf(node)],
    book: model.value.bookOf(node).map(({ peer }) => ({ text: nameOf(peer), tone: toneOf(peer) })),
  })),
)
const packets = computed(() =>
  model.value.packets
    .filter(({ message }) => ['hello', 'peers'].includes(message.type))
    .map((packet) => ({ ...packet, text: describeMessage(packet.message), tone: toneOf(packet.from) })),
)
const status = computed(() => {
  const alone = rowNodes
    .filter((node) => toneOf(node) === 'bad')
    .map(nameOf)
    .join(', ')
  if (networks.value.length > 1)
    return `${networks.value.length} separate networks, and every node in them thinks that all is well.`
  if (!isUp(bootnode))
    return alone
      ? `Stranded: ${alone}. No one answers at the bootnode’s address.`
      : 'The bootnode is down, and the nodes inside don’t care. Try starting a newcomer.'
  if (alone) return `Looking for a first peer: ${alone}.`
  if (model.value.bookOf(bootnode).length === 0)
    return 'The bootnode is back, and it remembers no one. Start two newcomers.'
  if (tapped.value !== undefined && !isUp(tapped.value))
    return `${nameOf(tapped.value)} has stopped, and the others carry on without it.`
  if (savesList.value && hasRestarted.value)
    return latecomers.some(isUp)
      ? 'The network held. The bootnode kept its list through the restart, so nothing split.'
      : 'The bootnode is back, and it remembers everyone. Start two newcomers.'
  if (tapped.value !== undefined && tapped.value !== bootnode)
    return `${nameOf(tapped.value)} is in, and there’s one network. What if the bootnode had forgotten everyone?`
  if (savesList.value) return 'The bootnode now keeps its list through a restart. Try the same trick again.'
  return 'Tap any node to start or stop it. What will the bootnode remember after a restart?'
})

function toggle(node: number): void {
  tapped.value = node
  act((outage) => outage.toggle(node, savesList.value))
}

function startOver(): void {
  savesList.value = false
  reset()
}
</script>

<template>
  <LiveFigure
    goal="Split the network by restarting the bootnode"
    :status
    :is-done="networks.length > 1 && hasRestarted"
    @reset="startOver"
  >
    <template #default="{ width }">
      <BookRow
        marks-isolated
        v-slot="{ x }"
        :width
        :depth="242"
        label="A bootnode and seven nodes"
        :columns
        :packets
        :links="model.links"
        :book-size="7"
        book-label="each node’s address book"
        @press="toggle"
      >
        <text
          v-for="node of rowNodes.filter((each) => !isUp(each))"
          :key="node"
          class="soft-text halo-text"
          :x="x(node)"
          y="-24"
          text-anchor="middle"
          pointer-events="none"
          >start</text
        >
      </BookRow>
    </template>
    <template #controls>
      <FigureChoice
        v-model="savesList"
        label="Bootnode’s list"
        :options="[
          [false, 'In memory'],
          [true, 'On disk'],
        ]"
      />
    </template>
  </LiveFigure>
</template>
