<!-- The reader's pool finds four of ten blocks, and chooses when to publish them. -->
<script setup lang="ts">
import { LiveFigure } from '@peerlab/ui/components'
import { computed, shallowRef } from 'vue'
import { branchTone, type Branch } from './fork.ts'
import ForkedChain from './ForkedChain.vue'
import { PrivateFork } from './private-fork.ts'

type Move = 'wait' | 'publish'

/** The order is fixed, so that only the reader's timing changes the result. */
const finders = Array.from({ length: 10 }, (_, i): Branch => ([1, 2, 6, 7].includes(i) ? 'yours' : 'public'))
const opening: readonly Move[] = ['wait', 'wait', 'wait']
const moves = shallowRef(opening)

function mine(fork: PrivateFork): string {
  const finder = finders[fork.blocks.length]!
  const hadSecret = fork.tips.yours !== fork.tips.public
  fork.mine(finder)
  if (finder === 'yours') return `You find a block and keep it secret. You’re ${fork.lead} ahead.`
  if (fork.lead > 0) return 'The others find a block, on a chain that you can still beat by one.'
  if (fork.lead === 0) return 'The others have caught up. You waited too long.'
  fork.abandon()
  return hadSecret ? 'The others pull ahead, and your secret blocks are worthless.' : 'The others find a block.'
}

function publish(fork: PrivateFork): string {
  const countTheirs = (): number => fork.rewards.filter((branch) => branch === 'public').length
  const before = countTheirs()
  if (!fork.publish()) return 'No one switches, because you don’t have a longer branch.'
  return countTheirs() < before
    ? 'Your branch wins, and their block goes stale. They worked for nothing.'
    : 'You get paid, like an honest pool. No one else has lost anything.'
}

const game = computed(() => {
  const fork = new PrivateFork()
  const news = moves.value.map((move) => (move === 'wait' ? mine(fork) : publish(fork))).at(-1)!
  const { rewards, blocks } = fork
  const yours = rewards.filter((branch) => branch === 'yours').length
  const percent = Math.round((100 * yours) / rewards.length)
  const isOver = blocks.length === finders.length
  const result = `You did 40% of the work, and earn ${yours} of ${rewards.length} rewards: ${percent}%.`
  return { fork, percent, isOver, status: isOver ? result : `${news} ${finders.length - blocks.length} to go.` }
})
const stepOf = (width: number): number =>
  (width - 44) / Math.max(5, game.value.fork.columns - Number(game.value.isOver))
const tallies = computed(() => [
  { name: 'blocks found', coins: finders.slice(0, game.value.fork.blocks.length), radius: 3 },
  { name: 'rewards paid', coins: game.value.fork.rewards, radius: 12 },
])

function play(move: Move): void {
  if (!game.value.isOver) moves.value = [...moves.value, move]
  else if (move === 'wait') moves.value = opening
}
</script>

<template>
  <LiveFigure
    goal="Earn half of the rewards with 4 of 10 blocks"
    :status="game.status"
    :description="`You’ve earned ${game.percent}% of the rewards so far.`"
    :is-done="game.isOver && game.percent >= 50"
    @reset="moves = opening"
  >
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 392`"
        role="img"
        aria-label="Your pool’s blocks, the others’, and the rewards"
      >
        <text class="bold-text fill-bad" x="14" y="24">your pool (dashed is secret)</text>
        <text class="bold-text fill-good" x="14" y="298">the other miners</text>
        <ForkedChain
          :blocks="game.fork.layOut(stepOf(width), !game.isOver)"
          :block-width="0.7 * stepOf(width)"
          :block-height="48"
        />
        <rect class="area" opacity="0.6" x="6" y="312" :width="width - 12" height="78" rx="12" />
        <g v-for="({ name, coins, radius }, row) of tallies" :key="name" :transform="`translate(16 ${334 + 34 * row})`">
          <text y="5">{{ name }}</text>
          <rect
            v-for="(_, i) of finders"
            :key="i"
            :class="coins[i] ? `fill-${branchTone[coins[i]]}` : 'area'"
            :x="102 + (isNarrow ? 22 : 34) * i"
            :y="isNarrow ? -9 : -12"
            :width="isNarrow ? 18 : 24"
            :height="isNarrow ? 18 : 24"
            :rx="radius"
          />
        </g>
        <text class="bold-text fill-bad" :x="width - 16" :y="isNarrow ? 298 : 373" text-anchor="end">
          your rewards: {{ game.percent }}%
        </text>
      </svg>
    </template>
    <template #controls>
      <button type="button" class="button is-main" @click="play('wait')">
        {{ game.isOver ? 'Try again' : 'Keep mining' }}
      </button>
      <button type="button" class="button" :aria-disabled="game.isOver" @click="play('publish')">Publish</button>
    </template>
  </LiveFigure>
</template>
