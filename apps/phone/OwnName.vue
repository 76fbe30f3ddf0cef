<!-- An optional name and seating row, used in the leaderboard and the network view. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { strings } from './strings.ts'
import TapNote from './TapNote.vue'
import { me, useTaps } from '../../ui/room/use-participant.ts'

const name = ref('')
const row = ref('')
// Watch these two fields only, so that neither joining nor an unrelated update overwrites what the participant is typing.
watch(
  [() => me.value?.name ?? '', () => me.value?.row ?? 0],
  () => {
    name.value = me.value?.name ?? ''
    row.value = me.value?.row ? String(me.value.row) : ''
  },
  { immediate: true },
)
const isSaved = computed(() => name.value === (me.value?.name ?? '') && Number(row.value) === (me.value?.row ?? 0))
const { status, send } = useTaps(() => [name.value, row.value, isSaved.value])
</script>

<template>
  <form @submit.prevent="send({ name, row: Number(row) })">
    <label for="name">{{ strings.name }}</label>
    <input id="name" v-model="name" dir="auto" maxlength="24" autocomplete="nickname" enterkeyhint="done" />
    <input
      v-model="row"
      class="row"
      inputmode="numeric"
      pattern="[0-9]{1,2}"
      :placeholder="strings.row"
      :aria-label="strings.row"
    />
    <button :disabled="isSaved">{{ strings.keep }}</button>
  </form>
  <TapNote :status="status" />
</template>

<style scoped>
form {
  display: grid;
  grid-template-columns: 1fr 76px auto;
  gap: 6px 10px;
  text-align: left;
}
label {
  grid-column: 1 / -1;
  color: var(--soft);
  font-size: 17px;
}
input,
button {
  min-width: 0;
  min-height: 48px;
  padding: 4px 14px;
  border: 2px solid var(--idle);
  border-radius: 10px;
  background: var(--panel);
}
button:disabled {
  opacity: 0.5;
}
</style>
