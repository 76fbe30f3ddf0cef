<!-- The reader schedules every upload in a swarm of four, against the clock or before the seed leaves. -->
<script setup lang="ts">
import { LiveFigure, SceneWithPanel, TapTarget } from '@peerlab/ui/components'
import { between, useLive, type Point } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import { pieces } from './film.ts'
import FilmPiece from './FilmPiece.vue'
import PeerScreen from './PeerScreen.vue'
import { names, PieceSchedule, type Upload } from './piece-schedule.ts'

const { seedLeaves } = defineProps<{ seedLeaves?: boolean }>()

const bestRounds = 5
const pieceWidth = 37
const refusal = ref('')
const { model, act, reset, playOnClicks } = useLive(() => {
  refusal.value = ''
  if (seedLeaves) return new PieceSchedule([[0, 1], [0], [0]], 2)
  const swarm = new PieceSchedule([[], [], []])
  swarm.request(1, 0)
  swarm.advance(Infinity)
  return swarm
})

/** Each click plays a round. "B1" means that Ben requests piece 1. */
const script = seedLeaves ? ['B3 C2', 'C4 B2 A3'] : ['B2 C1', 'C3 A2 B1', 'A4 B3 C2', 'A3 B4 C4']
playOnClicks(
  script.map((round) => () => {
    for (const [initial, number] of round.split(' '))
      request(
        names.findIndex((name) => name[0] === initial),
        Number(number) - 1,
      )
  }),
)

function request(peer: number, piece: number): void {
  act((swarm) => {
    if (swarm.request(peer, piece)) refusal.value = ''
    else if (swarm.piecesOf(peer).includes(piece)) refusal.value = `${names[peer]} already has piece ${piece + 1}.`
    else
      refusal.value = `No free uplink can send piece ${piece + 1} to ${names[peer]} in this round. Try a slot with a plus.`
  })
}

const at = (peer: number, width: number): Point => ({
  x: width * (peer % 2 === 0 ? 0.25 : 0.75),
  y: peer < 2 ? 74 : 246,
})
const slotX = (piece: number): number => (piece - 1.5) * pieceWidth
const slotAt = (peer: number, piece: number, width: number): Point => ({
  ...at(peer, width),
  x: at(peer, width).x + slotX(piece),
})

/** An upload leaves and enters a screen on the side that faces the other row. */
function arrowOf({ from, to, piece }: Upload, width: number): string {
  const start = slotAt(from, piece, width)
  const end = slotAt(to, piece, width)
  const out = from < 2 ? 1 : -1
  const back = to < 2 ? 1 : -1
  const curve = `M${start.x} ${start.y + 50 * out}C${start.x} ${start.y + 100 * out} ${end.x} ${end.y + 110 * back} ${end.x} ${end.y + 54 * back}`
  return `${curve}l-7 ${9 * back}m14 0l-7 ${-9 * back}`
}

const last = computed(() => model.value.uploads.at(-1))
const shown = computed(() => model.value.uploads.filter(({ round }) => round === last.value?.round))
const lost = computed(() => pieces.find((piece) => model.value.copiesOf(piece) === 0))
const rounds = computed(() => Math.max(bestRounds, model.value.round))
const cell = (width: number): number => (width - 48) / rounds.value
const hasArrived = (peer: number, piece: number): boolean =>
  model.value.isIdle || last.value?.to !== peer || last.value.piece !== piece

const status = computed(() => {
  const { round, isComplete, hasSeedLeft } = model.value
  if (lost.value !== undefined)
    return `The seed left with the only copy of piece ${lost.value + 1}. No one can ever finish.`
  if (refusal.value) return refusal.value
  if (hasSeedLeft) return 'The seed is gone, but every piece survives, because you took the rarest ones from it.'
  if (isComplete)
    return `Done in ${round} rounds. ${round <= bestRounds ? 'The seed alone would have needed 12.' : 'To save time, have the seed send a new piece in every round.'}`
  const sent = last.value
    ? `Piece ${last.value.piece + 1} went from ${names[last.value.from]} to ${names[last.value.to]}. `
    : ''
  return `${sent}Round ${round}: tap an empty slot to request that piece.`
})
</script>

<template>
  <LiveFigure
    :goal="seedLeaves ? 'Save the file before the seed leaves' : 'Fill every screen in five rounds'"
    :status
    :is-done="seedLeaves ? model.hasSeedLeft && lost === undefined : model.isComplete && model.round <= bestRounds"
    @reset="reset"
  >
    <template #default="{ isNarrow }">
      <SceneWithPanel label="A seed and three leechers" :is-narrow :height="336" :panel-height="176">
        <template #default="{ width }">
          <PeerScreen
            v-for="(name, peer) of names"
            :key="name"
            v-bind="at(peer, width)"
            :width="4 * pieceWidth"
            :has="model.piecesOf(peer).filter((piece) => hasArrived(peer, piece))"
            :tone="peer === 0 ? 'second' : 'idle'"
            :is-offline="peer === 0 && model.hasSeedLeft"
          >
            <text
              class="bold-text"
              :class="{ 'fill-second': peer === 0 }"
              :y="peer < 2 ? -55 : 75"
              text-anchor="middle"
              >{{ peer === 0 && seedLeaves ? 'seed, until round 2' : name }}</text
            >
            <TapTarget
              v-for="piece of peer === 0 ? [] : pieces"
              :key="piece"
              :label="`${name} ${model.piecesOf(peer).includes(piece) ? 'has' : 'requests'} piece ${piece + 1}`"
              :state="`copies: ${model.copiesOf(piece)}${model.canRequest(peer, piece) ? '; available now' : ''}`"
              :transform="`translate(${slotX(piece)} 0)`"
              text-anchor="middle"
              @press="request(peer, piece)"
            >
              <rect
                x="-17"
                y="-43"
                width="34"
                height="86"
                rx="3"
                fill="transparent"
                :class="{ area: model.canRequest(peer, piece), 'fill-bad': model.copiesOf(piece) === 0 }"
              />
              <text v-if="model.canRequest(peer, piece)" class="big-text fill-good" y="4">+</text>
              <text
                :class="
                  model.piecesOf(peer).includes(piece) || model.copiesOf(piece) === 0 ? 'inverse-text' : 'soft-text'
                "
                y="38"
                >{{ piece + 1 }}</text
              >
            </TapTarget>
          </PeerScreen>
          <path
            v-for="upload of shown"
            :key="upload.from"
            :d="arrowOf(upload, width)"
            fill="none"
            :stroke="upload.from === 0 ? 'var(--tone-second)' : 'var(--tone-special)'"
            stroke-width="3.5"
            stroke-linecap="round"
          />
          <FilmPiece
            v-if="last && !model.isIdle"
            v-bind="between(slotAt(last.from, last.piece, width), slotAt(last.to, last.piece, width), model.progress)"
            :piece="last.piece"
            :width="pieceWidth"
          />
        </template>
        <template v-if="seedLeaves" #panel="{ width }">
          <text class="bold-text" y="14">Copies in round {{ model.round }}</text>
          <g v-for="piece of pieces" :key="piece" :transform="`translate(0 ${44 + 38 * piece})`">
            <text y="5">piece {{ piece + 1 }}</text>
            <FilmPiece v-for="copy of model.copiesOf(piece)" :key="copy" :piece :x="64 + 20 * copy" :width="14" />
            <text
              class="bold-text"
              :class="{ 'fill-bad': model.copiesOf(piece) < 2 }"
              :x="width"
              y="5"
              text-anchor="end"
              >{{ ['lost', 'only 1'][model.copiesOf(piece)] ?? model.copiesOf(piece) }}</text
            >
          </g>
        </template>
        <template v-else #panel="{ width }">
          <text class="bold-text" y="14">Uploads in each round</text>
          <text v-for="(name, peer) of names" :key="name" :y="70 + 32 * peer">{{ name }}</text>
          <g v-for="round of rounds" :key="round" :transform="`translate(${48 + cell(width) * (round - 1)} 0)`">
            <text
              :class="round > bestRounds ? 'fill-bad' : 'soft-text'"
              :x="cell(width) / 2"
              y="42"
              text-anchor="middle"
              >{{ round }}</text
            >
            <rect
              class="area"
              x="1"
              y="48"
              :width="cell(width) - 2"
              height="130"
              rx="5"
              :stroke="round === model.round ? 'var(--ink)' : 'none'"
            />
          </g>
          <g
            v-for="({ round, from, piece }, i) of model.uploads"
            :key="i"
            :transform="`translate(${48 + cell(width) * (round - 1)} ${51 + 32 * from})`"
            role="img"
            :aria-label="`Round ${round}: ${names[from]} sent piece ${piece + 1}`"
          >
            <rect
              :class="from === 0 ? 'fill-second' : 'fill-special'"
              x="3"
              :width="cell(width) - 6"
              height="28"
              rx="4"
            />
            <text class="inverse-text" :x="cell(width) / 2" y="20" text-anchor="middle">{{ piece + 1 }}</text>
          </g>
        </template>
      </SceneWithPanel>
    </template>
  </LiveFigure>
</template>
