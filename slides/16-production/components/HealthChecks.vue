<!-- The opening figure: every health check passes, and the validator still misses its votes. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

const checks = ['The process is running', 'It has 80 peers', 'Every block is valid', 'Half of its votes are late']
</script>

<template>
  <svg class="figure" width="480" viewBox="0 0 480 360" role="img" :aria-label="checks.join('. ')">
    <g v-for="(check, row) of checks" :key="check" :transform="`translate(40 ${50 + 86 * row})`">
      <FigureNode :x="0" :y="0" :tone="row < 3 ? 'good' : 'bad'" :r="20" />
      <text class="big-text" x="44" y="10">{{ check }}</text>
    </g>
  </svg>
</template>
