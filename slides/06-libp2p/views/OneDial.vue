<!-- One dial to Bob's TCP address: who answers, and whether the dialer notices. Each beat leaves a thumbnail below. -->
<script setup lang="ts">
import { describeDialFailure } from '@peerlab/engine/protocols'
import type { DialerInspection } from '@peerlab/engine/scenarios'
import { useBeatRuns, type BeatRun, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import AddressLine from '../components/AddressLine.vue'
import PeerPerson from '../components/PeerPerson.vue'

const { player } = defineProps<{ player: Player; active: boolean }>()

const purposes = ['which machine', 'which port', 'who must answer']
const runs = useBeatRuns(player)
const outcomes = computed(() => runs.value.map(outcomeOf))
const current = computed(() => outcomes.value.at(-1))
const thumbnailWidth = computed(() => 1168 / Math.max(3, outcomes.value.length))

function outcomeOf(run: BeatRun) {
  const dialAt = (time: number) =>
    (run.recording.inspectionAt(0, time) as DialerInspection | undefined)?.dials.find(({ address }) => address === 0)
  const dial = dialAt(run.time)
  const peer = run.parameter('impostor') ? ('Eve' as const) : ('Bob' as const)
  const parts = ((dial ?? dialAt(run.recording.data.end))?.parts ?? []).map(({ protocol, value, isGone }, i) => ({
    text: `/${protocol}/${value}`,
    label: isGone && protocol === 'p2p' ? 'anyone may answer' : purposes[i]!,
    isGone,
  }))
  const fill = peer === 'Eve' ? 'fill-bad' : 'fill-good'
  const stroke = peer === 'Eve' ? 'attack' : 'way'
  const pending = { label: run.label, peer, parts, fill, stroke, check: '', state: '', text: '' }
  if (dial?.ended == null) return pending
  if (dial.connected) {
    const check = dial.verified ? 'the IDs match' : 'nothing to compare with'
    return { ...pending, check, state: 'connected', text: `Connected to ${peer}` }
  }
  if (dial.layer === 'peer') return { ...pending, check: 'the IDs differ', state: 'refused', text: 'You hang up' }
  return { ...pending, state: 'failed', text: describeDialFailure(dial.reason) }
}

const packets = computed(() => {
  const positions: number[] = []
  const recording = player.recording.value
  recording?.forEachPacketAt(player.playhead.value, 60, (packet, share) => {
    if (recording.data.packets.from[packet] === 0) positions.push(share)
    if (recording.data.packets.to[packet] === 0) positions.push(1 - share)
  })
  return positions
})

const brokenLine = (reach: number, y: number): string => `M${-reach} ${y}H-24m0-10v20M${reach} ${y}H24m0-10v20`
</script>

<template>
  <div class="demo-view">
    <svg
      v-if="current"
      class="figure fitted"
      viewBox="0 0 1168 540"
      text-anchor="middle"
      role="img"
      :aria-label="`You dial Bob’s address. ${current.text}`"
    >
      <AddressLine :parts="current.parts" transform="translate(12 6)" />
      <g v-if="current.check">
        <path
          :class="current.stroke"
          d="M736 128h396q14 0 14 14v42q0 14-14 14h-70l14 34-50-34H736q-14 0-14-14v-42q0-14 14-14z"
        />
        <text class="huge-text" x="934" y="179">
          I’m <tspan :class="current.fill">12D3KooW{{ current.peer }}</tspan>
        </text>
        <g :class="current.stroke" transform="translate(316 140)">
          <circle r="11" />
          <path d="M11 0h34v12M34 0v9" />
        </g>
        <text x="700" y="150" text-anchor="end">{{ current.peer }}’s key proves only this ID</text>
        <text class="bold-text" :class="current.fill" x="700" y="188" text-anchor="end">{{ current.check }}</text>
      </g>
      <g transform="translate(584 364)">
        <PeerPerson name="You" transform="translate(-524 0)" />
        <PeerPerson :name="current.peer" transform="translate(524 0)" />
        <rect
          v-if="current.state === 'connected'"
          :class="current.fill"
          x="-450"
          y="-36"
          width="900"
          height="14"
          rx="7"
        />
        <path v-else-if="current.state" class="dead" :d="brokenLine(450, -29)" />
        <template v-else>
          <path class="formula" d="M-450-29H450" />
          <circle v-for="(share, i) of packets" :key="i" class="fill-idle" :cx="900 * share - 450" cy="-29" r="13" />
        </template>
        <text
          :class="[current.check ? 'huge-text' : 'big-text', current.state === 'connected' && current.fill]"
          y="-62"
        >
          {{ current.text }}
        </text>
      </g>
      <g
        v-for="({ label, peer, state, fill }, i) of outcomes.filter((each) => each.label)"
        :key="i"
        :transform="`translate(${(i + 0.5) * thumbnailWidth} 406)`"
      >
        <path class="link" :d="`M${8 - thumbnailWidth / 2} 0h${thumbnailWidth - 16}`" />
        <text y="36">{{ label }}</text>
        <PeerPerson name="You" hides-name transform="translate(-114 120) scale(0.5)" />
        <PeerPerson :name="peer" hides-name transform="translate(114 120) scale(0.5)" />
        <text class="big-text" :class="state === 'connected' && fill" y="88">{{ state || '?' }}</text>
        <rect v-if="state === 'connected'" :class="fill" x="-78" y="105" width="156" height="8" rx="4" />
        <path v-else-if="state" class="dead" :d="brokenLine(78, 109)" />
      </g>
    </svg>
  </div>
</template>
