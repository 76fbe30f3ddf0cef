<!-- The reader switches countermeasures on, and sees the same attack's table and many restarts at once. -->
<script setup lang="ts">
import { FigureNode, LiveFigure, PictureButton } from '@peerlab/ui/components'
import { computed, reactive } from 'vue'
import BucketGrid from '../components/BucketGrid.vue'
import { restartCount, runDefenses, type Defense, type DefenseTrial } from './defense-trial.ts'

const switches: readonly { id: Defense; text: string; effect: string }[] = [
  { id: 'morePeers', text: '12 peers', effect: 'Four more tickets in the same lottery.' },
  { id: 'moreBuckets', text: 'More buckets', effect: 'Four times the room, for the attacker too.' },
  { id: 'uniform', text: 'Ignore freshness', effect: 'An old honest address now has the same chance as a fresh one.' },
  { id: 'testBeforeEvict', text: 'Test before evict', effect: 'Honest entries answer, so they stay in the table.' },
  { id: 'anchors', text: 'Anchors', effect: 'Two old peers come back first, whatever is in the table.' },
]
const enabled = reactive(new Set<Defense>())
const eclipsesIn = ({ restarts }: DefenseTrial): number => restarts.filter((peers) => !peers.includes('good')).length
const trial = computed(() => runDefenses(enabled))
const undefended = eclipsesIn(trial.value)
const status = computed(() => {
  const latest = switches.find(({ id }) => id === [...enabled].at(-1))
  if (latest === undefined)
    return 'No defenses. The node escapes only when it happens to draw an honest (blue) address. Switch on a defense.'
  if (enabled.has('anchors')) return `${switches.at(-1)!.effect} No eclipses. Now do it without anchors.`
  const cause = enabled.size === 1 ? latest.effect : `${enabled.size} defenses together.`
  return `${cause} Eclipses: ${eclipsesIn(trial.value)}, against ${undefended} with no defenses.`
})

function switchAt(index: number, width: number, columns: number): { x: number; y: number } {
  const row = Math.floor(index / columns)
  const rowLength = Math.min(columns, switches.length - row * columns)
  return { x: width / 2 - 10 + 168 * ((index % columns) - (rowLength - 1) / 2), y: 422 + 52 * row }
}

function toggle(id: Defense): void {
  if (!enabled.delete(id)) enabled.add(id)
}

const description = computed(() => {
  const honest = (owners: readonly string[]): number => owners.filter((owner) => owner === 'good').length
  const tried = trial.value.tried.flat()
  return `${honest(tried)} of ${tried.length} tried addresses are honest. Honest peers after each restart: ${trial.value.restarts.map(honest).join(', ')}.`
})
</script>

<template>
  <LiveFigure
    goal="Survive every restart without anchors"
    :description
    :is-done="eclipsesIn(trial) === 0 && !enabled.has('anchors')"
    @reset="enabled.clear()"
  >
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`-10 0 ${width} ${isNarrow ? 552 : 500}`"
        role="group"
        aria-label="Restarts under attack"
      >
        <text y="20">tried table, after the attack</text>
        <BucketGrid
          transform="translate(0 28)"
          :buckets="trial.tried"
          :columns="2 * Math.sqrt(trial.tried.length)"
          :width="width - 20"
          :height="104"
        />
        <text y="164">peers drawn, one column per restart</text>
        <g
          v-for="(peers, i) of trial.restarts"
          :key="i"
          :transform="`translate(${((i + 0.5) * (width - 20)) / restartCount} 174)`"
        >
          <template v-if="!peers.includes('good')">
            <rect class="attack-area" :x="-width / 56" :width="width / 28" height="190" rx="6" />
            <path class="attack" d="M-4 176l8 8m0-8l-8 8" />
          </template>
          <FigureNode
            v-for="(tone, slot) of peers"
            :key="slot"
            :x="0"
            :y="((slot + 0.5) * 170) / peers.length"
            :r="(tone === 'good' ? 6 : 4.5) + (isNarrow ? 0 : 1)"
            :tone
            :opacity="tone === 'bad' && peers.includes('good') ? 0.35 : 1"
          />
        </g>
        <text class="bold-text" :class="eclipsesIn(trial) > 0 ? 'fill-bad' : 'fill-good'" y="384">
          eclipsed in {{ eclipsesIn(trial) }} of {{ restartCount }} restarts
        </text>
        <PictureButton
          v-for="({ id, text }, i) of switches"
          :key="id"
          v-bind="switchAt(i, width, isNarrow ? 2 : 3)"
          :width="160"
          :text="enabled.has(id) ? `✓ ${text}` : text"
          :label="text"
          :aria-pressed="enabled.has(id)"
          :tone="enabled.has(id) ? 'second' : 'good'"
          @press="toggle(id)"
        />
      </svg>
    </template>
    <template #status><span :key="status">{{ status }}</span></template>
  </LiveFigure>
</template>
