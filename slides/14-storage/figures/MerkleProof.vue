<!-- The reader picks a block of the photo, and requests the hashes that connect it to the root. -->
<script setup lang="ts">
import { LiveFigure, TapTarget } from '@peerlab/ui/components'
import { colorOf, polyline, Tween, useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import VacationPhoto from './VacationPhoto.vue'
import { forgedLeaf, genuineHash, knownHashes, leafCount, pathFrom } from './merkle-tree.ts'

const root = genuineHash(1)
const proofOf = (leaf: number): number[] =>
  pathFrom(leaf)
    .slice(0, -1)
    .map((node) => node ^ 1)
const check = (leaf: number, requested: number[] = []) => ({ leaf, requested, isRefused: false })
const example = () => check(leafCount + 2, proofOf(leafCount + 2))
const state = ref(example())
const { reset, playOnClicks } = useLive(() => {
  state.value = example()
  return new Tween()
})
playOnClicks([() => (state.value = check(forgedLeaf, proofOf(forgedLeaf)))])

const path = computed(() => pathFrom(state.value.leaf))
const known = computed(() => knownHashes(state.value.leaf, state.value.requested))
const isExposed = computed(() => known.value.has(1) && known.value.get(1) !== root)
const pathTone = computed(() => (isExposed.value ? 'bad' : 'good'))

function request(node: number): void {
  const { requested } = state.value
  state.value.isRefused = path.value.includes(node)
  if (state.value.isRefused) return
  state.value.requested = requested.includes(node) ? requested.filter((other) => other !== node) : [...requested, node]
}

const depthOf = (node: number): number => 31 - Math.clz32(node)
const pointOf = (node: number, width: number) => ({
  x: width / 2 + spanOf(width) * ((node + 0.5) / 2 ** depthOf(node) - 1.5),
  y: 52 + 54 * depthOf(node),
})
const spanOf = (width: number): number => Math.min(width - 6, 440)
const cellOf = (width: number): number => spanOf(width) / leafCount - 4
const toneOf = (node: number) => (path.value.includes(node) ? pathTone.value : 'second')

function nameOf(node: number): string {
  const count = leafCount >> depthOf(node)
  const first = node * count - leafCount + 1
  return count === 1 ? `block ${first}` : `blocks ${first} to ${first + count - 1}`
}

const status = computed(() => {
  const { leaf, requested, isRefused } = state.value
  if (isRefused) return 'You have to compute that hash yourself. Taking the peer’s word for it wouldn’t test the block.'
  const highest = path.value.findLast((node) => known.value.has(node))!
  if (highest > 1) return `You’ve computed the hash of ${nameOf(highest)}. Tap the hash that you need to climb higher.`
  if (!isExposed.value)
    return `With ${requested.length} hashes from the peer, ${nameOf(leaf)} leads to your root. But was there really a flying saucer? Tap that block.`
  return `Forged! ${requested.length} hashes lead to ${known.value.get(1)}, and your root is ${root}.${requested.length > 3 ? ' Now do it with three.' : ''}`
})
</script>

<template>
  <LiveFigure
    goal="Expose the forged block with three hashes"
    :status
    :is-done="isExposed && state.requested.length === 3"
    @reset="reset"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 400`"
        role="group"
        aria-label="A Merkle tree over a photo in eight blocks"
        text-anchor="middle"
      >
        <text :x="width / 2" y="20">the root that you kept: <tspan class="mono-text bold-text">{{ root }}</tspan></text>
        <text
          v-if="known.has(1)"
          class="bold-text"
          :class="`fill-${pathTone}`"
          :x="width / 2 + 40"
          y="54"
          text-anchor="start"
        >
          {{ isExposed ? 'doesn’t match' : 'matches' }}
        </text>
        <path
          v-for="i of 2 * leafCount - 2"
          :key="i"
          :d="polyline([pointOf(i + 1, width), pointOf((i + 1) >> 1, width)])"
          :stroke="colorOf(known.has(i + 1) ? toneOf(i + 1) : 'idle')"
          :stroke-width="known.has(i + 1) ? 3.5 : 0.8"
        />
        <g class="bold-text" text-anchor="start" :transform="`translate(${(width - spanOf(width)) / 2 + 6} 0)`">
          <text class="fill-second" y="50">from a peer</text>
          <text :class="`fill-${pathTone}`" y="72">computed</text>
        </g>
        <TapTarget
          v-for="(number, strip) of leafCount"
          :key="strip"
          :label="`Check block ${number}${leafCount + strip === forgedLeaf ? ', with a flying saucer' : ''}`"
          :state="leafCount + strip === state.leaf && isExposed ? 'forged' : undefined"
          :aria-pressed="leafCount + strip === state.leaf"
          :transform="`translate(${pointOf(leafCount + strip, width).x - cellOf(width) / 2} 246)`"
          @press="state = check(leafCount + strip)"
        >
          <VacationPhoto
            :width="cellOf(width)"
            :height="150"
            :strip
            :strips="leafCount"
            preserveAspectRatio="xMidYMin slice"
            is-forged
            :opacity="leafCount + strip === state.leaf ? 1 : 0.6"
          />
          <path
            v-if="leafCount + strip === state.leaf"
            :d="`M0 0h${cellOf(width)}v150H0zM${cellOf(width) / 2} 0v-20`"
            fill="none"
            :stroke="colorOf(pathTone)"
            stroke-width="4"
          />
        </TapTarget>
        <TapTarget
          v-for="node of 2 * leafCount - 1"
          :key="node"
          :label="`Ask for the hash of ${nameOf(node)}`"
          :aria-pressed="state.requested.includes(node)"
          :state="
            known.has(node)
              ? `${known.get(node)}${toneOf(node) === 'bad' ? ', leads to the wrong root' : ''}`
              : 'unknown'
          "
          :transform="`translate(${pointOf(node, width).x} ${pointOf(node, width).y})`"
          @press="request(node)"
        >
          <circle r="22" fill="transparent" />
          <rect
            :x="-cellOf(width) / 2"
            y="-16"
            :width="cellOf(width)"
            height="32"
            rx="7"
            :fill="known.has(node) ? colorOf(toneOf(node)) : 'var(--panel)'"
            :stroke="known.has(node) ? 'none' : 'var(--idle)'"
          />
          <text :class="known.has(node) ? 'mono-text inverse-text' : 'soft-text'" y="6">
            {{ known.get(node) ?? '?' }}
          </text>
        </TapTarget>
      </svg>
    </template>
  </LiveFigure>
</template>
