<!-- The QR code beside a vote. Renders nothing if the session isn't shared, or once voting has closed. -->
<script setup lang="ts">
import { strings } from './strings.ts'
import RoomAddress from '../room/RoomAddress.vue'
import { votes } from '../room/votes.ts'

defineProps<{ question: string; isRevealed?: boolean }>()
</script>

<template>
  <RoomAddress v-if="!isRevealed && votes.secondsLeft(question) !== 0" class="vote-invitation">{{
    strings.predict.phones
  }}</RoomAddress>
</template>

<style scoped>
.vote-invitation {
  width: 230px;
  flex: none;
  align-self: center;
  font-size: 24px;
  line-height: 1.3;
  overflow-wrap: anywhere;
  text-align: center;
}
/* In a monospace font, an IP address and port wouldn't fit on one line. */
.vote-invitation.room-address :deep(figcaption) {
  font-family: inherit;
}
</style>
