<!-- The reader chooses when each of three peers gets the block, and so whether IDONTWANT reaches it in time. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure } from '@peerlab/ui/components'
import { computed, reactive, ref } from 'vue'
import CopyBar from '../components/CopyBar.vue'
import SlotAxis from '../components/SlotAxis.vue'
import { seconds, timeScale, type TimeScale } from '../components/time-scale.ts'
import BlockHandle from './BlockHandle.vue'
import { raceToHome } from './experiments.ts'

const names = ['Alice', 'Bob', 'Carol']
const firstTimes = [2000, 2050, 2150]
const times = reactive([...firstTimes])
const idontwant = ref(true)
const traffic = computed(() => raceToHome(times, idontwant.value))
const copies = computed(() => traffic.value.filter(({ type, to }) => type === 'publish' && to === 0))
const notice = computed(() => traffic.value.find(({ type, from }) => type === 'idontwant' && from === 0))
const rows = computed(() =>
  names.map((name, row) => {
    const copy = copies.value.find(({ from }) => from === row + 1)
    const isFirst = copy === copies.value[0]
    return {
      name,
      y: 84 + 74 * row,
      copy,
      isFirst,
      sends: isFirst ? 'the first copy' : copy ? 'a duplicate' : 'nothing',
    }
  }),
)
const scaleFor = (width: number): TimeScale => timeScale(2000, 3200, 30, width - 14)

const status = computed(() => {
  const result = `You download ${copies.value.length} MB, and have the block at ${seconds(copies.value[0]!.arrived)}.`
  if (!idontwant.value) return `${result} Nothing tells your peers to stop.`
  if (copies.value.length > 1) return `${result} A copy that has started can’t be recalled.`
  return `${result} Turn IDONTWANT off. Is the block any later?`
})

function startOver(): void {
  idontwant.value = true
  times.splice(0, times.length, ...firstTimes)
}
</script>

<template>
  <LiveFigure
    goal="Drag your peers’ blocks until you download only one copy"
    :status
    :is-done="copies.length === 1"
    @reset="startOver"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 296`"
        role="group"
        aria-label="Copies from three peers"
        style="touch-action: pan-y pinch-zoom"
      >
        <SlotAxis :scale="scaleFor(width)" :bottom="266" />
        <template v-if="notice">
          <path class="area" :d="`M${scaleFor(width).x(notice.arrived)} 28V266H${width - 14}V28z`" />
          <path class="names" :d="`M${scaleFor(width).x(notice.arrived)} 28V266`" />
          <text
            class="bold-text fill-second"
            :x="Math.max(110, Math.min(width - 110, scaleFor(width).x(notice.arrived)))"
            y="20"
            text-anchor="middle"
          >
            your IDONTWANT arrives
          </text>
        </template>
        <g v-for="({ name, y, copy, isFirst, sends }, row) of rows" :key="name">
          <path class="link" :d="`M30 ${y}H${scaleFor(width).x(2600)}`" />
          <text
            class="halo-text"
            :class="copy && (isFirst ? 'fill-good' : 'fill-bad')"
            :x="scaleFor(width).x(times[row]!) - 17"
            :y="y - 25"
          >
            {{ name }} sends {{ sends }}
          </text>
          <CopyBar
            v-if="copy"
            :scale="scaleFor(width)"
            :sent="copy.sent"
            :arrived="copy.arrived"
            :y="y"
            :tone="isFirst ? 'good' : 'bad'"
          />
          <BlockHandle
            v-model="times[row]!"
            :label="`When ${name} gets the block`"
            :scale="scaleFor(width)"
            :y="y"
            :max="2600"
          />
        </g>
      </svg>
    </template>
    <template #controls>
      <FigureChoice
        v-model="idontwant"
        label="IDONTWANT"
        :options="[
          [true, 'on'],
          [false, 'off'],
        ]"
      />
    </template>
  </LiveFigure>
</template>
