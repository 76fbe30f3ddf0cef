<!-- The reader floods a rate limiter, and sees each request take a token or bounce off. -->
<script setup lang="ts">
import { FigureNode, LiveFigure, PictureButton, SliderHandle } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import type { Plan, Scene } from '../components/flood-scene.ts'
import FloodScene from '../components/FloodScene.vue'
import {
  attacker,
  bucketSize,
  historyLength,
  honestRate,
  LiveFlood,
  refillRates,
  senders,
  tripMs,
  type FloodRequest,
  type Limit,
} from './live-flood.ts'

const { limit } = defineProps<{ limit: Limit }>()

const isShared = limit === 'overall'
const maxRate = 60
const trackInset = 84
/** The scene is laid out for a slide's 24 px text, and the book's is 16 px. */
const zoom = 1.5
const { model, act, reset } = useLive(() => new LiveFlood(limit, isShared ? 4 : 24))
const isStarving = computed(() => Math.min(model.value.servedOf(0), model.value.servedOf(1)) <= 2)
const status = computed(() => {
  const { rate, source } = model.value
  if (source !== attacker)
    return `Your packets say “from ${senders[source]},” so they spend ${senders[source]}’s tokens.`
  if (!isShared) return 'You can drain only your own bucket. Now tap a peer to borrow its address.'
  if (rate + 2 * honestRate <= refillRates.overall) return 'Tokens come in as fast as requests spend them. For now.'
  return 'Each new token goes to the next request to arrive. The more you send, the likelier that it’s yours.'
})

const toneOf = (sender: number): 'good' | 'bad' => (sender === attacker ? 'bad' : 'good')

function sceneOf(width: number): Scene {
  const flood = model.value
  return {
    label: 'A flood and a rate limiter',
    width: zoom * (width - 16),
    height: 520,
    lanes: senders.map((name, sender) => {
      const rate = sender === attacker ? flood.rate : honestRate
      const count = flood.servedOf(sender)
      const offered = rate / maxRate
      const served = { share: (offered * count) / historyLength, note: `${count}/${historyLength}` }
      return { name, note: `${rate} requests/s`, tone: toneOf(sender), offered, served }
    }),
    buckets: (isShared ? ['tokens'] : ['Ana’s', 'Ben’s', 'yours']).map((owner, source) => ({
      label: `${owner}: +${refillRates[limit]}/s`,
      levels: [flood.tokensFor(source) / bucketSize],
      capacity: bucketSize,
      maxSize: 160,
    })),
  }
}

/** Returns the two sides of the bucket that a packet from `source` draws on. */
function bucketFor(source: number, { buckets }: Plan) {
  const { cells, size } = buckets[isShared ? 0 : source]!
  const { x, y } = cells[0]!
  return { entry: x - 0.42 * size, exit: x + 0.42 * size, y }
}

function routeOf(sender: number, plan: Plan): string {
  const { entry, exit, y } = bucketFor(sender === attacker ? model.value.source : sender, plan)
  const laneY = plan.lanes[sender]!.y
  return `M${plan.left} ${laneY}L${entry} ${y}M${exit} ${y}L${plan.right} ${laneY}`
}

/** A request follows its lane to the node and heads for a bucket. Then it leaves by its lane, or bounces off. */
function markOf({ sender, source, jitter, age, isAdmitted }: FloodRequest, plan: Plan) {
  const { lanes, left, right, width } = plan
  const { entry, exit, y } = bucketFor(source, plan)
  const lane = lanes[sender]!
  const progress = (age % tripMs) / tripMs
  if (isAdmitted === false)
    return {
      tone: 'dead' as const,
      x: entry - 60 * (1 + jitter) * progress,
      y: y + 100 * (0.5 + jitter) * progress ** 2,
      opacity: 1 - progress,
    }
  const x = isAdmitted ? exit + progress * (width - exit) : progress * entry
  const depth = Math.max(0, isAdmitted ? (right - x) / (right - exit) : (x - left) / (entry - left))
  const laneY = lane.y + (isAdmitted ? 0 : 1.6 * jitter * lane.input.half)
  return { tone: lane.tone, x, y: laneY + depth * (y - laneY) }
}

const description = computed(() =>
  senders
    .map((name, sender) => `${name}: ${model.value.servedOf(sender)} of the last ${historyLength} requests served.`)
    .join(' '),
)
</script>

<template>
  <LiveFigure
    :goal="isShared ? 'Crowd out Ana and Ben' : 'Starve one of them anyway'"
    :description
    :is-done="isStarving"
    @reset="reset"
  >
    <template #default="{ width }">
      <FloodScene class="scene" :scene="sceneOf(width)" node-name="the node" hides-requests role="group">
        <template v-if="!isShared" #sender="{ lane, y }">
          <g class="sender" :transform="`translate(2 ${y}) scale(${zoom})`">
            <PictureButton
              :x="45"
              :y="-26"
              :width="90"
              :text="
                lane === attacker && model.source !== attacker ? `You as ${senders[model.source]}` : senders[lane]!
              "
              :label="lane === attacker ? 'Use your own address' : `Forge ${senders[lane]}’s address`"
              :tone="toneOf(lane)"
              :aria-pressed="model.source === lane"
              :state="lane === attacker ? `sending as ${senders[model.source]}` : undefined"
              @press="act((it) => (it.source = lane))"
            />
          </g>
        </template>
        <template #default="{ plan }">
          <path v-for="(name, sender) of senders" :key="name" class="link" :d="routeOf(sender, plan)" />
          <FigureNode v-for="(request, i) of model.requests" :key="i" v-bind="markOf(request, plan)" :r="8" />
          <g
            v-for="({ name, tone, y }, sender) of plan.lanes"
            :key="name"
            :transform="`translate(${plan.right + 18} ${y + 26})`"
          >
            <FigureNode
              v-for="(isServed, i) of model.history[sender]"
              :key="i"
              :x="18 * (i % 5)"
              :y="i < 5 ? 0 : 19"
              :r="7"
              :tone="isServed ? tone : 'dead'"
            />
          </g>
        </template>
      </FloodScene>
      <svg class="figure" :viewBox="`0 0 ${width} 50`" role="group" aria-label="Your flood" text-anchor="middle">
        <path class="axis" :d="`M14 26H${width - 14}`" />
        <SliderHandle
          :model-value="model.rate"
          :x="trackInset + ((width - 2 * trackInset) * model.rate) / maxRate"
          :y="26"
          :width="148"
          :text="`you send ${model.rate}/s`"
          :aria-valuetext="`${model.rate} requests/s`"
          tone="bad"
          :max="maxRate"
          :step="4"
          :value-at="({ x }) => (maxRate * (x - trackInset)) / (width - 2 * trackInset)"
          @update:model-value="act((it) => (it.rate = $event))"
        />
      </svg>
    </template>
    <template #status><span :key="status">{{ status }}</span></template>
  </LiveFigure>
</template>

<style scoped>
.scene {
  padding: 0 8px;

  --figure-font: 24px;
}
.sender {
  --figure-font: 16px;
}
</style>
