<!-- The reader redoes the proof of work on an edited copy of the chain, until the merchant prefers it. -->
<script setup lang="ts">
import { LiveFigure, TapTarget } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import BobsShop from './BobsShop.vue'
import ForkedChain from './ForkedChain.vue'
import { ForgedBranch, isMined, publicBlocks } from './forged-branch.ts'
import { branchY, type ForkBlock } from './fork.ts'

const { model, act, reset, playOnClicks } = useLive(() => new ForgedBranch())
const mine = (index: number): void => act((branch) => (branch.mining = index))
playOnClicks([0, 1, 2].map((index) => () => mine(index)))

const hasWon = computed(() => model.value.validLength > publicBlocks.length)
const attempts = computed(() => model.value.attempts.toLocaleString('en-US'))
const xOf = (index: number, isNarrow: boolean): number => (isNarrow ? 58 + 117 * index : 150 + 200 * index)
/** The first three are zeros in every mined block, so it takes this many to tell the blocks apart. */
const digits = 6

function forkOf(isNarrow: boolean): ForkBlock[] {
  const { blocks, validLength } = model.value
  const draw = ({ text, previous, nonce, hash }: (typeof blocks)[number], i: number) => ({
    x: xOf(i, isNarrow),
    lines: [text, `prev ${previous.slice(0, digits)}`, `nonce ${nonce}`, `hash ${hash.slice(0, digits)}`],
  })
  return [
    ...publicBlocks.map((block, i): ForkBlock => ({
      ...draw(block, i),
      branch: 'public',
      parent: i - 1,
      state: hasWon.value ? 'stale' : 'accepted',
    })),
    ...blocks.map((block, i): ForkBlock => ({
      ...draw(block, i),
      branch: 'yours',
      parent: i === 0 ? -1 : publicBlocks.length + i - 1,
      state: i < validLength ? 'accepted' : 'pending',
    })),
  ]
}

const status = computed(() => {
  const { mining, blocks, validLength } = model.value
  if (mining !== undefined) return `Trying one nonce after another in block ${mining + 1}…`
  if (hasWon.value)
    return `Three blocks beat two. After ${attempts.value} hashes, Bob’s own node agrees that he was never paid.`
  if (blocks.slice(validLength).some(isMined))
    return `Wasted work. Mining block ${validLength + 1} will change its hash, and with it every hash that follows.`
  return [
    'Your edit changed every hash, and none starts with 000 anymore. Tap a dashed block to mine it.',
    'Block 1 is valid again. Its new hash went into block 2, which needs work of its own.',
    'Two valid blocks each. In a tie, Bob stays with the chain that he saw first.',
  ][validLength]!
})
</script>

<template>
  <LiveFigure
    goal="Make Bob follow your branch"
    :status
    description="The public chain has two valid blocks. Your branch has three, and each contains the previous one’s hash."
    :is-done="hasWon"
    @reset="reset"
  >
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 -22 ${width} 362`"
        role="group"
        aria-label="Your branch pays Carol, and the public chain pays Bob"
      >
        <text class="bold-text fill-bad" x="14" y="-3">your branch</text>
        <text class="soft-text" :x="width - 10" y="-3" text-anchor="end">{{ attempts }} hashes tried</text>
        <text class="bold-text fill-good" x="14" y="331">the public chain</text>
        <ForkedChain :blocks="forkOf(isNarrow)" :block-width="isNarrow ? 111 : 150" :block-height="92" :spread="10" />
        <BobsShop
          :x="width - 36"
          :tip="forkOf(isNarrow).at(hasWon ? -1 : 1)!"
          :block-height="72"
          :says="hasWon ? 'Where’s my coin?' : 'I’ve been paid.'"
        />
        <TapTarget
          v-for="(block, i) of model.blocks"
          :key="i"
          :label="`Mine block ${i + 1}`"
          :state="`hash ${block.hash.slice(0, digits)}, ${model.mining === i ? 'mining' : isMined(block) ? 'valid' : 'invalid'}`"
          :aria-disabled="isMined(block)"
          :transform="`translate(${xOf(i, isNarrow)} ${branchY.yours})`"
          @press="isMined(block) || mine(i)"
        >
          <rect :x="isNarrow ? -55 : -75" y="-56" :width="isNarrow ? 110 : 150" height="120" fill="transparent" />
          <template v-if="!isMined(block)">
            <rect class="fill-bad" x="-38" y="34" width="76" height="26" rx="13" />
            <text class="inverse-text" y="53" text-anchor="middle">{{ model.mining === i ? 'mining' : 'Mine' }}</text>
          </template>
        </TapTarget>
      </svg>
    </template>
  </LiveFigure>
</template>
