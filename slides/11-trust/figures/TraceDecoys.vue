<!-- A family tree of downloads. The reader picks who listens before resharing, and sees which later copies change. -->
<script setup lang="ts">
import { LiveFigure, PacketTrail, PictureIcon, TapTarget } from '@peerlab/ui/components'
import { shorten, type Point } from '@peerlab/ui/figures'
import { computed, reactive } from 'vue'

/** `x` is a share of the picture's width. A user without a `source` downloads from the attacker. */
const users: readonly { x: number; row: number; source?: number }[] = [
  { x: 0.2, row: 0 },
  { x: 0.58, row: 0 },
  { x: 0.88, row: 0 },
  { x: 0.1, row: 1, source: 0 },
  { x: 0.32, row: 1, source: 0 },
  { x: 0.62, row: 1, source: 1 },
  { x: 0.88, row: 1, source: 2 },
  { x: 0.08, row: 2, source: 3 },
  { x: 0.25, row: 2, source: 4 },
  { x: 0.42, row: 2, source: 4 },
  { x: 0.6, row: 2, source: 5 },
  { x: 0.78, row: 2, source: 5 },
]
const maxListeners = 2
const note = 'M2 3V-9l6 3M2 3a3 2.5 0 1 0 0 .1'
const noise = 'M-12-2l4-7 4 13 4-11 4 12 4-14 4 7'
const listeners = reactive(new Set<number>())

function toggle(user: number): void {
  if (!listeners.delete(user)) listeners.add(user)
}

const hasSong = (user?: number): boolean => user !== undefined && (listeners.has(user) || hasSong(users[user]!.source))
const retries = (user: number): boolean => listeners.has(user) && !hasSong(users[user]!.source)
const decoys = computed(() => users.filter((_, user) => !hasSong(user)).length)
const isDone = computed(() => listeners.size <= maxListeners && users.length - decoys.value >= 10)

const sellerAt = (width: number): Point => ({ x: 0.27 * width, y: 48 })
const at = (user: number | undefined, width: number): Point =>
  user === undefined ? { x: 0.75 * width, y: 48 } : { x: users[user]!.x * width, y: 156 + 92 * users[user]!.row }

const explanation = computed(() => {
  if (listeners.size === 0) return 'The attacker uploaded only three. Tap a user to make them listen first.'
  if (listeners.size > maxListeners) return `But ${listeners.size} had to listen. Tap one to undo it.`
  return isDone.value
    ? 'Two early checks saved eight users who never checked.'
    : 'A check also protects everyone downstream.'
})
</script>

<template>
  <LiveFigure
    goal="Get ten real copies with two listeners"
    :status="`${decoys} of ${users.length} users share a decoy. ${explanation}`"
    :is-done
    @reset="listeners.clear()"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 384`"
        role="group"
        aria-label="Who downloaded from whom"
        text-anchor="middle"
      >
        <PictureIcon shape="server" tone="bad" v-bind="at(undefined, width)" :scale="1.3" />
        <text class="bold-text fill-bad" v-bind="at(undefined, width)" dy="-28">attacker: noise</text>
        <PictureIcon shape="shop" tone="good" v-bind="sellerAt(width)" :scale="1.3" />
        <text class="bold-text fill-good" v-bind="sellerAt(width)" dy="-28">seller: the song</text>
        <g v-for="({ source }, user) of users" :key="user">
          <PacketTrail
            v-bind="shorten(at(source, width), at(user, width), 26, 24)"
            :tone="hasSong(source) ? 'good' : 'bad'"
            :is-dropped="retries(user)"
          />
          <PacketTrail v-if="retries(user)" v-bind="shorten(sellerAt(width), at(user, width), 26, 24)" tone="good" />
        </g>
        <TapTarget
          v-for="({ source }, user) of users"
          :key="user"
          :label="`User ${user + 1} listens`"
          :state="`downloads from ${source === undefined ? 'the attacker' : `user ${source + 1}`}; shares ${hasSong(user) ? 'the song' : 'a decoy'}`"
          :aria-pressed="listeners.has(user)"
          :transform="`translate(${at(user, width).x} ${at(user, width).y})`"
          @press="toggle(user)"
        >
          <circle r="26" fill="transparent" />
          <PictureIcon shape="laptop" :tone="hasSong(user) ? 'good' : 'bad'" :scale="1.3" is-filled />
          <path :d="hasSong(user) ? note : noise" fill="none" stroke="var(--panel)" stroke-width="2" />
          <text v-if="listeners.has(user)" class="bold-text halo-text fill-special" y="34">listens</text>
        </TapTarget>
      </svg>
    </template>
  </LiveFigure>
</template>
