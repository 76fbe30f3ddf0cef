<!-- A sequence diagram of two users downloading the same file. -->
<script setup lang="ts">
import { FigureArrow } from '@peerlab/ui/components'
import { computed } from 'vue'

interface Step {
  readonly from: number
  readonly to: number
  readonly text: string
  readonly kind: 'way' | 'question'
}

const props = defineProps<{ kind: 'server' | 'peers' }>()

const request = (from: number, to: number, text: string): Step => ({ from, to, text, kind: 'question' })
const transfer = (from: number, to: number, text: string): Step => ({ from, to, text, kind: 'way' })

const flows = {
  server: {
    lanes: ['Ana', 'server', 'Ben'],
    steps: [
      request(0, 1, 'get file'),
      transfer(1, 0, 'pieces 1 to 4'),
      request(2, 1, 'get file'),
      transfer(1, 2, 'pieces 1 to 4'),
    ],
    label: 'Ana requests the file and receives four pieces from the server. Ben then downloads the same four pieces.',
  },
  peers: {
    lanes: ['Ana', 'server', 'Ben'],
    steps: [
      transfer(1, 0, 'pieces 1, 2'),
      transfer(1, 2, 'pieces 3, 4'),
      request(0, 2, 'get pieces 3, 4'),
      transfer(2, 0, 'pieces 3, 4'),
      transfer(0, 2, 'pieces 1, 2'),
    ],
    label: 'The server sends two pieces to Ana and the other two to Ben. Ana and Ben then exchange their pieces.',
  },
} as const

const flow = computed(() => flows[props.kind])
const x = (lane: number): number => 62 + lane * 188
const y = (step: number): number => 92 + step * 62
</script>

<template>
  <svg class="figure" width="500" height="374" viewBox="0 0 500 374" role="img" :aria-label="flow.label">
    <g v-for="(lane, index) of flow.lanes" :key="lane">
      <text class="lane" :x="x(index)" y="22" text-anchor="middle">{{ lane }}</text>
      <line class="axis" :x1="x(index)" :x2="x(index)" y1="36" y2="372" />
    </g>
    <g v-for="(step, index) of flow.steps" :key="index">
      <FigureArrow :kind="step.kind" :gap="5" :x1="x(step.from)" :x2="x(step.to)" :y1="y(index)" :y2="y(index)" />
      <text class="step" :x="(x(step.from) + x(step.to)) / 2" :y="y(index) - 11" text-anchor="middle">
        {{ step.text }}
      </text>
    </g>
  </svg>
</template>

<style scoped>
.figure .lane {
  font-weight: 700;
}
.figure .step {
  paint-order: stroke;
  stroke: var(--panel);
  stroke-width: 12px;
}
</style>
