<!-- The presenter's buttons for the current slide's demo. -->
<script setup lang="ts">
import { computed } from 'vue'
import { seatsEntry } from '../../../stage/protocol/messages.ts'
import { room } from '../../room/room-state.ts'
import { controlsKey, strings as beatStrings } from '../beats/strings.ts'
import { currentDemo as demo } from './use-presented-demo.ts'
import { strings } from '../../room/strings.ts'

const hasAudience = computed(() => (room.get(seatsEntry) ?? []).some(({ isHere }) => isHere))
</script>

<template>
  <template v-if="demo">
    <button
      v-if="demo.beats"
      type="button"
      class="theme-button"
      :aria-keyshortcuts="controlsKey"
      :aria-pressed="demo.beats.showsControls.value"
      @click="demo.beats.toggleControls()"
    >
      {{ beatStrings.controls }}
    </button>
    <button type="button" class="theme-button" aria-keyshortcuts="0" @click="demo.reset()">
      {{ strings.demo.reset }}
    </button>
    <button
      v-if="(demo.canInvite.value && hasAudience) || demo.isInvited.value"
      type="button"
      class="theme-button"
      aria-keyshortcuts="i"
      :aria-pressed="demo.isInvited.value"
      @click="demo.toggleInvitation()"
    >
      {{ strings.demo.invite }}
    </button>
  </template>
</template>

<style scoped>
.theme-button[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}
</style>
