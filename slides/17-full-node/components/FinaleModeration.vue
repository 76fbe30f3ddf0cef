<!-- The presenter's controls for hiding posts, removing participants, and locking the network. -->
<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { networkModerationEntry } from '../../../stage/protocol/network-messages.ts'
import type { NetworkModeration, NetworkSnapshot } from '../../../network/host/network.ts'
import { room } from '../../../ui/room/room-state.ts'
import RoomNote from '../../theme/components/RoomNote.vue'

const { snapshot } = defineProps<{ snapshot: NetworkSnapshot }>()

const moderation = computed(() => ({ hidden: [], removed: [], isLocked: false, ...room.get(networkModerationEntry) }))
/** The list holds still under the pointer, so that a new post can't take the place of the one being aimed at. */
const heldPosts = shallowRef<NetworkSnapshot['posts']>()
const posts = computed(() =>
  (heldPosts.value ?? snapshot.posts).filter(({ id }) => !moderation.value.hidden.includes(id)).toReversed(),
)
const participants = computed(() => snapshot.nodes.filter(({ role }) => role === 'participant'))

function change(changes: NetworkModeration): void {
  room.save(networkModerationEntry, { ...moderation.value, ...changes })
}
</script>

<template>
  <RoomNote :title="`Posts (${posts.length})`">
    <div @pointerenter="heldPosts = snapshot.posts" @pointerleave="heldPosts = undefined">
      <div v-for="{ id, name, text } of posts" :key="id" class="row">
        <span
          ><b><bdi>{{ name }}</bdi></b> <bdi>{{ text }}</bdi></span
        >
        <button type="button" :aria-label="`Hide ${text}`" @click="change({ hidden: [...moderation.hidden, id] })">
          Hide
        </button>
      </div>
    </div>
    <button
      v-if="moderation.hidden.length > 0"
      type="button"
      @click="change({ hidden: moderation.hidden.slice(0, -1) })"
    >
      Show the last hidden post
    </button>
  </RoomNote>
  <RoomNote :title="`Nodes (${participants.length})`">
    <div class="row">
      <span>{{ moderation.isLocked ? 'New nodes are refused.' : 'Anyone can join.' }}</span>
      <button type="button" @click="change({ isLocked: !moderation.isLocked })">
        {{ moderation.isLocked ? 'Unlock' : 'Lock' }}
      </button>
    </div>
    <div v-for="{ address, name, dropped } of participants" :key="address" class="row">
      <span><bdi>{{ name }}</bdi> <i v-if="dropped">(dropped: {{ dropped }})</i></span>
      <button
        type="button"
        :aria-label="`Remove ${name}`"
        @click="change({ removed: [...moderation.removed, address] })"
      >
        Remove
      </button>
    </div>
    <button
      v-if="moderation.removed.length > 0"
      type="button"
      @click="change({ removed: moderation.removed.slice(0, -1) })"
    >
      Undo the last removal
    </button>
  </RoomNote>
</template>

<style scoped>
.row {
  display: flex;
  align-items: center;
  justify-content: space-between;
  padding: 2px 0;
  gap: 12px;
}
.row > span {
  overflow: hidden;
  overflow-wrap: anywhere;
}
button {
  min-height: 36px;
  flex: none;
  padding: 0 12px;
  border: 1px solid var(--idle);
  border-radius: 8px;
}
</style>
