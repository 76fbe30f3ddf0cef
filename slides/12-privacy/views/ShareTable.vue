<!-- Shows the shares that each phone holds, and whether enough of their sums arrive to unlock the total. -->
<script setup lang="ts">
import type { SecretSumOverview } from '@peerlab/engine/scenarios'
import { PacketTrail, PictureIcon, ViewFrame } from '@peerlab/ui/components'
import { useOverview, useStates, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player, hidesShares } = defineProps<{
  player: Player
  /** Shows only each phone's sum, and not the shares that it adds up. */
  hidesShares?: boolean
}>()

const { now } = useOverview<SecretSumOverview>(player, { secrets: [], shares: [], sums: [], sum: null })
const states = useStates(player)
const members = computed(() => now.value.shares.length)
const needed = computed(() =>
  valueOf(player, 'needed') === 'all' ? members.value : Math.ceil((2 * members.value) / 3),
)
const isDown = (member: number): boolean => states.value[member]?.id === 'down'
const announced = computed(() => [...now.value.sums.keys()].filter((member) => now.value.sums[member] !== null))
/** The member whose sum fills each slot. If every sum is needed, each member has a slot of its own. */
const slots = computed(() =>
  Array.from({ length: needed.value }, (_, slot) =>
    needed.value < members.value ? announced.value[slot] : announced.value.find((member) => member === slot),
  ),
)
const isLost = computed(() => states.value.filter(({ id }) => id !== 'down').length < needed.value)
const result = computed(() => {
  if (members.value === 0) return states.value.length > 0 ? 'Shares are shown for up to 12 members' : ''
  if (now.value.sum !== null) return `${needed.value} sums give the total: ${now.value.sum}`
  return isLost.value
    ? `${announced.value.length} of ${needed.value} sums: no total`
    : `the total needs ${needed.value} sums`
})

function layout(width: number, height: number) {
  const step = Math.min(130, width / Math.max(1, members.value))
  const phone = { top: 40, height: (hidesShares ? 0.36 : 0.5) * height, width: 0.72 * step }
  return {
    phone,
    font: Math.min(26, 0.25 * step),
    row: phone.height / (members.value + 0.5),
    slotY: height - 104,
    x: (index: number, count = members.value): number => width / 2 + step * (index - (count - 1) / 2),
  }
}
</script>

<template>
  <ViewFrame
    v-slot="{ width, height, plan: { phone, font, row, slotY, x } }"
    :label="`The shares exchanged by ${states.length} members. ${result}.`"
    :layout="layout"
  >
    <g text-anchor="middle">
      <text class="soft-text" :x="width / 2" y="1em">each phone adds up one random share of every salary</text>
      <g v-for="(sum, member) of now.sums" :key="member" :transform="`translate(${x(member)} ${phone.top})`">
        <rect
          :x="-phone.width / 2"
          :width="phone.width"
          :height="phone.height"
          rx="14"
          fill="var(--panel)"
          :stroke="isDown(member) ? 'var(--tone-bad)' : 'var(--ink)'"
          stroke-width="4"
        />
        <path v-if="isDown(member)" class="attack" :d="`M-20 ${phone.height / 2 - 12}h36v24h-36zm41 7v10m-35-12v14`" />
        <template v-else-if="hidesShares">
          <path class="axis" :d="`M-12 ${phone.height - 12}h24`" />
          <PictureIcon
            v-for="i of now.shares.filter((sent) => sent[member] !== null).length"
            :key="i"
            shape="envelope"
            tone="special"
            :y="20 + (0.3 * phone.height * i) / members"
            :scale="1.2"
          />
          <text class="bold-text fill-good" :y="0.78 * phone.height" :style="{ fontSize: `${font}px` }">{{ sum }}</text>
        </template>
        <text
          v-for="(sent, from) of now.shares"
          v-else
          :key="from"
          class="fill-special"
          :y="row * (from + 1)"
          :style="{ fontSize: `${Math.min(font, 0.9 * row)}px` }"
          >{{ sent[member] }}</text
        >
        <text
          v-if="isDown(member)"
          class="bold-text fill-bad"
          :y="0.85 * phone.height"
          :style="{ fontSize: `${font}px` }"
          >dead</text
        >
        <text v-else-if="sum !== null && !slots.includes(member)" class="soft-text" :y="phone.height" dy="1.2em"
          >spare</text
        >
      </g>
      <g v-for="(member, slot) of slots" :key="slot">
        <rect
          :class="member !== undefined ? 'fill-good' : isLost ? 'attack' : 'axis'"
          stroke-dasharray="7 6"
          :x="x(slot, needed) - 0.65 * phone.width"
          :y="slotY"
          :width="1.3 * phone.width"
          height="50"
          rx="8"
        />
        <PacketTrail
          v-if="member !== undefined"
          :from="{ x: x(member), y: phone.top + phone.height + 6 }"
          :to="{ x: x(slot, needed), y: slotY - 4 }"
          tone="good"
          :scale="1.4"
        />
        <text
          :class="member === undefined ? 'soft-text' : 'inverse-text'"
          :x="x(slot, needed)"
          :y="slotY + 33"
          :style="{ fontSize: `${font}px` }"
          >{{ member === undefined ? '?' : now.sums[member] }}</text
        >
      </g>
      <text class="big-text" :class="{ 'fill-bad': isLost }" :x="width / 2" :y="height - 14">{{ result }}</text>
    </g>
  </ViewFrame>
</template>
