<!-- The reader drags the repair interval, and sees which files outlive their peers. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure, SliderHandle } from '@peerlab/ui/components'
import { computed, ref } from 'vue'
import { duration, fileCount, lifeOf, repairTimes } from './replica-lives.ts'

const left = 54
const top = 52
const rowHeight = 42
const bottom = top + fileCount * rowHeight
const interval = ref(20)
const copies = ref(3)
const options = [2, 3, 5].map((count) => [count, String(count)] as const)
const repairs = computed(() => repairTimes(interval.value))
const files = computed(() => Array.from({ length: fileCount }, (_, file) => lifeOf(file, copies.value, repairs.value)))
const lost = computed(() => files.value.filter(({ lostAt }) => lostAt !== undefined).length)
const status = computed(() => {
  const checks = repairs.value.length * copies.value
  const result =
    lost.value > 0
      ? `${lost.value} of ${fileCount} files lost every replica before a repair came.`
      : 'Every file survives.'
  return `${result} This schedule costs ${checks} replica checks per file.`
})
const scaleOf = (width: number): number => (width - left - 16) / duration
const xOf = (time: number, width: number): number => Math.round(left + time * scaleOf(width))

const description = computed(() =>
  files.value
    .map(
      ({ lostAt }, i) => `File ${i + 1} ${lostAt === undefined ? 'survives' : `is lost at ${Math.round(lostAt)} s`}.`,
    )
    .join(' '),
)

function startOver(): void {
  interval.value = 20
  copies.value = 3
}
</script>

<template>
  <LiveFigure
    goal="Keep every file, with as few repairs as you can"
    :description
    :is-done="lost === 0"
    @reset="startOver"
  >
    <template #default="{ width }">
      <svg class="figure" :viewBox="`0 0 ${width} ${bottom + 26}`" role="group" aria-label="Replicas over time">
        <path :d="repairs.map((time) => `M${xOf(time, width)} 38V${bottom}`).join('')" stroke="var(--tone-second)" />
        <g
          v-for="({ replicas, lostAt }, file) of files"
          :key="file"
          :transform="`translate(0 ${top + (file + 0.5) * rowHeight})`"
        >
          <text :class="lostAt ? 'fill-bad' : 'soft-text'" x="8" y="5">file {{ file + 1 }}</text>
          <path
            class="way"
            :d="
              replicas
                .map(({ lane, from, to }) => `M${xOf(from, width)} ${6 * lane - 3 * (copies - 1)}H${xOf(to, width)}`)
                .join('')
            "
          />
          <g v-if="lostAt" :transform="`translate(${xOf(lostAt, width)} 0)`">
            <rect class="attack-area" y="-14" :width="xOf(duration, width) - xOf(lostAt, width)" height="28" />
            <path class="attack" d="M-7-7 7 7M7-7-7 7" />
            <text v-if="lostAt < 50" class="fill-bad bold-text" x="14" y="5">lost</text>
          </g>
        </g>
        <path class="axis" :d="`M${left} ${bottom}H${xOf(duration, width)}`" />
        <text
          v-for="time of [0, 20, 40, 60]"
          :key="time"
          class="soft-text"
          :x="xOf(time, width) + 10"
          :y="bottom + 20"
          text-anchor="end"
        >
          {{ time }} s
        </text>
        <SliderHandle
          :model-value="interval"
          :x="xOf(interval, width)"
          :y="24"
          :width="114"
          :text="`repair ${interval} s`"
          :aria-valuetext="`${interval} s`"
          tone="second"
          :max="50"
          :value-at="({ x }) => (x - left) / scaleOf(width)"
          @update:model-value="interval = Math.max(1, $event)"
        />
      </svg>
    </template>
    <template #controls><FigureChoice v-model="copies" label="Replicas per file" :options /></template>
    <template #status><span :key="status">{{ status }}</span></template>
  </LiveFigure>
</template>
