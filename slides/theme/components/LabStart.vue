<!-- Tells the audience how to start a lab, in a terminal or in a browser. In a plan, the lab's own step does that. -->
<script setup lang="ts">
import { useIsSlideActive, useSlideContext } from '@slidev/client'
import { computed, watch } from 'vue'
import { addressEntry, currentLabEntry } from '../../../stage/protocol/messages.ts'
import { hasLab } from '../../../course/decks/workshops.ts'
import { fileOf } from '../../../ui/labs/labs.ts'
import { useLabLink } from '../../../ui/labs/use-lab-link.ts'
import { room } from '../../../ui/room/room-state.ts'
import { workshop } from '../../../ui/room/workshop.ts'
import { strings } from '../strings.ts'
import TerminalCommand from './TerminalCommand.vue'

const { lab } = defineProps<{
  /** The name of the lab's directory under `labs/`. */
  lab: string
}>()

const { $renderContext } = useSlideContext()
const link = useLabLink(lab)
/** Only a production build has the practice site, and a PDF outlives the server that printed it. */
const hasLink = computed(() => import.meta.env.PROD && $renderContext.value !== 'print')
const address = computed(() => room.get(addressEntry))
const command = computed(() => `npx peerlab lab watch ${lab}`)
/** A line fits 36 characters at full size. A longer command shrinks, because it would otherwise wrap inside the lab's ID. */
const commandSizePx = computed(() => Math.max(28, Math.min(40, Math.floor((40 * 36) / command.value.length))))

// In a plan, the lab starts at its own step.
const isActive = useIsSlideActive()
watch(
  isActive,
  () => {
    const isShown = isActive.value && ['slide', 'presenter'].includes($renderContext.value)
    if (isShown && workshop === undefined) room.say(currentLabEntry, lab)
  },
  { immediate: true },
)
</script>

<template>
  <template v-if="workshop === undefined">
    <TerminalCommand class="lab-start" :line="command" :style="{ '--command-size': `${commandSizePx}px` }">
      <p>{{ strings.lab.watches }} <code>{{ fileOf(lab) }}</code></p>
      <p v-if="link.commands.length > 1">{{ strings.lab.fetchFirst }} <code>{{ link.commands[0] }}</code></p>
      <p v-else-if="address">{{ strings.lab.inRoom }} <code>--session {{ link.host }}</code></p>
      <p v-if="hasLink">
        {{ strings.lab.inBrowser }}: <a :href="link.url" target="_blank">{{ link.host }}/{{ link.path }}</a>
      </p>
      <template #aside>
        <img v-if="hasLink && link.qrCode" :src="link.qrCode" :alt="strings.lab.qrCode" />
      </template>
    </TerminalCommand>
  </template>
  <!-- A slide can introduce two labs even though the plan includes only one of them. -->
  <TerminalCommand v-else-if="hasLab(workshop, lab)" class="lab-file" :line="fileOf(lab)">
    <p>{{ strings.lab.edits }}</p>
  </TerminalCommand>
</template>

<style scoped>
.terminal-command.lab-start {
  align-items: center;
  margin-top: 16px;
  padding: 14px 14px 14px 28px;
}

.lab-file {
  --command-size: 36px;
}

p > code {
  display: inline-block;
}

a {
  overflow-wrap: anywhere;
}

img {
  width: 170px;
  flex: none;
  margin-left: auto;
  border-radius: 8px;
}
</style>
