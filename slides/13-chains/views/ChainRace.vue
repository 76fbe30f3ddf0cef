<!--
  Shows the attacker's private branch above the public chain. When the branch is published, the longer chain wins and
  the other one's blocks go stale.
-->
<script setup lang="ts">
import type { RaceHistory } from '@peerlab/engine/scenarios'
import { useSize } from '@peerlab/ui/figures'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed, ref } from 'vue'
import { paymentAt, raceAt, type RaceBlock } from './chain-race.ts'
import { describeRace } from './describe-chains.ts'

const { player, heights = 12 } = defineProps<{
  player: Player
  /** How many block heights fit across the view. */
  heights?: number
}>()

const margin = 18

const frame = ref<HTMLElement>()
const box = useSize(frame)
const step = computed(() => (box.value.width - 2 * margin) / heights)
const side = computed(() => Math.min(0.6 * step.value, 0.18 * box.value.height))
const history = useHistory<RaceHistory>(player)
const race = computed(() => history.value && raceAt(history.value, player.readout.value))
const lanes = computed(() => ({ hidden: 0.27 * box.value.height, public: 0.62 * box.value.height }))
/** The block height at the left edge. Once the chain fills the view, we scroll to keep the newest blocks visible. */
const first = computed(() => Math.max(heights, ...(race.value?.blocks.map(({ height }) => height) ?? [])) - heights)

interface Placed extends RaceBlock {
  readonly x: number
  readonly y: number
}

const blocks = computed(() => {
  const taken = new Map<string, number>()
  return (race.value?.blocks ?? []).flatMap((block): Placed[] => {
    if (block.height <= first.value) return []
    const lane = block.node === history.value!.attacker ? 'hidden' : 'public'
    const place = `${lane} ${block.height}`
    const before = taken.get(place) ?? 0
    taken.set(place, before + 1)
    const y = lanes.value[lane] + (lane === 'hidden' ? -1 : 1) * before * (side.value + 6)
    return [{ ...block, x: margin + (block.height - first.value - 0.3) * step.value, y }]
  })
})
const links = computed(() => {
  const byPlace = new Map(blocks.value.map((block) => [block.place, block]))
  return blocks.value.map((block) => {
    const parent = byPlace.get(block.parent)
    // The branches meet at the genesis block. Any other missing parent has scrolled out of view.
    const edgeY = block.parent < 0 ? (lanes.value.hidden + lanes.value.public) / 2 : block.y
    const from = parent ?? { x: block.x - step.value, y: edgeY }
    const middle = (from.x + block.x) / 2
    const d = `M${from.x + side.value / 2} ${from.y}C${middle} ${from.y} ${middle} ${block.y} ${block.x - side.value / 2} ${block.y}`
    return { place: block.place, fate: block.fate, d }
  })
})
const payment = computed(() => history.value && paymentAt(history.value, player.readout.value))
const cross = computed(() => {
  const half = side.value / 2
  return `M${-half} ${-half}L${half} ${half}M${half} ${-half}L${-half} ${half}`
})
</script>

<template>
  <div ref="frame" class="demo-view" role="img" :aria-label="describeRace(race?.height ?? 0, race?.lead)">
    <svg
      v-if="history && box.width > 0"
      class="figure view-figure"
      :width="box.width"
      :height="box.height"
      aria-hidden="true"
    >
      <text class="of-bad bold-text" :x="margin" :y="lanes.hidden - side / 2 - 24">
        mined by the {{ history.purchases === undefined ? 'pool' : 'attacker' }}
      </text>
      <text class="of-good bold-text" :x="margin" :y="lanes.public + side / 2" dy="3.4em">mined by honest miners</text>
      <path v-for="{ place, fate, d } of links" :key="place" :class="['way', fate]" :d="d" />
      <g
        v-for="{ place, fate, node, x, y } of blocks"
        :key="place"
        :class="['block', fate, { isAttackers: node === history.attacker }]"
        :transform="`translate(${x} ${y})`"
      >
        <rect :x="-side / 2" :y="-side / 2" :width="side" :height="side" rx="4" />
        <path v-if="fate === 'lost'" :d="cross" />
        <g :transform="`translate(0 ${side / 2})`" text-anchor="middle">
          <text v-if="place === payment?.included" class="bold-text" dy="1.3em">
            {{ fate === 'lost' ? 'payment erased' : 'payment' }}
          </text>
          <text v-else-if="place === payment?.delivered && step > 140" dy="1.3em">goods sent</text>
          <text v-else-if="fate === 'secret' && step > 72" class="of-bad" dy="1.2em">secret</text>
        </g>
      </g>
    </svg>
  </div>
</template>

<style scoped>
.figure .way {
  stroke: var(--soft);
  stroke-width: 2.5;
}
.figure .way.secret {
  stroke: var(--tone-bad);
  stroke-dasharray: 5 5;
}
.figure .way.lost {
  stroke: var(--idle);
  stroke-width: 1.5;
}
.held rect {
  fill: var(--tone-good);
}
.held.isAttackers rect {
  fill: var(--tone-bad);
}
.secret rect {
  fill: var(--panel);
  stroke: var(--tone-bad);
  stroke-dasharray: 6 4;
  stroke-width: 3.5;
}
.lost rect,
.lost path {
  fill: none;
  stroke: var(--idle);
  stroke-width: 2;
}
</style>
