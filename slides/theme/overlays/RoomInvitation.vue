<!--
  Pressing Q shows the join URL on every screen. The presenter view also offers a QR code that signs in a phone as the
  remote. That code grants control of the slides and the view may be mirrored, so it takes a click to show it.
-->
<script setup lang="ts">
import { useNav } from '@slidev/client'
import { computed, ref, watch } from 'vue'
import { addressEntry, invitationEntry } from '../../../stage/protocol/messages.ts'
import { room } from '../../../ui/room/room-state.ts'
import { useKeys } from '../../../ui/page/use-keys.ts'
import { strings } from '../strings.ts'
import RoomAddress from '../../../ui/room/RoomAddress.vue'

const { isPresenter } = useNav()
const isShown = computed(() => room.get(invitationEntry) === true && room.get(addressEntry) !== undefined)
const showsKey = ref(false)
watch(isShown, () => (showsKey.value = false))
useKeys({ q: () => room.say(invitationEntry, !isShown.value) })
</script>

<template>
  <aside v-if="isShown" class="invitation" :aria-label="strings.stage.invitation">
    <RoomAddress class="code" />
    <figure v-if="isPresenter && room.leads.value" class="code">
      <img v-if="showsKey" :src="`/leader.svg?${room.get(addressEntry)}`" :alt="strings.stage.phone" />
      <button v-else type="button" class="theme-button" @click="showsKey = true">{{ strings.stage.showKey }}</button>
      <figcaption>{{ showsKey ? strings.stage.phone : strings.stage.keyEffect }}</figcaption>
    </figure>
  </aside>
</template>

<style scoped>
.invitation {
  position: absolute;
  z-index: 10;
  inset: 0;
  display: flex;
  gap: 120px;
  align-items: center;
  justify-content: center;
  background: var(--paper);
  color: var(--ink);
  font-size: 32px;
}
.code {
  width: 480px;
  margin: 0;
  text-align: center;
  overflow-wrap: anywhere;
}
.code button {
  margin-bottom: 16px;
  padding: 16px 24px;
  font-size: inherit;
}
.code img {
  width: 100%;
  background: white;
}
</style>
