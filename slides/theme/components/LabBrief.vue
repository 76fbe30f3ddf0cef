<!-- Tells the audience what to build in a lab, and how to start in a terminal or in a browser. -->
<script setup lang="ts">
import { useSlideContext } from '@slidev/client'
import { computed } from 'vue'
import { addressEntry } from '../../../stage/protocol/messages.ts'
import { fileOf, tasksOf } from '../../../ui/labs/labs.ts'
import CommandWords from '../../../ui/labs/CommandWords.vue'
import { useLabLink } from '../../../ui/labs/use-lab-link.ts'
import { room } from '../../../ui/room/room-state.ts'
import { strings } from '../strings.ts'
import FitContent from './FitContent.vue'

const { lab } = defineProps<{ lab: string }>()
const { $renderContext } = useSlideContext()

const coreTasks = tasksOf(lab).filter(({ tier }) => tier !== 'stretch')
const address = computed(() => room.get(addressEntry))
const link = useLabLink(lab)
</script>

<template>
  <div class="lab-brief">
    <FitContent>
      <p>{{ strings.lab.goal }} <code>{{ fileOf(lab) }}</code></p>
      <ol>
        <li v-for="{ id, title } of coreTasks" :key="id">{{ title }}</li>
      </ol>
      <p>{{ address ? strings.lab.inSharedTerminal : strings.lab.inTerminal }}</p>
      <code v-for="command of link.commands" :key="command" class="command-line"><CommandWords :command /></code>
    </FitContent>
    <!-- A PDF outlives the server that printed it. -->
    <figure v-if="$renderContext !== 'print'">
      <figcaption>{{ strings.lab.inBrowser }}</figcaption>
      <img v-if="link.qrCode" :src="link.qrCode" :alt="strings.lab.qrCode" />
      <a :href="link.url" target="_blank"><span>{{ link.host }}/</span><wbr /><span>{{ link.path }}</span></a>
    </figure>
  </div>
</template>

<style scoped>
.lab-brief {
  display: grid;
  min-height: 0;
  flex: 1;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) auto;
  gap: 32px;
  font-size: 26px;
}
.lab-brief p {
  margin: 0;
  color: var(--soft);
}
.lab-brief p code {
  display: inline-block;
  font-size: 24px;
}
.lab-brief ol {
  margin: 10px 0 24px;
}
.lab-brief li {
  margin-block: 4px;
  line-height: 1.3;
}
.lab-brief .command-line {
  display: block;
  color: var(--tone-good);
  font-size: 30px;
  font-weight: 600;
}
figure {
  display: grid;
  width: 290px;
  align-content: start;
  gap: 10px;
  overflow-wrap: anywhere;
  text-align: center;
}
figure a {
  border: 0;
  font-size: 24px;
}
img {
  width: 100%;
  border-radius: var(--radius);
}
</style>
