<!-- Lets the reader request columns of a block whose producer withholds just enough of them to hide its data. -->
<script setup lang="ts">
import { computed, reactive, ref } from 'vue'

const columns = 128
const withheldCount = 65
const perRow = 16

function chooseWithheld(): ReadonlySet<number> {
  const chosen = new Set<number>()
  while (chosen.size < withheldCount) chosen.add(Math.floor(Math.random() * columns))
  return chosen
}

const withheld = ref(chooseWithheld())
const requested = reactive(new Set<number>())
const missing = computed(() => [...requested].filter((column) => withheld.value.has(column)).length)
const classOf = (column: number): string =>
  requested.has(column) ? (withheld.value.has(column) ? 'fill-b' : 'fill-a') : 'area'

function requestRandom(): void {
  const rest = Array.from({ length: columns }, (_, i) => i).filter((column) => !requested.has(column))
  if (rest.length > 0) requested.add(rest[Math.floor(Math.random() * rest.length)]!)
}

function startOver(): void {
  withheld.value = chooseWithheld()
  requested.clear()
}
</script>

<template>
  <svg class="figure" width="400" viewBox="0 0 400 200" aria-hidden="true">
    <rect
      v-for="(_, column) of columns"
      :key="column"
      :class="classOf(column)"
      :x="1 + 25 * (column % perRow)"
      :y="1 + 25 * Math.floor(column / perRow)"
      width="23"
      height="23"
      rx="3"
      @click="requested.add(column)"
    />
  </svg>
  <p role="status">
    <span>{{ requested.size - missing }} received, {{ missing }} missing.</span>
    <b v-if="missing > 0" class="tone is-b">Caught!</b>
  </p>
  <p>
    <button type="button" class="button is-main" @click="requestRandom">Random column</button>
    <button type="button" class="button" @click="startOver">New block</button>
  </p>
</template>

<style scoped>
rect {
  cursor: pointer;
}
p {
  display: flex;
  justify-content: center;
  margin: 8px 0 0;
  gap: 8px;
}
</style>
