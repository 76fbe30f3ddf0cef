<!-- The reader closes viewers' laptops, and sees what's left of the stream on the other screens. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure, PacketTrail, TapTarget } from '@peerlab/ui/components'
import { between, shorten, Tween, useLive, type Point } from '@peerlab/ui/figures'
import { computed, reactive, ref } from 'vue'
import { pieces } from './film.ts'
import FilmPiece from './FilmPiece.vue'
import PeerScreen from './PeerScreen.vue'
import { names, parentOf, receivedBy, source, stripeOf, viewers } from './stream-trees.ts'

const { hasStripes } = defineProps<{ hasStripes?: boolean }>()

const isStriped = ref(hasStripes)
const stripe = ref(0)
const offline = reactive(new Set<number>())

function toggle(viewer: number): void {
  if (!offline.delete(viewer)) offline.add(viewer)
  stripe.value = stripeOf(viewer)
}

function startOver(): void {
  offline.clear()
  stripe.value = 0
  isStriped.value = hasStripes
}
useLive(() => new Tween()).playOnClicks([() => toggle(0), () => (isStriped.value = true)], startOver)

function at(viewer: number, width: number): Point {
  if (viewer === source) return { x: width / 2, y: 190 }
  const angle = (Math.PI * viewer) / 4
  return { x: Math.round(width * (0.5 + 0.39 * Math.sin(angle))), y: Math.round(190 - 146 * Math.cos(angle)) }
}
const parent = (viewer: number): number => parentOf(viewer, stripe.value, isStriped.value)
const screenOf = (viewer: number): number[] => receivedBy(viewer, offline, isStriped.value)
const isFed = (viewer: number): boolean => screenOf(parent(viewer)).includes(stripe.value)
const online = computed(() => viewers.filter((viewer) => !offline.has(viewer)))
const blank = computed(() => online.value.filter((viewer) => screenOf(viewer).length === 0))

function labelOf(viewer: number): string {
  const children = viewers.filter((each) => parentOf(each, stripeOf(viewer), isStriped.value) === viewer)
  const what = isStriped.value ? ` stripe ${stripeOf(viewer) + 1}` : ''
  return `Close ${names[viewer]}, who forwards${what} to ${children.length}`
}

const status = computed(() => {
  if (offline.size === 0)
    return `Tap a laptop to close it. ${isStriped.value ? 'Each viewer forwards just one of the four stripes.' : 'Each arrow carries the whole video.'}`
  const closed = `${offline.size} closed.`
  if (blank.value.length > 0)
    return `${closed} No picture at all for ${blank.value.map((viewer) => names[viewer]).join(', ')}. ${isStriped.value ? 'You had to cut all four trees.' : 'Each had only one path.'}`
  const torn = online.value.filter((viewer) => screenOf(viewer).length < pieces.length).length
  return torn > 0
    ? `${closed} Screens with gaps: ${torn}. The other stripes take other paths, so none is blank.`
    : `${closed} No one else notices.`
})

/** Names face outward. In the middle row, they take the side that the incoming arrow leaves free. */
function isNameAbove(viewer: number, width: number): boolean {
  const { y } = at(viewer, width)
  return y < 190 || (y < 230 && at(parent(viewer), width).y > 230)
}
</script>

<template>
  <LiveFigure
    :goal="hasStripes ? 'Blank even one screen' : 'Blank six screens by closing two laptops'"
    :status
    :is-done="blank.length >= (hasStripes ? 1 : 6)"
    @reset="startOver"
  >
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 400`"
        role="group"
        aria-label="A source that streams to eight viewers"
      >
        <text class="bold-text" x="12" y="18">{{ isStriped ? `Stripe ${stripe + 1}’s tree` : 'One tree' }}</text>
        <g v-for="viewer of viewers" :key="viewer">
          <PacketTrail
            v-bind="shorten(at(parent(viewer), width), at(viewer, width), isNarrow ? 32 : 48, isNarrow ? 24 : 33)"
            :tone="isFed(viewer) ? 'good' : 'bad'"
            :is-dropped="!isFed(viewer)"
            :scale="isStriped || !isFed(viewer) ? 0.9 : 1.6"
          />
          <FilmPiece
            v-if="isStriped && isFed(viewer) && !isNarrow"
            v-bind="between(at(parent(viewer), width), at(viewer, width), 0.55)"
            :piece="stripe"
            :width="11"
          />
        </g>
        <PeerScreen v-bind="at(source, width)" :width="isNarrow ? 54 : 80" :has="pieces" tone="second" name="source" />
        <TapTarget
          v-for="viewer of viewers"
          :key="viewer"
          :label="labelOf(viewer)"
          :state="`fed by ${parent(viewer) === source ? 'the source' : names[parent(viewer)]}; sees ${(100 * screenOf(viewer).length) / pieces.length}% of the picture`"
          :aria-pressed="offline.has(viewer)"
          @press="toggle(viewer)"
        >
          <PeerScreen
            v-bind="at(viewer, width)"
            :width="isNarrow ? 54 : 80"
            :has="screenOf(viewer)"
            :is-offline="offline.has(viewer)"
            marks-gaps
          >
            <circle r="30" fill="transparent" />
            <text
              class="bold-text halo-text"
              :y="(isNameAbove(viewer, width) ? -1 : 1) * (isNarrow ? 33 : 41) + 9"
              text-anchor="middle"
            >
              {{ names[viewer] }}
            </text>
          </PeerScreen>
        </TapTarget>
      </svg>
    </template>
    <template v-if="hasStripes" #controls>
      <FigureChoice
        v-model="stripe"
        label="Follow stripe"
        :options="pieces.map((each) => [each, `${each + 1}`] as const)"
      />
    </template>
  </LiveFigure>
</template>
