<!-- The flooding simulation at the top of the book's home page, with its legend and controls. -->
<script setup lang="ts">
import FloodingNetwork from '../../../ui/figures/live/FloodingNetwork.vue'
import { strings } from '../strings.ts'
</script>

<template>
  <FloodingNetwork v-slot="{ spread, hasCrashed, publish, crashOrRepair }" :label="strings.home.network">
    <figcaption>
      <span class="told">{{ spread && strings.home.spread(spread.informed, spread.peers, spread.sent) }}</span>
      <span class="packet">{{ strings.home.firstCopy }}</span>
      <span class="packet is-duplicate">{{ strings.home.duplicate }}</span>
      <button type="button" class="button" @click="publish">
        {{ strings.home.publish }}
      </button>
      <button type="button" class="button" @click="crashOrRepair">
        {{ hasCrashed ? strings.home.repair : strings.home.crash }}
      </button>
    </figcaption>
  </FloodingNetwork>
</template>

<style scoped>
figcaption {
  display: flex;
  flex-wrap: wrap;
  gap: 12px;
  align-items: center;
}
.packet {
  color: var(--tone-good);
}
.packet::before {
  display: inline-block;
  width: 10px;
  height: 10px;
  border-radius: 50%;
  margin-right: 6px;
  background: currentcolor;
  content: '';
}
.is-duplicate {
  color: var(--tone-bad);
}
.is-duplicate::before {
  border-radius: 0;
  transform: rotate(45deg);
}
.told {
  flex: 1 1 300px;
  font-variant-numeric: tabular-nums;
}
</style>
