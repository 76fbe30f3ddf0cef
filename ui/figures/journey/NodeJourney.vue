<!-- The picture that fills in over the core modules: your node's jobs on the left, and the network on the right. -->
<script setup lang="ts">
import SlideFigure from '../SlideFigure.vue'
import JourneyNetwork from './JourneyNetwork.vue'
import { descriptions, isAfter, jobs, type JourneyStage } from './node-journey.ts'

defineProps<{ stage: JourneyStage }>()

const nodeWidth = 450
const row = { left: 16, top: 118, width: nodeWidth - 32, height: 46, step: 53, padding: 14, baseline: 31 }
</script>

<template>
  <SlideFigure :label="descriptions[stage]">
    <rect class="node" x="2" y="34" :width="nodeWidth - 4" height="464" rx="14" />
    <text class="huge-text" :x="row.left + row.padding" y="94" text-anchor="start">Your node</text>
    <g
      v-for="({ id, problem, solution }, i) of jobs"
      :key="id"
      class="job"
      :class="{ 'is-solved': isAfter(stage, id), 'is-current': stage === id }"
      :transform="`translate(${row.left} ${row.top + i * row.step})`"
    >
      <rect :width="row.width" :height="row.height" rx="8" />
      <text :x="row.padding" :y="row.baseline" text-anchor="start">{{ problem }}</text>
      <text
        v-if="!isAfter(id, stage)"
        class="bold-text"
        :x="row.width - row.padding"
        :y="row.baseline"
        text-anchor="end"
      >
        {{ stage === id ? 'how?' : solution }}
      </text>
    </g>
    <JourneyNetwork :stage :node-edge="nodeWidth" />
  </SlideFigure>
</template>

<style scoped>
.node {
  fill: var(--panel);
  stroke: var(--ink);
  stroke-width: 3.5;
}
.job rect {
  fill: none;
  stroke: var(--hairline);
  stroke-width: 2;
}
.job text {
  fill: var(--soft);
}
.is-current rect {
  stroke: var(--tone-bad);
  stroke-width: 3.5;
}
.is-current text {
  fill: var(--tone-bad);
  font-weight: 700;
}
.is-solved rect {
  fill: var(--tone-good);
  stroke: none;
}
.is-solved text {
  fill: var(--panel);
}
</style>
