<!-- The presenter's controls for the phones that act as nodes in this run. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Player } from '../../player/use-player.ts'
import DemoButtons from './DemoButtons.vue'
import type { PhoneNodes } from './use-phone-nodes.ts'
import { strings } from '../../room/strings.ts'
import { occupiedRows } from '../../labs/audience-stats.ts'

const { player, cast } = defineProps<{ player: Player; cast: PhoneNodes }>()

const rows = computed(() => occupiedRows(cast.seats.value))
const selectedRow = ref<number>()
/** Falls back to the first occupied row if no row is selected or the selected one is empty. */
const row = computed({
  get: () => rows.value.find((each) => each === selectedRow.value) ?? rows.value[0] ?? 1,
  set: (each) => (selectedRow.value = each),
})
const canPartition = computed(() => Object.hasOwn(player.scenario.value.actions, 'cut'))
/** The connected phones, with their participant numbers. */
const phones = computed(() =>
  cast.seats.value.flatMap(({ name, isHere }, i) =>
    isHere ? [{ number: i + 1, name: name || strings.room.phone(i + 1) }] : [],
  ),
)
</script>

<template>
  <section class="room">
    <b>{{ strings.room.phones(phones.length) }}</b>
    <div>
      <DemoButtons />
      <template v-if="rows.length > 0">
        <select v-model="row" :aria-label="strings.room.row">
          <option v-for="each in rows" :key="each" :value="each">{{ strings.room.rowNumber(each) }}</option>
        </select>
        <button type="button" class="theme-button" @click="cast.crashRow(row)">{{ strings.room.crashRow }}</button>
      </template>
      <template v-if="canPartition">
        <button type="button" class="theme-button" @click="player.perform('cut', {})">{{ strings.room.cut }}</button>
        <button type="button" class="theme-button" @click="player.perform('heal', {})">{{ strings.room.heal }}</button>
      </template>
    </div>
    <label v-if="cast.canForge.value">
      {{ strings.room.attacker }}
      <select v-model="cast.attacker.value">
        <option :value="undefined">{{ strings.room.nobody }}</option>
        <option v-for="{ number, name } of phones" :key="number" :value="number">{{ name }}</option>
      </select>
    </label>
  </section>
</template>

<style scoped>
.room {
  display: grid;
  gap: 8px;
  margin-bottom: 12px;
  padding-bottom: 12px;
  border-bottom: 1px solid var(--hairline);
  font-size: 18px;
}
.room div {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
select {
  max-width: 260px;
  padding: 2px 8px;
  border: 1px solid var(--soft);
  border-radius: 8px;
  background: var(--panel);
  color: var(--ink);
  font: inherit;
}
</style>
