<!-- The main picture at one stage of the attack. The slot is a list of three notes, one for each level of the picture. -->
<script setup lang="ts">
import VictimPicture from './VictimPicture.vue'
import { sampleBuckets, type Owner } from './buckets.ts'

defineProps<{ stage: keyof typeof stages }>()

const times = (count: number, owner: Owner): Owner[] => Array<Owner>(count).fill(owner)
const unverified = { newTable: sampleBuckets(64, [...times(5, 'idle'), undefined]), newNote: 'unverified' }
const stages = {
  healthy: {
    ...unverified,
    tried: sampleBuckets(64, ['good', 'good', undefined]),
    triedNote: 'connected before',
    peers: times(8, 'good'),
  },
  eclipsed: {
    newTable: sampleBuckets(64, ['dead']),
    newNote: 'dead addresses',
    tried: sampleBuckets(64, [...times(9, 'bad'), 'good', undefined]),
    peers: times(8, 'bad'),
    showsAttacker: true,
  },
  defended: {
    ...unverified,
    tried: sampleBuckets(64, ['good', 'good', 'bad']),
    peers: [...times(7, 'good'), ...times(3, 'bad')],
    anchors: 2,
    showsAttacker: true,
  },
}
</script>

<template>
  <div class="victim-stage" :class="stage">
    <svg
      class="figure"
      width="700"
      height="500"
      role="img"
      :aria-label="`The ${stage} node’s tables and outbound slots`"
    >
      <VictimPicture v-bind="stages[stage]" :width="700" :height="500" />
    </svg>
    <slot />
  </div>
</template>

<style scoped>
.victim-stage {
  --accent: var(--tone-good);
  display: grid;
  grid-template-columns: 700px 1fr;
  gap: 24px;
}
.eclipsed {
  --accent: var(--tone-bad);
}
.victim-stage :deep(ul) {
  display: grid;
  padding: 0;
  margin: 0;
  grid-template-rows: 82px 172px 218px;
  gap: 14px;
  list-style: none;
}
.victim-stage :deep(ul > li) {
  align-content: center;
  padding-left: 18px;
  border-left: 4px solid var(--accent);
  margin: 0;
  font-size: 24px;
  line-height: 31px;
}
.victim-stage :deep(strong) {
  display: block;
  color: var(--accent);
  font-size: 28px;
}
</style>
