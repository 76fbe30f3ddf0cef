<!-- The reader switches off machines, and Ana searches again after each move. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure, TapTarget } from '@peerlab/ui/components'
import { between, facts, linkedTo, listOf, polyline, useLive, type Point } from '@peerlab/ui/figures'
import { computed, reactive, ref, watch } from 'vue'
import { layOutUsers } from '../components/user-ring.ts'
import RingAndChart from './RingAndChart.vue'
import { designs, dhtIdOf, songKey, SongSearch, usersCutOff, type Design } from './song-search.ts'

const { choices } = defineProps<{ choices: readonly Design[] }>()

const laptop = 'M-23-15h46v28h-46zM-23 15h46l2 5h-50z'
const design = ref(choices[0]!)
const off = reactive(new Set<number>())
/** The fewest machines with which the reader has broken each design. */
const records = reactive(new Map<Design, number>())
const costs = designs
  .slice(0, designs.indexOf(choices.at(-1)!) + 1)
  .map((name) => ({ name, messages: new SongSearch(name).finish().sent.length }))

const { model, reset: search } = useLive(() => new SongSearch(design.value, off))
model.value.finish()

const seating = computed(() => layOutUsers(model.value.network, 340, 340))
const at = (node: number): Point => ({ x: 5 + seating.value.x[node]!, y: 5 + seating.value.y[node]! })
const isServer = (node: number): boolean => design.value === 'Central index' && model.value.indexes.includes(node)
const isReply = ({ to, message }: SongSearch['sent'][number]): boolean =>
  design.value === 'DHT' ? to === model.value.searcher : message.type === 'hit'
const trails = (areReplies: boolean): string =>
  model.value.sent
    .filter((packet) => packet.arrival <= model.value.simulation.now && isReply(packet) === areReplies)
    .map(({ from, to }) => polyline([at(from), at(to)]))
    .join('')
const cutOff = computed(() => (off.size === 0 ? [] : usersCutOff(design.value, off)))
const hasLostCopy = computed(() => model.value.holders.some((node) => off.has(node)))

const machines = computed(() => {
  const { network, searcher, holders, indexes, result } = model.value
  return Array.from({ length: network.size }, (_, node) => {
    if (node === searcher) return { text: 'Ana', fill: result === 'not-found' ? 'fill-bad' : 'fill-good' }
    if (holders.includes(node)) return { text: 'song', fill: 'fill-second' }
    const id = design.value === 'DHT' ? String(dhtIdOf(node)) : ''
    if (indexes.includes(node)) return { text: id || 'index', fill: 'fill-special' }
    return cutOff.value.includes(node) ? { text: 'lost', fill: 'fill-bad' } : { text: id, fill: undefined }
  })
})

const status = computed(() => {
  const { result, sent, holders } = model.value
  if (result === undefined) return 'Ana asks, “Who has Yesterday?”'
  if (result === 'not-found')
    return hasLostCopy.value
      ? 'Not found, but you switched off a copy. Try it with both on.'
      : `Not found, with both copies still online. Users who have lost the song: ${cutOff.value.length}.`
  if (holders.every((node) => off.has(node))) return 'The index is out of date: it sends Ana to machines that are off.'
  return `Found, at a cost of ${sent.length} messages. Tap a machine to switch it off, or Ana to search again.`
})

watch(model, ({ result }) => {
  if (result === 'not-found' && !hasLostCopy.value)
    records.set(design.value, Math.min(off.size, records.get(design.value) ?? Infinity))
})
watch(design, restore, { flush: 'sync' })

function press(node: number): void {
  if (node !== model.value.searcher && !off.delete(node)) off.add(node)
  search()
}

function restore(): void {
  off.clear()
  search()
}

function startOver(): void {
  design.value = choices[0]!
  restore()
  records.clear()
  model.value.finish()
}

const stateOf = (node: number): string =>
  facts(
    node === model.value.searcher && `Ana is machine ${node + 1}`,
    node === model.value.searcher && model.value.result === 'not-found' && 'found nothing',
    model.value.indexes.includes(node) && 'indexes the song',
    `links: ${listOf(linkedTo(node, seating.value.links).map((other) => other + 1))}`,
  )
</script>

<template>
  <LiveFigure
    goal="Hide the song from Ana, but leave both copies on"
    :status
    :is-done="records.has(design)"
    @reset="startOver"
  >
    <template #default="layout">
      <RingAndChart
        v-bind="layout"
        :chart-height="(choices.includes('DHT') ? 48 : 26) + 44 * costs.length"
        label="A search among twelve users, and what it costs"
      >
        <path class="link" :d="seating.links.map((link) => polyline(link.map(at))).join('')" />
        <path class="way" :d="trails(false)" stroke-dasharray="3 5" />
        <path class="names" :d="trails(true)" />
        <TapTarget
          v-for="({ text, fill }, node) of machines"
          :key="node"
          :transform="`translate(${at(node).x} ${at(node).y})`"
          :label="
            node === model.searcher
              ? 'Search again'
              : `Switch ${off.has(node) ? 'on' : 'off'} machine ${node + 1} ${text}`
          "
          :state="stateOf(node)"
          @press="press(node)"
        >
          <circle r="25" fill="var(--panel)" />
          <g :opacity="off.has(node) ? 0.25 : 1">
            <rect v-if="isServer(node)" :class="fill" x="-25" y="-26" width="50" height="52" rx="5" />
            <path v-else :class="fill ?? 'idle'" :d="laptop" stroke-linejoin="round" />
            <path
              v-if="isServer(node)"
              d="M-25-13h50M-25 13h50M-19-19h5M-19 19h5"
              stroke="var(--panel)"
              stroke-width="2"
            />
            <text :class="{ 'inverse-text': fill }" y="5" text-anchor="middle">{{ text }}</text>
          </g>
          <path v-if="off.has(node)" class="attack" d="M-14 -14L14 14M14 -14L-14 14" />
        </TapTarget>
        <g v-for="packet of model.packets" :key="packet.id" pointer-events="none">
          <text
            class="packet inverse-text"
            :class="{ 'is-reply': isReply(packet) }"
            v-bind="between(at(packet.from), at(packet.to), packet.progress)"
            dy="5"
            text-anchor="middle"
            >{{ isReply(packet) ? '!' : '?' }}</text
          >
        </g>
        <template #chart>
          <text class="bold-text" y="14">Messages per search</text>
          <g v-for="({ name, messages }, i) of costs" :key="name" :transform="`translate(0 ${40 + 44 * i})`">
            <text :class="name === design ? 'bold-text fill-good' : 'soft-text'">{{ name }}</text>
            <text v-if="records.has(name)" class="bold-text fill-bad" x="116"
              >broke with {{ records.get(name) }} off</text
            >
            <rect
              v-for="n of messages"
              :key="n"
              :class="name === design ? 'fill-good' : 'fill-idle'"
              :x="6.5 * (n - 1)"
              y="6"
              width="5"
              height="16"
            />
            <text :x="6.5 * messages + 5" y="20">{{ messages }}</text>
          </g>
          <text v-if="design === 'DHT'" class="bold-text fill-special" :y="40 + 44 * costs.length">
            The song’s key is {{ songKey }}, so {{ model.indexes.map(dhtIdOf).join(' and ') }} index it
          </text>
        </template>
      </RingAndChart>
    </template>
    <template #controls
      ><FigureChoice v-model="design" label="Design" :options="choices.map((name) => [name, name] as const)"
    /></template>
  </LiveFigure>
</template>

<style scoped>
.packet {
  paint-order: stroke;
  stroke: var(--tone-good);
  stroke-linejoin: round;
  stroke-width: 12;
}
.is-reply {
  stroke: var(--tone-second);
}
</style>
