<!-- Lets the presenter replace a long chain, which a simple node would need minutes to download. -->
<script setup lang="ts">
import { ref } from 'vue'
import { networkChainEntry } from '../../../stage/protocol/network-messages.ts'
import { room } from '../../../ui/room/room-state.ts'

defineProps<{ height: number }>()
const isConfirming = ref(false)

function startChain(): void {
  isConfirming.value = false
  room.say(networkChainEntry, (room.get(networkChainEntry) ?? 0) + 1)
}
</script>

<template>
  <div class="fresh-chain">
    <button v-if="isConfirming" type="button" class="confirm" @click="startChain">
      Yes, leave {{ height }} blocks behind
    </button>
    <button type="button" @click="isConfirming = !isConfirming">
      {{ isConfirming ? 'Cancel' : 'Start a fresh chain' }}
    </button>
  </div>
</template>

<style scoped>
.fresh-chain {
  display: grid;
  gap: 8px;
}
button {
  padding: 7px 12px;
  border: 1px solid var(--idle);
  border-radius: 10px;
  background: var(--panel);
}
.confirm {
  border-color: var(--tone-bad);
  color: var(--tone-bad);
  font-weight: 700;
}
</style>
