<!-- Compares the student's protocol with the built-in one on the same run. -->
<script setup lang="ts">
import { compareRuns } from '../../../ui/pictures/compare-runs.ts'
import type { PictureRun } from '../../../ui/pictures/lab-picture.ts'
import { strings } from '../strings.ts'

defineProps<{ yours: PictureRun; builtIn: PictureRun | undefined }>()
</script>

<template>
  <section
    v-for="{ label, note, limit, max, cells } of compareRuns(builtIn ? [yours, builtIn] : [yours])"
    :key="label"
    class="result-bars"
  >
    <p>
      <b>{{ label }}</b>
      <span class="soft">{{ note }}</span>
      <span v-if="limit !== undefined" class="limit">{{ strings.results.limit(limit) }}</span>
    </p>
    <div v-for="({ text, share }, i) of cells" :key="i" class="row" :class="{ 'is-yours': i === 0 }">
      <span>{{ i === 0 ? strings.results.yours : strings.results.builtIn }}</span>
      <span class="track">
        <span class="bar" :style="{ width: `${100 * share}%` }"></span>
        <span v-if="limit !== undefined" class="mark" :style="{ left: `${(100 * limit) / max}%` }"></span>
      </span>
      <b>{{ text }}</b>
    </div>
  </section>
</template>

<style scoped>
.result-bars {
  display: grid;
  max-height: 150px;
  flex: 1;
  align-content: center;
  padding: 6px 0;
  border-top: 1px solid var(--hairline);
}
p {
  display: flex;
  align-items: baseline;
  margin: 0;
  gap: 10px;
}
p b {
  font-size: 18px;
}
p b::first-letter {
  text-transform: uppercase;
}
.limit {
  margin: 0 90px 0 auto;
}
.row {
  display: grid;
  align-items: center;
  color: var(--soft);
  grid-template-columns: 76px 1fr 112px;
  line-height: 28px;
}
.row b {
  font-size: 20px;
  text-align: right;
}
.track {
  position: relative;
}
.bar {
  display: block;
  height: 16px;
  background: color-mix(in srgb, var(--idle) 60%, transparent);
}
.mark {
  position: absolute;
  border-left: 2px dotted var(--ink);
  inset-block: -6px;
}
.is-yours {
  color: var(--ink);
  font-weight: 700;
}
.is-yours b {
  color: var(--tone-good);
  font-size: 25px;
}
.is-yours .bar {
  background: var(--tone-good);
}
</style>
