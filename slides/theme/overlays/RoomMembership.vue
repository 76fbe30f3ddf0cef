<!-- Links participants to the phone page, or explains why a window has no presenter access. -->
<script setup lang="ts">
import { ref } from 'vue'
import { phonePath } from '../../../stage/protocol/messages.ts'
import { summaryFragment } from '../../../stage/protocol/summary.ts'
import { room } from '../../../ui/room/room-state.ts'
import { isProxied } from '../../../ui/room/served.ts'
import { strings } from '../strings.ts'

/** The closing slide tells participants to open their summary. */
defineProps<{ isLastSlide?: boolean }>()

const isDismissed = ref(false)
const { origin } = location
</script>

<template>
  <Teleport v-if="isProxied || room.isRefused.value" to="body">
    <template v-if="isProxied">
      <p v-if="!isDismissed" class="room-membership is-proxied" role="alert">
        {{ strings.stage.behindProxy }} <code>{{ strings.stage.behindProxyFix(origin) }}</code>
        <button type="button" @click="isDismissed = true">{{ strings.stage.dismiss }}</button>
      </p>
    </template>
    <p v-else-if="room.hasLostLead.value" class="room-membership" role="alert">
      {{ strings.stage.lostPresenterAccess }}
    </p>
    <a v-else-if="isLastSlide" class="room-membership" :href="phonePath + summaryFragment">{{
      strings.stage.summary
    }}</a>
    <a v-else class="room-membership" :href="phonePath">{{ strings.stage.takePart }}</a>
  </Teleport>
</template>

<style>
.room-membership {
  position: fixed;
  z-index: 20;
  top: 8px;
  right: 8px;
  max-width: min(480px, calc(100vw - 16px));
  margin: 0;
  padding: 6px 14px;
  border: 1px solid var(--soft);
  border-radius: 999px;
  background: var(--panel);
  color: var(--ink);
  font-size: 16px;
}
.room-membership.is-proxied {
  display: grid;
  justify-items: start;
  gap: 6px;
  padding: 12px 16px;
  border-radius: var(--radius);
  overflow-wrap: anywhere;
}
.room-membership code {
  font-family: var(--font-mono);
  font-size: 14px;
}
.room-membership button {
  justify-self: end;
  text-decoration: underline;
}
@media print {
  .room-membership {
    display: none;
  }
}
</style>
