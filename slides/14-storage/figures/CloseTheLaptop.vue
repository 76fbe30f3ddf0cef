<!-- The reader takes a photo's only host offline. After each move, a visitor follows the provider records. -->
<script setup lang="ts">
import { LiveFigure, PacketTrail, PictureButton, PictureIcon } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import VacationPhoto from './VacationPhoto.vue'
import { hosts, PublishedPhoto, recordHours, type PhotoHost } from './published-photo.ts'

const { isCompact } = defineProps<{
  /** Leaves room on a slide for a prediction's result. */
  isCompact?: boolean
}>()
const fit = (width: number): number => (isCompact ? 520 : width)

const isTooLate = ref(false)
const { model, act, reset, playOnClicks } = useLive(() => {
  isTooLate.value = false
  return new PublishedPhoto()
})

function visitAfter(move: (photo: PublishedPhoto) => void): void {
  isTooLate.value = false
  act(move)
  act((photo) => photo.play())
}
const toggleLaptop = (): void => visitAfter((photo) => photo.toggleLaptop())
const wait = (): void => visitAfter((photo) => photo.wait(20))
const askFriend = (): void =>
  visitAfter((photo) => {
    if (photo.serves('friend')) photo.togglePin()
    else isTooLate.value = !photo.fetch()
  })
playOnClicks([toggleLaptop, wait])

const source = computed(() => hosts.find((host) => model.value.serves(host)))
const listed = computed(() => hosts.filter((host) => model.value.recordLife(host) > 0))
const isPinned = computed(() => model.value.keptUntil === Infinity)
const hoursAway = computed(() => model.value.hour - (model.value.closedAt ?? model.value.hour))
const cards = computed(() => {
  const { keptUntil } = model.value
  const copy = isPinned.value ? { note: 'pinned', action: 'Unpin' } : { note: 'cached', action: 'Pin' }
  return {
    you: model.value.serves('you') ? { note: 'online', action: 'Close' } : { note: 'offline', action: 'Open' },
    friend: model.value.serves('friend') ? copy : { note: keptUntil > 0 ? 'evicted' : 'no copy', action: 'Fetch' },
  }
})

/** The picture is centered on x = 0. */
const xOf = (host: PhotoHost, width: number): number => (host === 'you' ? -0.32 : 0.32) * fit(width)

function tripOf(host: PhotoHost, width: number) {
  const x = xOf(host, width)
  const visitor = { x: 62 * Math.sign(x), y: 186 }
  const laptop = { x: 0.9 * x, y: host === 'you' && !model.value.serves(host) ? 294 : 244 }
  return host === source.value ? { from: laptop, to: visitor } : { from: visitor, to: laptop, isDropped: true }
}

const description = computed(() =>
  hosts
    .map(
      (host) =>
        `${host}: ${cards.value[host].note}, ${model.value.recordLife(host)} hours left on the provider record.`,
    )
    .join(' '),
)
const status = computed(() => {
  if (isTooLate.value) return 'Too late. Your friend has nowhere to fetch it from until you open your laptop.'
  const { hour } = model.value
  if (source.value === undefined)
    return listed.value.length > 0
      ? `Hour ${hour}. The DHT still says who had the photo, but no one who’s online has it.`
      : `Hour ${hour}. The last record has expired. The network never had a copy.`
  const friend = isPinned.value
    ? 'The pinned copy stays, and its record gets republished.'
    : 'In this picture, a cached copy lasts 12 hours.'
  return `Hour ${hour}. A record leads the visitor to your ${source.value === 'you' ? 'laptop' : 'friend'}. ${model.value.serves('friend') ? friend : ''}`
})
</script>

<template>
  <LiveFigure
    goal="Stay offline for 40 hours, and keep the photo up"
    :status
    :description
    :is-done="hoursAway >= 40 && source !== undefined"
    @reset="reset"
  >
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`${-fit(width) / 2} 0 ${fit(width)} ${isCompact ? 346 : 396}`"
        role="group"
        aria-label="The DHT, a visitor, your laptop, and a friend’s"
        text-anchor="middle"
      >
        <rect class="area" x="-170" width="340" height="88" rx="14" />
        <PictureIcon v-for="i of 3" :key="i" shape="server" tone="second" :x="-149 + 7 * i" :y="18 + 6 * i" />
        <text class="bold-text fill-second" x="-134" y="76">DHT</text>
        <text v-if="listed.length === 0" class="soft-text" x="30" y="50">no provider records</text>
        <g
          v-for="(host, row) of listed"
          :key="host"
          :transform="`translate(-98 ${47 - 19 * listed.length + 38 * row})`"
        >
          <rect width="258" height="32" rx="6" fill="var(--panel)" stroke="var(--tone-second)" />
          <rect
            class="fill-second"
            opacity="0.2"
            :width="(258 * model.recordLife(host)) / recordHours"
            height="32"
            rx="6"
          />
          <text class="bold-text" x="8" y="22" text-anchor="start">provider: {{ host }}</text>
          <text x="250" y="22" text-anchor="end">{{ model.recordLife(host) }} h left</text>
        </g>
        <PacketTrail :from="{ x: 0, y: 90 }" :to="{ x: 0, y: 126 }" tone="second" :is-dropped="listed.length === 0" />
        <rect class="idle" x="-56" y="130" width="112" height="78" rx="6" />
        <VacationPhoto v-if="source" x="-52" y="134" :width="104" :height="70" :opacity="model.progress" />
        <text v-else class="bold-text fill-bad" y="175">{{ listed.length > 0 ? 'timed out' : 'not found' }}</text>
        <text class="bold-text" y="230">visitor</text>
        <PacketTrail
          v-for="host of listed.filter((each) => each === source || !model.serves(each))"
          :key="host"
          v-bind="tripOf(host, width)"
          tone="good"
          :progress="model.progress"
        />
        <g v-for="host of hosts" :key="host" :transform="`translate(${xOf(host, width)} 0)`">
          <rect
            v-if="host === 'friend' || model.serves(host)"
            class="idle"
            x="-42"
            y="250"
            width="84"
            height="58"
            rx="5"
          />
          <rect v-else class="fill-idle" x="-48" y="303" width="96" height="6" rx="3" />
          <rect class="fill-idle" x="-50" y="311" width="100" height="6" rx="3" />
          <VacationPhoto v-if="model.serves(host)" x="-38" y="254" :width="76" :height="50" />
          <PictureIcon v-if="host === 'friend' && isPinned" shape="lock" tone="good" :x="40" :y="254" />
          <text y="338"><tspan class="bold-text">{{ host }}:</tspan> {{ cards[host].note }}</text>
          <PictureButton
            v-if="!isCompact"
            :x="0"
            :y="371"
            :width="92"
            tone="good"
            :text="cards[host].action"
            :label="`${cards[host].action} ${host === 'you' ? 'your laptop' : 'on your friend’s laptop'}`"
            @press="host === 'you' ? toggleLaptop() : askFriend()"
          />
        </g>
        <text v-if="!model.serves('you')" class="soft-text" y="314">{{ hoursAway }} h offline</text>
        <text class="bold-text fill-special" y="338">hour {{ model.hour }}</text>
        <PictureButton v-if="!isCompact" :x="0" :y="371" tone="special" text="Wait 20 h" @press="wait" />
      </svg>
    </template>
  </LiveFigure>
</template>
