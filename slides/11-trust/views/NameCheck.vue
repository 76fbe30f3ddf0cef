<!-- The peer ID that Ann wants, next to the one that the key in the handshake gives, and what she does about it. -->
<script setup lang="ts">
import type { ImpostorHistory } from '@peerlab/engine/scenarios'
import { PictureIcon, ViewFrame } from '@peerlab/ui/components'
import { useHistory, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const ann = 1
const ben = 2
const verdicts = { encrypted: 'Ann keeps talking', refused: 'Ann hangs up', closed: 'Ben hangs up' }
/** The baseline of each row, as a share of the height. */
const rows = { wanted: 0.12, comparison: 0.41, offered: 0.58, verdict: 0.96 }

const history = useHistory<ImpostorHistory>(player)
const changes = computed(() => history.value?.ends.filter(({ since }) => since <= player.readout.value) ?? [])
const state = computed(() => changes.value.findLast(({ node }) => node === ann)?.state)
const wantedId = computed(() => history.value?.names[ann]?.calls)
/** An impostor shows both ends the same key, so Ben's record has it even if Ann refused it. */
const offeredId = computed(() => acceptedId(ann) ?? acceptedId(ben))
const isBen = computed(() => offeredId.value === wantedId.value)
const isCompared = computed(() => ['peer-id', 'known-key'].includes(String(valueOf(player, 'check'))))
const verdict = computed(() => (state.value === undefined ? 'Ann is dialing' : verdicts[state.value]))

function acceptedId(endpoint: number): string | undefined {
  return changes.value.find(({ node }) => node === endpoint)?.peerId ?? undefined
}

const abbreviate = (peerId: string | undefined): string =>
  peerId ? `${peerId.slice(0, 8)}…${peerId.slice(-5)}` : 'another name'
</script>

<template>
  <ViewFrame v-slot="{ width, height }" :label="`Ann wants to reach Ben’s peer ID. ${verdict}.`">
    <g :transform="`translate(${width / 2} 0)`" text-anchor="middle">
      <g :transform="`translate(0 ${rows.wanted * height})`">
        <text>Ben’s name</text>
        <rect class="area" x="-150" y="10" width="300" height="44" rx="8" />
        <text class="mono-text bold-text of-good" y="40">{{ abbreviate(wantedId) }}</text>
      </g>
      <template v-if="state">
        <text v-if="isCompared" class="huge-text" :y="rows.comparison * height" dy="0.25em">{{
          isBen ? '=' : '≠'
        }}</text>
        <text v-else class="soft-text" :y="rows.comparison * height" dy="0.25em">{{
          state === 'refused' ? 'safety numbers differ' : 'never compared'
        }}</text>
        <g :transform="`translate(0 ${rows.offered * height})`">
          <PictureIcon shape="key" :x="-130" :y="-8" :tone="isBen ? 'good' : 'bad'" />
          <text x="20">{{ isBen ? 'Ben’s' : 'the router’s' }} key gives</text>
          <rect :class="isBen ? 'area' : 'attack-area'" x="-150" y="10" width="300" height="44" rx="8" />
          <text class="mono-text bold-text" :class="isBen ? 'of-good' : 'of-bad'" y="40">{{
            abbreviate(offeredId)
          }}</text>
        </g>
      </template>
      <text class="big-text" :y="rows.verdict * height">{{ verdict }}</text>
    </g>
  </ViewFrame>
</template>
