<!-- Opens a lab's board from the presenter view, and says whether anyone there needs attention. -->
<script setup lang="ts">
import { computed } from 'vue'
import { helpQueueEntry, type LabBoard } from '../../../stage/protocol/lab-board.ts'
import { room } from '../../room/room-state.ts'
import { titleOfLab } from '../labs.ts'
import { strings } from './strings.ts'

const { board } = defineProps<{ board: LabBoard }>()

const stuck = computed(() => board.groups.flatMap(({ people }) => people).length)
const asking = computed(() => (room.get(helpQueueEntry) ?? []).filter(({ lab }) => lab === board.lab).length)
</script>

<template>
  <button type="button">
    <span>{{ strings.board.open(strings.labName(titleOfLab(board.lab) ?? board.lab), stuck) }}</span>
    <b v-if="asking > 0">{{ strings.help.title(asking) }}</b>
  </button>
</template>

<style scoped>
button {
  display: block;
  width: 100%;
  padding: 8px 16px;
  border-bottom: 1px solid var(--hairline);
  color: var(--tone-good);
  font-weight: 600;
  text-align: left;
}
b {
  margin-left: 8px;
  color: var(--tone-bad);
}
</style>
