<!-- The reader is a Byzantine leader, and collects votes for two conflicting payments. -->
<script setup lang="ts">
import { quorumOf } from '@peerlab/engine/protocols'
import { FigureChoice, FigureNode, LiveFigure, PacketTrail, PictureIcon, TapTarget } from '@peerlab/ui/components'
import { Tween, useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import ForkedChain from './ForkedChain.vue'
import { branches, branchTone, branchY, middleY, payee, rivalBlocks, type Branch } from './fork.ts'

interface Replica {
  readonly name: string
  isByzantine: boolean
  votes: Branch[]
}

const sizes = [
  [3, 'three'],
  [4, 'four'],
] as const
const replicas = ref<Replica[]>([])
const latest = ref<{ replica: Replica; branch: Branch; isRefused: boolean }>()

function convene(size: number): void {
  latest.value = undefined
  replicas.value = [
    { name: 'you', isByzantine: true, votes: [...branches] },
    ...['A', 'B', 'C']
      .slice(0, size - 1)
      .map((name): Replica => ({ name, isByzantine: false, votes: name === 'A' ? ['public'] : [] })),
  ]
}

const { model, act, reset, playOnClicks } = useLive(() => {
  convene(3)
  return new Tween()
})

/** Asking again undoes the move, so that the reader can try another split. */
function ask(replica: Replica, branch: Branch): void {
  const others = replica.votes.filter((vote) => vote !== branch)
  const isRefused = !replica.isByzantine && others.length > 0
  if (!isRefused) replica.votes = replica.votes.includes(branch) ? others : [...others, branch]
  latest.value = { replica, branch, isRefused }
  act((vote) => vote.play(400))
}

function toggleBribe(replica: Replica): void {
  replica.isByzantine = !replica.isByzantine
  replica.votes = replica.votes.slice(0, 1)
  latest.value = undefined
}

playOnClicks([
  () => ask(replicas.value[2]!, 'yours'),
  () => {
    convene(4)
    ask(replicas.value[2]!, 'public')
    ask(replicas.value[3]!, 'yours')
  },
  () => ask(replicas.value[2]!, 'yours'),
])

const quorum = computed(() => quorumOf(replicas.value.length).quorum)
const votesFor = (branch: Branch): number => replicas.value.filter(({ votes }) => votes.includes(branch)).length
const isCommitted = (branch: Branch): boolean => votesFor(branch) >= quorum.value
const isSplit = computed(() => branches.every(isCommitted))
const isLatest = (replica: Replica, branch: Branch): boolean =>
  latest.value?.replica === replica && latest.value.branch === branch
const refuses = (replica: Replica, branch: Branch): boolean => isLatest(replica, branch) && latest.value!.isRefused
const xOf = (index: number, width: number): number => 108 + ((index + 0.5) * (width - 116)) / replicas.value.length

const status = computed(() => {
  if (latest.value?.isRefused)
    return `${latest.value.replica.name} refuses, because an honest replica votes only once. You could tap it to bribe it.`
  if (!isSplit.value)
    return `Bob has ${votesFor('public')} and Carol has ${votesFor('yours')} of the ${quorum.value} votes needed. Tap an empty circle to ask for that vote.`
  return replicas.value.length === 3
    ? 'Both committed! Two quorums of two can overlap in a single replica. Now try four replicas.'
    : 'Both committed, but you needed an accomplice. Two quorums of three always share two replicas.'
})
</script>

<template>
  <LiveFigure
    goal="Commit both payments, even with four replicas"
    :status
    :is-done="isSplit && replicas.length === 4"
    @reset="reset"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 314`"
        role="group"
        aria-label="Replicas vote on two conflicting payments"
      >
        <ForkedChain :blocks="rivalBlocks(68, isCommitted)" :block-width="60" :block-height="56" />
        <template v-for="({ votes }, i) of replicas" :key="i">
          <rect
            v-if="votes.length > 1"
            class="attack-area"
            :x="xOf(i, width) - 27"
            :y="branchY.yours - 28"
            width="54"
            :height="branchY.public - branchY.yours + 56"
            rx="27"
          />
        </template>
        <g v-for="branch of branches" :key="branch">
          <rect
            :class="`fill-${isCommitted(branch) ? branchTone[branch] : 'idle'}`"
            opacity="0.15"
            x="108"
            :y="branchY[branch] - 28"
            :width="width - 116"
            height="56"
            rx="28"
          />
          <PictureIcon
            v-if="isCommitted(branch)"
            shape="lock"
            :tone="branchTone[branch]"
            :x="68"
            :y="branch === 'yours' ? 20 : 297"
            :scale="0.9"
          />
          <text class="bold-text" :class="`fill-${branchTone[branch]}`" x="116" :y="branch === 'yours' ? 26 : 302">
            {{ votesFor(branch) }} of {{ replicas.length }} votes,
            {{ isCommitted(branch) ? 'committed' : `needs ${quorum}` }}
          </text>
          <TapTarget
            v-for="(replica, i) of replicas"
            :key="i"
            :label="`Vote from ${replica.name} for ${payee[branch]}`"
            :aria-pressed="replica.votes.includes(branch)"
            :state="refuses(replica, branch) ? 'refused' : replica.isByzantine ? 'Byzantine' : 'honest'"
            :transform="`translate(${xOf(i, width)} ${branchY[branch]})`"
            @press="ask(replica, branch)"
          >
            <circle
              r="22"
              fill="var(--panel)"
              stroke="var(--idle)"
              stroke-width="2"
              :stroke-dasharray="replica.votes.includes(branch) ? undefined : '5 4'"
            />
            <FigureNode
              v-if="replica.votes.includes(branch)"
              :x="0"
              :y="0"
              :r="14"
              :tone="replica.isByzantine ? 'bad' : 'good'"
            />
            <text v-else class="bold-text soft-text" y="6" text-anchor="middle">
              {{ refuses(replica, branch) ? 'no!' : 'ask' }}
            </text>
            <PacketTrail
              v-if="replica.votes.includes(branch) || refuses(replica, branch)"
              :from="{ x: 0, y: branch === 'yours' ? 62 : -60 }"
              :to="{ x: 0, y: branch === 'yours' ? 26 : -26 }"
              :tone="replica.isByzantine ? 'bad' : 'good'"
              :is-dropped="refuses(replica, branch)"
              :progress="isLatest(replica, branch) ? model.progress : 1"
            />
          </TapTarget>
        </g>
        <PictureIcon shape="laptop" tone="bad" is-filled :x="xOf(0, width)" :y="middleY - 10" :scale="1.2">
          you
        </PictureIcon>
        <TapTarget
          v-for="(replica, i) of replicas.slice(1)"
          :key="i"
          :label="`Bribe ${replica.name}`"
          :aria-pressed="replica.isByzantine"
          :transform="`translate(${xOf(i + 1, width)} ${middleY - 10})`"
          @press="toggleBribe(replica)"
        >
          <circle r="26" fill="transparent" />
          <PictureIcon shape="server" :tone="replica.isByzantine ? 'bad' : 'good'" :scale="1.2">
            {{ replica.isByzantine ? 'bribed' : replica.name }}
          </PictureIcon>
        </TapTarget>
      </svg>
    </template>
    <template #controls>
      <FigureChoice :model-value="replicas.length" label="Replicas" :options="sizes" @update:model-value="convene" />
    </template>
  </LiveFigure>
</template>
