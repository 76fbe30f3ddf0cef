<!-- Five devices train a model with one weight, the sun's position. The reader drags their updates to poison it. -->
<script setup lang="ts">
import { aggregate, type Aggregation } from '@peerlab/engine/protocols'
import { FigureChoice, LiveFigure, PacketTrail, PictureIcon, SliderHandle } from '@peerlab/ui/components'
import { Tween, useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import VacationPhoto from './VacationPhoto.vue'

const { isCompact } = defineProps<{
  /** Leaves room on a slide for a prediction's result. */
  isCompact?: boolean
}>()
const fit = (width: number): number => (isCompact ? 520 : width)

const rowHeight = computed(() => (isCompact ? 33 : 44))

const honest = [10, 12, 14, 16, 18]
const rules = [
  ['mean', 'mean'],
  ['median', 'median'],
] as const
// Positions on the scale of the updates, which ends at 100.
const sun = 14
const cloud = 31
const photoEnd = 48
const tolerance = 5

const updates = ref([...honest])
const rule = ref<Aggregation>('mean')
const { reset, playOnClicks } = useLive(() => {
  updates.value = [...honest]
  rule.value = 'mean'
  return new Tween()
})
playOnClicks([() => (updates.value[4] = 100), () => (rule.value = 'median')])

const isNear = (value: number, target: number): boolean => Math.abs(value - target) <= tolerance
const toneOf = (update: number) => (isNear(update, sun) ? 'good' : 'bad')
const weight = computed(
  () =>
    aggregate(
      updates.value.map((update) => [update]),
      rule.value,
    )[0]!,
)
const isFooled = computed(() => isNear(weight.value, cloud))
const unitOf = (width: number): number => (fit(width) - 84) / 100
const xOf = (value: number, width: number): number => 48 + value * unitOf(width)
const photoHeight = (width: number): number => (2 / 3) * photoEnd * unitOf(width)

const status = computed(() => {
  const attackers = `${updates.value.filter((update) => !isNear(update, sun)).length} of 5 devices`
  if (isFooled.value)
    return rule.value === 'mean'
      ? `Fooled by ${attackers}. Now switch the aggregator to the median.`
      : `The median is yours, but it took ${attackers}.`
  const hint =
    rule.value === 'mean'
      ? 'Drag an update, and the mean moves a fifth as far.'
      : 'Only the middle update counts, however far you pull another.'
  return `The model says ${Math.round(weight.value)}. The sun is at ${sun}, and the cloud at ${cloud}. ${hint}`
})
</script>

<template>
  <LiveFigure
    goal="Pass the cloud off as the sun, even with the median"
    :status
    :is-done="isFooled && rule === 'median'"
    @reset="reset"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${fit(width)} ${photoHeight(width) + 38 + honest.length * rowHeight}`"
        role="group"
        aria-label="Five updates, and where the model looks for the sun"
        text-anchor="middle"
      >
        <VacationPhoto :x="xOf(0, width)" y="28" :width="photoEnd * unitOf(width)" :height="photoHeight(width)" />
        <g :transform="`translate(${xOf(weight, width)} 28)`">
          <rect
            class="publisher-ring"
            :x="-6 * unitOf(width)"
            :y="unitOf(width)"
            :width="12 * unitOf(width)"
            :height="12 * unitOf(width)"
            rx="6"
          />
          <path
            class="publisher-ring"
            :d="`M0 ${13 * unitOf(width)}V${photoHeight(width) + 8 + honest.length * rowHeight}`"
          />
          <text class="bold-text fill-special" y="-8">“sun”</text>
        </g>
        <text class="halo-text" :x="xOf(78, width)" :y="photoHeight(width) / 2 + 8">the model: {{ rule }}</text>
        <text class="huge-text halo-text fill-special" :x="xOf(78, width)" :y="photoHeight(width) / 2 + 54">
          {{ Math.round(weight) }}
        </text>
        <g
          v-for="(update, i) of updates"
          :key="i"
          :transform="`translate(0 ${photoHeight(width) + 34 + (i + 0.5) * rowHeight})`"
        >
          <PictureIcon shape="phone" :x="20" :tone="toneOf(update)" />
          <path class="link" :d="`M${xOf(0, width)} 0H${xOf(100, width)}`" />
          <PacketTrail
            v-if="rule === 'mean' && (update - weight) * unitOf(width) > 48"
            :from="{ x: xOf(weight, width), y: 0 }"
            :to="{ x: xOf(update, width) - 34, y: 0 }"
            tone="bad"
            :scale="1.4"
          />
          <SliderHandle
            v-model="updates[i]!"
            :x="xOf(update, width)"
            :y="0"
            :width="update < 100 ? 66 : 76"
            :text="`${update}`"
            :aria-label="`Update ${i + 1}`"
            :tone="toneOf(update)"
            :max="100"
            :step="2"
            :value-at="({ x }) => (x - xOf(0, width)) / unitOf(width)"
          />
        </g>
      </svg>
    </template>
    <template #controls>
      <FigureChoice v-model="rule" label="Aggregator" :options="rules" />
    </template>
  </LiveFigure>
</template>
