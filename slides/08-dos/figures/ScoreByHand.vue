<!-- The reader plays an on-off attacker, one second at a time. Changing the decay replays the same moves. -->
<script setup lang="ts">
import { FigureChoice, FigureNode, LiveFigure, PictureButton } from '@peerlab/ui/components'
import { computed, ref } from 'vue'
import { accidents, scorePeer, seconds, threshold, type ScoredSecond } from './score-trial.ts'

const target = 12
/** Whether the attacker misbehaves in each second. */
const opening = [true, true, false, false, false, false]
const options = [50, 90, 99].map((percent) => [percent / 100, `${percent}%`] as const)
const moves = ref(opening)
const goalDecay = 0.9
const decay = ref(goalDecay)
const yours = computed(() => {
  const bad = new Set(moves.value.flatMap((isBad, second) => (isBad ? [second] : [])))
  return scorePeer(bad, decay.value).slice(0, moves.value.length)
})
const honest = computed(() => scorePeer(accidents, decay.value))
const lines = computed(
  () =>
    [
      { tone: 'good', stroke: 'way', points: honest.value },
      { tone: 'bad', stroke: 'attack', points: yours.value },
    ] as const,
)
const harm = computed(() => yours.value.reduce((sum, second) => sum + second.scores.length - 1, 0))
const isCaught = computed(() => yours.value.some(({ isGraylisted }) => isGraylisted))
const status = computed(() =>
  [
    `The node processed ${harm.value} of your invalid messages, and ${isCaught.value ? 'graylisted' : 'still trusts'} you.`,
    honest.value.some(({ isGraylisted }) => isGraylisted) ? 'Ana gets graylisted for her accidents.' : '',
    moves.value.length === seconds ? 'Time’s up. Your next move starts a new round.' : '',
  ].join(' '),
)

const xOf = (second: number, width: number): number => Math.round(48 + (second * (width - 90)) / seconds)
const yOf = (score: number): number => Math.round(44 - 1.65 * score)

/** Each invalid message drops the score straight down. */
function stepOf(point: ScoredSecond, second: number, width: number): string {
  return `L${xOf(second, width)} ${yOf(point.scores[0]!)}V${yOf(point.scores.at(-1)!)}`
}

function play(isBad: boolean): void {
  moves.value = moves.value.length < seconds ? [...moves.value, isBad] : [isBad]
}

function startOver(): void {
  moves.value = opening
  decay.value = goalDecay
}

const description = computed(
  () =>
    `Your score, second by second: ${yours.value.map(({ scores }) => Math.round(scores.at(-1)!)).join(', ')}. The graylist starts at ${threshold}.`,
)
</script>

<template>
  <LiveFigure
    :goal="`Sneak in ${target} invalid messages at ${100 * goalDecay}%`"
    :description
    :is-done="harm >= target && !isCaught && decay >= goalDecay"
    @reset="startOver"
  >
    <template #default="{ width }">
      <svg class="figure" :viewBox="`0 0 ${width} 432`" role="group" aria-label="Two peers’ scores over time">
        <rect class="area" x="48" :y="yOf(threshold)" :width="width - 64" height="79" />
        <text class="bold-text" x="56" y="283">graylist: messages ignored</text>
        <text class="soft-text" x="6" y="18">score</text>
        <g v-for="score of [0, -50, threshold]" :key="score" :transform="`translate(0 ${yOf(score)})`">
          <path
            :class="score === threshold ? 'formula' : 'link'"
            :d="`M48 0H${width - 16}`"
            :opacity="score === threshold ? 1 : 0.4"
          />
          <text class="soft-text" x="43" y="5" text-anchor="end">{{ String(score).replace('-', '−') }}</text>
        </g>
        <text
          v-for="time of [0, 10, 20]"
          :key="time"
          class="soft-text"
          :x="xOf(time, width)"
          y="308"
          text-anchor="middle"
        >
          {{ time }} s
        </text>
        <g v-for="{ tone, stroke, points } of lines" :key="tone" :opacity="tone === 'good' ? 0.6 : 1">
          <path :class="stroke" :d="`M48 ${yOf(0)}` + points.map((point, i) => stepOf(point, i + 1, width)).join('')" />
          <template v-for="({ scores }, i) of points" :key="i">
            <FigureNode
              v-for="(score, n) of scores.slice(1)"
              :key="n"
              :x="xOf(i + 1, width)"
              :y="yOf(score)"
              :r="tone === 'bad' ? 8 : 5"
              :tone
            />
          </template>
        </g>
        <text class="bold-text fill-good" :x="xOf(2, width)" y="26">Ana, honest but unlucky</text>
        <text
          class="bold-text halo-text fill-bad"
          :x="xOf(moves.length, width) + 11"
          :y="yOf(yours.at(-1)!.scores.at(-1)!) + 4"
        >
          you
        </text>
        <text class="bold-text fill-bad" :x="width / 2" y="340" text-anchor="middle">
          invalid messages in: {{ harm }}
        </text>
        <FigureNode
          v-for="n of target"
          :key="n"
          :x="width / 2 + 25 * (n - (target + 1) / 2)"
          :y="360"
          :r="n <= harm ? 10 : 5"
          :tone="n <= harm ? 'bad' : 'idle'"
        />
        <PictureButton :x="width / 2 - 76" :y="406" :width="140" text="Send garbage" tone="bad" @press="play(true)" />
        <PictureButton :x="width / 2 + 76" :y="406" :width="140" text="Behave" tone="second" @press="play(false)" />
      </svg>
    </template>
    <template #controls><FigureChoice v-model="decay" label="Decay factor" :options /></template>
    <template #status><span :key="status">{{ status }}</span></template>
  </LiveFigure>
</template>
