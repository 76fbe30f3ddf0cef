<!-- Tells the room when it can control the demo or when the server is unreachable, and reacts to slide changes. -->
<script setup lang="ts">
import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { attackerEntry, invitedEntry } from '../../../stage/protocol/messages.ts'
import { scheduleClock } from '../presenter/schedule-clock.ts'
import { strings } from '../strings.ts'
import { isServerDown } from '../../../ui/room/connect-to-stage.ts'
import { polls } from '../../../ui/room/polls.ts'
import { room } from '../../../ui/room/room-state.ts'
import { isProxied } from '../../../ui/room/served.ts'
import { workshop } from '../../../ui/room/workshop.ts'

const { slides, currentSlideNo, isPresenter, isPrintMode } = useNav()

watch(currentSlideNo, (slide) => {
  scheduleClock.onSlide(slide, slides.value, workshop?.starts)
  // An invitation ends with its slide, so the next visit starts with the presenter in control.
  if ((room.get(invitedEntry) ?? slide) !== slide) room.say(invitedEntry, null)
  if ((room.get(attackerEntry)?.slide ?? slide) !== slide) room.say(attackerEntry, null)
})
</script>

<template>
  <template v-if="!isPrintMode">
    <!-- The server may refuse a proxy's WebSocket, which RoomMembership explains. -->
    <p v-if="isServerDown && !isPresenter && !isProxied" class="session-status is-down" role="alert">
      {{ strings.reconnecting }}
    </p>
    <p v-else-if="room.get(invitedEntry) === currentSlideNo && !polls.open()" class="session-status" role="status">
      {{ strings.demo.invited }}
    </p>
  </template>
</template>

<style scoped>
.session-status {
  position: absolute;
  z-index: 12;
  top: 0;
  left: 50%;
  margin: 0;
  padding: 1px 18px 2px;
  border-radius: 0 0 10px 10px;
  background: var(--ink);
  color: var(--paper);
  font: 600 18px/1.4 var(--font-text);
  transform: translateX(-50%);
  white-space: nowrap;
}
.is-down {
  background: var(--tone-bad);
}
</style>
