<!-- A multiaddr as directions: a host, a door, and an ID check. The reader edits it by tapping those things. -->
<script setup lang="ts">
import { LiveFigure, PacketTrail, PeerBust, PictureButton, TapTarget } from '@peerlab/ui/components'
import { computed, ref } from 'vue'
import { bobsId, dialOutcome } from './dial-outcome.ts'

const doors = [
  { name: 'QUIC', host: '/ip4/198.51.100.7', path: '/udp/4001/quic-v1' },
  { name: 'TCP', host: '/ip4/198.51.100.7', path: '/tcp/4001' },
  { name: 'WSS', host: '/dns4/bob.example', path: '/tcp/443/tls/ws' },
  { name: 'UDP', host: '/ip4/198.51.100.7', path: '/udp/4001' },
]
const chosen = ref(1)
const hasPeerId = ref(true)
const isImpostor = ref(false)
const door = computed(() => doors[chosen.value]!)
const doorX = (index: number, width: number): number => width / 2 + (index - 1.5) * Math.min(130, width * 0.23)

const dials = computed(() => {
  const multiaddr = door.value.host + door.value.path + (hasPeerId.value ? `/p2p/${bobsId}` : '')
  return ([['tcp', 'quic-v1', 'wss'], ['wss']] as const).map((transports, i) => {
    const outcome = dialOutcome(multiaddr, transports, isImpostor.value ? '12D3KooWEve' : bobsId)
    return { outcome, side: 2 * i - 1, isOutside: outcome === 'no transport' || outcome === 'unsupported' }
  })
})
const status = computed(() => {
  const [alice, browser] = dials.value.map(({ outcome }) => outcome)
  if (alice === 'no transport') return 'Raw UDP isn’t a libp2p transport. It needs something on top, such as QUIC.'
  if (alice === 'wrong ID') return 'Right host, right port, wrong key. Eve can’t prove Bob’s ID, so Alice hangs up.'
  if (isImpostor.value) return 'Alice now has a beautifully encrypted connection to Eve.'
  if (alice === 'unverified') return 'It still works. It even happens to be Bob, though nobody checked.'
  if (browser === 'verified') return 'Secure WebSocket lets both in. It costs Bob a domain name and a certificate.'
  return `Alice reaches Bob, but a web page can’t dial plain ${door.value.name}. Tap another door.`
})

const description = computed(
  () => `Alice’s dial: ${dials.value[0]!.outcome}. The browser’s dial: ${dials.value[1]!.outcome}.`,
)

function startOver(): void {
  chosen.value = 1
  hasPeerId.value = true
  isImpostor.value = false
}
</script>

<template>
  <LiveFigure
    goal="Get the browser in, and then fool it"
    :description
    :status
    :is-done="isImpostor && dials[1]!.outcome === 'unverified'"
    @reset="startOver"
  >
    <template #default="{ width, isNarrow }">
      <svg
        class="figure"
        :viewBox="`0 0 ${width} 434`"
        role="group"
        aria-label="Each part of a multiaddr takes a dial one step further."
        text-anchor="middle"
      >
        <text class="mono-text bold-text" :x="width / 2" :y="isNarrow ? 18 : 28">
          <tspan>{{ door.host }}</tspan>
          <tspan class="fill-second">{{ door.path }}</tspan>
          <tspan v-if="hasPeerId" class="fill-special" v-bind="isNarrow ? { x: width / 2, dy: 22 } : {}"
            >/p2p/{{ bobsId }}</tspan
          >
        </text>
        <rect
          class="area"
          :x="doorX(-0.6, width)"
          y="206"
          :width="width - 2 * doorX(-0.6, width)"
          height="226"
          rx="14"
          stroke="var(--ink)"
          stroke-width="2"
        />
        <text class="bold-text" :x="doorX(-0.6, width) + 10" y="420" text-anchor="start">
          {{ door.host.split('/')[2] }}
        </text>
        <TapTarget
          v-for="({ name }, i) of doors"
          :key="name"
          :label="name"
          :aria-pressed="i === chosen"
          :transform="`translate(${doorX(i, width)} 206)`"
          @press="chosen = i"
        >
          <path
            d="M-32 26V-6q0-20 32-20t32 20v32z"
            :fill="i === chosen ? 'var(--tone-second)' : 'var(--panel)'"
            stroke="var(--tone-second)"
            stroke-width="2"
          />
          <text :class="i === chosen ? 'inverse-text' : 'bold-text fill-second'" y="9">{{ name }}</text>
        </TapTarget>
        <g v-for="{ outcome, side, isOutside } of dials" :key="side">
          <PacketTrail
            :from="{ x: width / 2 + 50 * side, y: 118 }"
            :to="{ x: doorX(chosen, width) + 14 * side, y: 179 }"
            tone="good"
            :is-dropped="isOutside"
          />
          <template v-if="!isOutside">
            <path
              :d="`M${doorX(chosen, width) + 14 * side} 233L${width / 2 + 10 * side} 272`"
              stroke="var(--tone-good)"
              stroke-width="2.5"
            />
            <PacketTrail
              :from="{ x: width / 2 + 10 * side, y: 272 }"
              :to="{ x: width / 2 + 10 * side, y: outcome === 'wrong ID' ? 302 : 346 }"
              tone="good"
              :is-dropped="outcome === 'wrong ID'"
            />
          </template>
          <text
            class="bold-text"
            :class="outcome === 'verified' ? 'fill-good' : 'fill-bad'"
            :x="width / 2 + 122 * side"
            y="78"
          >
            {{ outcome }}
          </text>
        </g>
        <g :transform="`translate(${width / 2} 0)`">
          <PeerBust :x="-50" :y="74" name="Alice" tone="good" />
          <path class="way" d="M28 58h40v32H28zm0 8h40" />
          <text class="bold-text fill-good" x="48" y="111">browser</text>
          <path class="barrier" :class="{ 'is-raised': !hasPeerId }" d="M-44 308H40" />
          <circle class="fill-special" cx="-44" cy="308" r="8" />
          <text class="bold-text fill-special" x="-58" y="313" text-anchor="end">
            {{ hasPeerId ? 'ID check' : 'no check' }}
          </text>
          <PictureButton
            :x="106"
            :y="308"
            :width="112"
            :text="hasPeerId ? 'Drop /p2p' : 'Add /p2p'"
            tone="special"
            @press="hasPeerId = !hasPeerId"
          />
          <PeerBust :x="0" :y="372" :name="isImpostor ? 'Eve' : 'Bob'" :tone="isImpostor ? 'bad' : 'special'" />
          <PictureButton
            :x="106"
            :y="376"
            :width="112"
            :text="isImpostor ? 'Swap in Bob' : 'Swap in Eve'"
            tone="bad"
            @press="isImpostor = !isImpostor"
          />
        </g>
      </svg>
    </template>
  </LiveFigure>
</template>

<style scoped>
.barrier {
  stroke: var(--tone-special);
  stroke-dasharray: 14 3;
  stroke-width: 7;
  transform-origin: -44px 308px;
}
.is-raised {
  transform: rotate(90deg);
}
@media (prefers-reduced-motion: no-preference) {
  .barrier {
    transition: transform 0.25s;
  }
}
</style>
