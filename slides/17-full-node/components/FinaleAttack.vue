<!-- The jammed half races back to the head, while the other half waits or shows its times. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { NetworkSnapshot, RoundSnapshot } from '../../../network/host/network.ts'
import { describeOutcome, listed } from '../../../network/host/recovery.ts'
import { attackLanes, pageOf, participantsOf, rowsPerColumn, type Lane } from './finale-rows.ts'
import FinaleClock from './FinaleClock.vue'
import FinaleLanes from './FinaleLanes.vue'

const { snapshot, round } = defineProps<{ snapshot: NetworkSnapshot; round: RoundSnapshot }>()

const lanes = computed(() => attackLanes(snapshot, round))
const page = computed(() => pageOf(lanes.value, rowsPerColumn, snapshot.time))
const count = (state: Lane['state']): number => lanes.value.filter((lane) => lane.state === state).length
const isOrAre = (number: number): string => (number === 1 ? 'is' : 'are')
const botSummary = computed(() => {
  const bots = round.racers.filter(({ address }) => !lanes.value.some((lane) => lane.address === address))
  const back = bots.filter(({ seconds }) => seconds !== null).length
  return bots.length === 0 ? '' : `Bots: ${bots.length - back} cut off, ${back} back`
})
const others = computed(() => {
  const rows = listed(participantsOf(snapshot))
    .filter(({ address }) => !round.racers.some((racer) => racer.address === address))
    .map(({ address, name }) => {
      const done = snapshot.finale.recoveries.find((each) => each.address === address && each.round !== undefined)
      return {
        address,
        name,
        isBack: typeof done?.attack === 'number',
        text: done ? describeOutcome(done.attack) : 'waiting',
      }
    })
  return pageOf(rows, rowsPerColumn, snapshot.time)
})
</script>

<template>
  <div v-if="round.isJammed" class="finale-caption" role="status">
    <b>The jam is on.</b> These nodes can reach only attackers.
  </div>
  <div v-else class="finale-caption" role="status">
    <b
      >The jam has lifted.
      <span class="back">{{ count('back') }} of {{ lanes.length }} {{ isOrAre(count('back')) }} back</span></b
    ><span v-if="count('moving') > 0"
      >, and <b class="moving">{{ count('moving') }} {{ isOrAre(count('moving')) }} breaking out</b></span
    >.
  </div>
  <FinaleClock :ms="round.remainingMs" :total-ms="round.totalMs" :label="round.isJammed ? 'of jam' : 'left'" />
  <div class="race">
    <div>
      <FinaleLanes
        :lanes="page.rows"
        :heading="`Round ${round.number}`"
        :from="round.cutOffHeight"
        :from-label="`cut off at block ${round.cutOffHeight}`"
        :head="snapshot.head.height"
        :track-px="540"
        :min-blocks="18"
      />
      <div class="row"><span>{{ botSummary }}</span><span>{{ page.label }}</span></div>
    </div>
    <div v-if="others.rows.length > 0" class="others">
      <div class="row heading">
        <b>{{ round.number === 1 ? 'Up next' : round.number === 2 ? 'Round 1' : 'Earlier' }}</b>
        <span v-if="round.number > 1">back in</span>
      </div>
      <div v-for="{ address, name, isBack, text } of others.rows" :key="address" class="row">
        <bdi>{{ name }}</bdi> <span v-if="round.number > 1" :class="{ back: isBack }">{{ text }}</span>
      </div>
      <div v-if="others.label" class="row">{{ others.label }}</div>
    </div>
  </div>
</template>

<style scoped>
.race {
  display: grid;
  align-items: start;
  margin-top: 10px;
  gap: 16px;
  grid-template-columns: minmax(0, 1fr) 260px;
}
.row {
  display: flex;
  justify-content: space-between;
  color: var(--soft);
  gap: 10px;
  line-height: 44px;
  white-space: nowrap;
}
.others {
  border: 1px solid var(--hairline);
  border-radius: 14px;
  background: var(--panel);
}
.others > .row {
  padding: 0 16px;
}
.heading {
  border-bottom: 1px solid var(--hairline);
}
bdi {
  overflow: hidden;
  color: var(--ink);
  text-overflow: ellipsis;
}
.back {
  color: var(--tone-second);
  font-weight: 700;
}
.moving {
  color: var(--tone-good);
}
</style>
