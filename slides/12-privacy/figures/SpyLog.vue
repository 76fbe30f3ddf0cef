<!-- The attacker's notebook, which every figure in the chapter has. It's 66 units high, plus 26 for each row. -->
<script setup lang="ts">
import { PictureIcon } from '@peerlab/ui/components'

defineProps<{ width: number; rows: number; lines?: readonly string[]; verdict: string; isExposed: boolean }>()
</script>

<template>
  <PictureIcon shape="eye" tone="bad" :x="16" :y="10" :scale="0.9" />
  <text class="bold-text fill-bad" x="40" y="16">Attacker’s log</text>
  <path v-for="row of rows" :key="row" :d="`M0 ${26 + 26 * row}H${width}`" stroke="var(--hairline)" />
  <text v-for="(line, i) of lines" :key="i" :y="46 + 26 * i">{{ line }}</text>
  <path :d="`M0 ${26 + 26 * rows}H${width}`" stroke="var(--ink)" stroke-width="2" />
  <text class="bold-text" :class="{ 'fill-bad': isExposed }" :y="54 + 26 * rows">→ {{ verdict }}</text>
</template>
