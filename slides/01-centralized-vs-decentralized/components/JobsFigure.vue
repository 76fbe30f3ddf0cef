<!-- Maps each of a server's jobs to the module that shows how peers do it. -->
<script setup lang="ts">
const jobs = [
  { job: 'tracks who is online', module: 2, name: 'discovery' },
  { job: 'broadcasts updates', module: 3, name: 'gossip' },
  { job: 'keeps state consistent', module: 4, name: 'partitions' },
  { job: 'authenticates users', module: 5, name: 'eclipse attacks' },
  { job: 'defines the protocol', module: 6, name: 'libp2p' },
  { job: 'is always reachable', module: 7, name: 'NAT traversal' },
  { job: 'absorbs traffic floods', module: 8, name: 'denial of service' },
]
const y = (index: number): number => 36 + index * 66
const label = `A server does ${jobs.length} jobs: ${jobs.map(({ job, module, name }) => `it ${job} (see module ${module}, ${name})`).join('; ')}.`
</script>

<template>
  <svg class="figure" width="1168" height="474" viewBox="0 0 1168 474" role="img" :aria-label="label">
    <g v-for="({ job, module, name }, index) of jobs" :key="job">
      <path class="link" :d="`M120 234C230 234 200 ${y(index)} 300 ${y(index)}`" />
      <circle class="idle" r="9" cx="300" :cy="y(index)" />
      <text class="job" x="328" :y="y(index) + 8">{{ job }}</text>
      <line class="formula" x1="650" x2="770" :y1="y(index)" :y2="y(index)" />
      <text class="job bold-text fill-good" x="790" :y="y(index) + 8">Module {{ module }}</text>
      <text class="job" x="920" :y="y(index) + 8">{{ name }}</text>
    </g>
    <circle class="hole" r="62" cx="92" cy="234" />
    <path class="dead" d="M-30-30 30 30M-30 30 30-30" transform="translate(92 234)" />
    <text class="soft-text" x="92" y="308" text-anchor="middle">the server</text>
  </svg>
</template>

<style scoped>
.figure .job {
  font-size: 25px;
}
.hole {
  fill: var(--paper);
}
.figure .dead {
  stroke-width: 11;
}
</style>
