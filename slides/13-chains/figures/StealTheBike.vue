<!-- The reader races the honest miners on a secret branch, and chooses when to publish it. -->
<script setup lang="ts">
import { LiveFigure, PictureIcon } from '@peerlab/ui/components'
import { colorOf, useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import BobsShop from './BobsShop.vue'
import ForkedChain from './ForkedChain.vue'
import { middleY, payee, type ForkBlock } from './fork.ts'
import { hashShare, Purchase } from './purchase.ts'

const outcomes = {
  stolen: 'Reorg! Every node switches to your longer branch. You have the bike, and Bob’s payment never happened.',
  'too early': 'Too early. The payment vanished before Bob shipped, so he keeps the bike.',
  'too short': 'Ignored. Nodes switch only to a longer branch, so Bob keeps the coin.',
  outrun: 'Three blocks behind, you give up. You’ve bought a bike, and wasted a lot of electricity.',
}

let attempt = 0
const { model, act, reset, playOnClicks } = useLive(() => new Purchase(attempt))

function start(number: number): void {
  attempt = number
  reset()
}
const next = (): void => (model.value.outcome ? start(attempt + 1) : act((purchase) => purchase.mine()))
const publish = (): void => act((purchase) => purchase.publish())
playOnClicks([next, next, next, publish])

const stepOf = (width: number): number => (width - 44) / Math.max(4, model.value.fork.columns)

function blocksOf(width: number): ForkBlock[] {
  const step = stepOf(width)
  return model.value.fork
    .layOut(step, model.value.outcome === undefined)
    .map((block) => (block.parent < 0 && step > 50 ? { ...block, lines: ['pay', payee[block.branch]] } : block))
}

const says = computed(() => {
  if (model.value.fork.rewards[0] === 'yours') return 'It’s gone!'
  return model.value.isShipped ? 'Paid. Enjoy!' : 'Not yet.'
})
const bikeX = (width: number): number =>
  model.value.isShipped ? 130 + (width - 310) * (1 - model.value.progress) : width - 180

const status = computed(() => {
  const { outcome, fork, draws, isShipped } = model.value
  if (outcome) return outcomes[outcome]
  if (draws.length === 0) return 'One block each. Bob ships when his payment is two blocks deep.'
  const finder = draws.at(-1)! < hashShare ? 'You find' : 'The others find'
  const standing = fork.lead === 0 ? 'tied' : `${Math.abs(fork.lead)} ${fork.lead > 0 ? 'ahead' : 'behind'}`
  return `${finder} a block, so you’re ${standing}. Bob ${isShipped ? 'has shipped the bike' : 'is still waiting'}.`
})
</script>

<template>
  <LiveFigure
    goal="Get the bike, then erase the payment"
    :status
    :is-done="model.outcome === 'stolen'"
    @reset="start(0)"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 376`"
        role="img"
        aria-label="Your secret branch races the public chain"
      >
        <text class="bold-text fill-bad" x="14" y="22">your {{ model.outcome ? '' : 'secret' }} branch</text>
        <text class="bold-text fill-good" x="14" y="302">the other miners</text>
        <ForkedChain :blocks="blocksOf(width)" :block-width="Math.min(84, 0.84 * stepOf(width))" :block-height="54" />
        <BobsShop :x="width - 36" :tip="blocksOf(width)[model.fork.tips.public]!" :block-height="54" :says />
        <PictureIcon shape="laptop" tone="bad" is-filled :x="70" :y="middleY - 6">you</PictureIcon>
        <g
          :transform="`translate(${bikeX(width)} ${middleY + 4})`"
          fill="none"
          :stroke="colorOf(model.isShipped ? 'bad' : 'second')"
          stroke-width="2.5"
          stroke-linejoin="round"
        >
          <circle v-for="cx of [-18, 18]" :key="cx" :cx r="11" />
          <path d="M-18 0l10-17h20L-1 0zM-1 0l-9-22m-5 0h10M18 0l-8-25h8" />
        </g>
        <g transform="translate(14 330)">
          <rect
            class="fill-good"
            opacity="0.25"
            :x="hashShare * (width - 28)"
            :width="(1 - hashShare) * (width - 28)"
            height="18"
          />
          <rect class="fill-bad" opacity="0.35" :width="hashShare * (width - 28)" height="18" />
          <circle
            v-for="(draw, i) of model.draws"
            :key="i"
            :class="draw < hashShare ? 'fill-bad' : 'fill-good'"
            :cx="draw * (width - 28)"
            cy="9"
            :r="i === model.draws.length - 1 ? 12 : 4"
          />
          <text class="fill-bad" y="40">you: 30%</text>
          <text class="soft-text" :x="width - 28" y="40" text-anchor="end">the lottery for each block</text>
        </g>
      </svg>
    </template>
    <template #controls>
      <button type="button" class="button is-main" @click="next">
        {{ model.outcome ? 'Buy another' : 'Keep mining' }}
      </button>
      <button type="button" class="button" :aria-disabled="model.outcome !== undefined" @click="publish">
        Publish
      </button>
    </template>
  </LiveFigure>
</template>
