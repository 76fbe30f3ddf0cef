<!-- A cutaway of one connection, which the reader builds layer by layer while an eavesdropper takes notes. -->
<script setup lang="ts">
import { LiveFigure, PacketTrail, PeerBust, PictureButton } from '@peerlab/ui/components'
import { colorOf, useLive } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { layerOrder, ManualUpgrade, secret } from './manual-upgrade.ts'

const layers = [
  { job: 'transport', tone: 'idle' },
  { job: 'security', tone: 'second' },
  { job: 'multiplexer', tone: 'good' },
] as const
const parts = [
  ['TLS', 'second'],
  ['yamux', 'good'],
  ['Noise', 'second'],
] as const
const { model, act, reset } = useLive(() => new ManualUpgrade())

const isReturning = computed(() => model.value.log.length % 2 === 1)
const notes = computed(() => model.value.log.map((packet, i) => ({ ...packet, direction: i % 2 ? -1 : 1 })).slice(-6))
const packetX = (progress: number, width: number): number =>
  62 + (width - 124) * (isReturning.value ? 1 - progress : progress)
</script>

<template>
  <LiveFigure goal="Tell Bob the PIN, but not Eve" :is-done="model.isDone" @reset="reset">
    <template #default="{ width }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 434`"
        role="group"
        aria-label="Streams run inside a secure channel, which runs inside TCP."
        text-anchor="middle"
      >
        <PictureButton
          v-for="([name, tone], i) of parts"
          :key="name"
          :x="width / 2 + 112 * (i - 1)"
          :y="26"
          :text="`+ ${name}`"
          :tone
          @press="act((upgrade) => upgrade.take(name))"
        />
        <g v-for="({ job, tone }, i) of layers" :key="job" :style="{ color: colorOf(tone) }">
          <rect
            class="layer"
            :class="{ 'is-built': i < model.layerCount }"
            :x="48 + 8 * i"
            :y="62 + 26 * i"
            :width="width - 96 - 16 * i"
            :height="196 - 40 * i"
            rx="14"
          />
          <text :class="i < model.layerCount ? 'bold-text' : 'soft-text'" :x="width / 2" :y="81 + 26 * i">
            {{ job }}: {{ i < model.layerCount ? layerOrder[i] : 'none yet' }}
          </text>
        </g>
        <g
          v-for="(stream, i) of model.layerCount === layers.length ? ['ping', 'your app', 'identify'] : []"
          :key="stream"
          :transform="`translate(0 ${154 + 28 * i})`"
        >
          <rect x="44" y="-11" :width="width - 88" height="22" rx="11" fill="var(--panel)" stroke="var(--tone-good)" />
          <text class="fill-good" :x="width / 2" y="5">{{ stream }}</text>
        </g>
        <PeerBust :x="23" :y="176" name="Alice" tone="good" />
        <PeerBust :x="width - 23" :y="176" name="Bob" tone="special" />
        <g v-if="model.inFlight" :transform="`translate(${packetX(model.inFlight.progress, width)} 182)`">
          <rect :class="isReturning ? 'fill-special' : 'fill-good'" x="-60" y="-15" width="120" height="30" rx="6" />
          <path v-if="model.inFlight.ciphertext" class="names" d="M-9-15v-6a9 9 0 0 1 18 0v6" />
          <text class="inverse-text" y="5">{{ model.inFlight.meaning }}</text>
        </g>
        <g :transform="`translate(${width / 2} 284)`">
          <path class="attack" d="M80-33v17" />
          <circle class="fill-bad" cx="80" cy="-33" r="5" />
          <rect class="attack-area" x="18" y="-17" width="124" height="164" rx="10" />
          <text class="bold-text" x="-76" y="2">They say</text>
          <text class="bold-text fill-bad" x="80" y="2">Eve reads</text>
          <PeerBust v-if="notes.length <= 2" :x="80" :y="96" name="Eve" tone="bad" />
          <g
            v-for="({ meaning, ciphertext, direction }, i) of notes"
            :key="i"
            :transform="`translate(0 ${26 + 22 * i})`"
          >
            <PacketTrail
              :from="{ x: -134 - 14 * direction, y: -5 }"
              :to="{ x: -134 + 14 * direction, y: -5 }"
              :tone="direction > 0 ? 'good' : 'special'"
            />
            <text x="-108" text-anchor="start">{{ meaning }}</text>
            <text :class="ciphertext ? 'mono-text soft-text' : { 'bold-text fill-bad': meaning === secret }" x="80">
              {{ ciphertext ?? meaning }}
            </text>
          </g>
        </g>
      </svg>
    </template>
    <template #controls>
      <button type="button" class="button is-main" @click="act((upgrade) => upgrade.take('secret'))">
        Send the PIN
      </button>
      <span>Round trips: <b>{{ Math.floor(model.log.length / 2) }}</b></span>
    </template>
    <template #status>
      <span>{{ model.status }}</span>
    </template>
  </LiveFigure>
</template>

<style scoped>
.layer {
  fill: none;
  stroke: currentColor;
  stroke-dasharray: 4 6;
}
.is-built {
  fill: color-mix(in srgb, currentColor 18%, var(--panel));
  stroke-dasharray: none;
  stroke-width: 3;
}
</style>
