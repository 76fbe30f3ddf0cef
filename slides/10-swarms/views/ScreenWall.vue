<!-- Shows every viewer's screen, with gaps where chunks missed their deadline. -->
<script setup lang="ts">
import type { LiveStreamOverview } from '@peerlab/engine/scenarios'
import { FigureCallout, ViewFrame } from '@peerlab/ui/components'
import { calloutTo } from '@peerlab/ui/figures'
import { useOverview, useStates, type Player } from '@peerlab/ui/player'
import { computed, useId } from 'vue'
import { missingTilesPath, wallOf } from './screens.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()
defineEmits<{ why: [node: number, byKeyboard: boolean] }>()

const describeView = (viewers: number, torn: number, dark: number): string =>
  `The screens of ${viewers} viewers: ${torn} show a partial frame, and ${dark} show nothing.`

/** Any more screens would be too small to see. */
const maxScreens = 240
const labelHeight = 34

const id = useId()
const { now } = useOverview<LiveStreamOverview>(player, { screens: [] })
const states = useStates(player)
const screens = computed(() =>
  states.value
    .slice(0, maxScreens)
    .map(({ id: state }, node) => ({ node, state, torn: missingTilesPath(now.value.screens[node] ?? []) })),
)
/** Positions each screen in the grid. */
function layout(width: number, height: number) {
  const wall = wallOf(screens.value.length, width, height - 2 * labelHeight)
  const left = (width - wall.columns * wall.width) / 2
  // A frame is 4 units wide, and a tenth of each cell is left as a gap.
  const scale = (0.9 * wall.width) / 4
  const placed = screens.value.map((screen) => {
    const x = left + (screen.node % wall.columns) * wall.width
    const y = labelHeight + Math.floor(screen.node / wall.columns) * wall.height
    return { ...screen, x: x + 2 * scale, y: y + 1.5 * scale, place: `translate(${x} ${y})scale(${scale})` }
  })
  const corners = [
    { ids: ['source'], text: 'source', tone: 'second', x: left, y: 22, anchor: 'start' },
    { ids: ['whole'], text: 'a viewer’s screen', tone: 'good', x: width - left, y: height, anchor: 'end' },
    { ids: ['torn', 'dark'], text: 'lost video', tone: 'bad', x: left, y: height, anchor: 'start' },
    { ids: ['down'], text: 'failed viewer', tone: 'dead', x: width - left, y: 22, anchor: 'end' },
  ] as const
  const callouts = corners.flatMap(({ ids, ...corner }) =>
    calloutTo(
      placed.filter(({ state }) => ids.some((each) => each === state)),
      corner,
    ),
  )
  return { placed, callouts }
}
/** Animates the sun so that the stream looks like live video. */
const sun = computed(() => {
  const phase = (player.playhead.value / 6000) % 1
  return { x: 0.4 + 3.2 * phase, y: 1.9 - 5.6 * phase * (1 - phase) }
})
const count = (wanted: string): number => states.value.filter((state) => state.id === wanted).length

function toggleNode(node: number, state: string): void {
  player.perform(state === 'down' ? 'restart' : 'crash', { node })
}
</script>

<template>
  <ViewFrame v-slot="{ plan }" :label="describeView(states.length - 1, count('torn'), count('dark'))" :layout="layout">
    <defs>
      <g :id="id">
        <rect class="sky" width="4" height="3" />
        <circle class="sun" :cx="sun.x" :cy="sun.y" r="0.42" />
        <path class="hill" d="M0 3V2.1Q0.9 1.3 2 2.2T4 1.9V3z" />
      </g>
    </defs>
    <g
      v-for="{ node, state, torn, place } of plan.placed"
      :key="node"
      :class="['screen', state]"
      :transform="place"
      @click="toggleNode(node, state)"
    >
      <rect class="back" width="4" height="3" />
      <use v-if="state !== 'down' && state !== 'waiting'" :href="`#${id}`" />
      <path v-if="torn !== ''" class="hole" :d="torn" />
      <path v-if="state === 'down'" class="cross" d="M1.3 0.8L2.7 2.2M2.7 0.8L1.3 2.2" />
      <rect v-if="state === 'source'" class="camera" width="4" height="3" />
    </g>
    <FigureCallout v-for="{ text, ...callout } of plan.callouts" :key="text" v-bind="callout"
      ><tspan>{{ text }}</tspan></FigureCallout
    >
  </ViewFrame>
</template>

<style scoped>
.screen {
  cursor: pointer;
}
.back {
  fill: var(--panel);
  stroke: var(--hairline);
  stroke-width: 0.08;
}
.sky {
  fill: color-mix(in srgb, var(--tone-good) 22%, var(--panel));
}
.sun {
  fill: var(--panel);
}
.hill {
  fill: color-mix(in srgb, var(--tone-good) 50%, var(--panel));
}
.hole {
  fill: var(--tone-bad);
}
.cross {
  fill: none;
  stroke: var(--idle);
  stroke-width: 0.28;
}
.camera {
  fill: none;
  stroke: var(--tone-second);
  stroke-width: 0.4;
}
</style>
