<!-- Shows the slide's time budget, whether the whole presentation is running late, and when it will end. -->
<script setup lang="ts">
import { useNav } from '@slidev/client'
import { computed, onScopeDispose, ref } from 'vue'
import { workshop } from '../../../ui/room/workshop.ts'
import { minuteMs, plannedStartMs, scheduleClock } from './schedule-clock.ts'
import { delayOf, slotOf } from './schedule.ts'
import { strings } from '../strings.ts'

/** Smaller differences are within the precision of the plan. */
const toleranceMinutes = 2

const { slides, currentSlideNo } = useNav()
const nowMs = ref(Date.now())
const timer = setInterval(() => (nowMs.value = Date.now()), 1000)
onScopeDispose(() => clearInterval(timer))

const slot = computed(() => slotOf(currentSlideNo.value, slides.value))
const progress = computed(() => {
  const startMs = scheduleClock.startMs() ?? plannedStartMs(workshop?.starts, slot.value.from, nowMs.value)
  if (startMs === undefined || slot.value.total === 0) return undefined
  const delay = Math.round(delayOf(slot.value, (nowMs.value - startMs) / minuteMs))
  const isLate = delay >= toleranceMinutes
  const early = delay <= -toleranceMinutes ? strings.schedule.early(-delay) : strings.schedule.onTime
  const end = new Date(startMs + (slot.value.total + delay) * minuteMs)
  return { isLate, verdict: isLate ? strings.schedule.late(delay) : early, end: end.toTimeString().slice(0, 5) }
})
</script>

<template>
  <section class="schedule" :aria-label="strings.schedule.label">
    <p>
      <b>{{ strings.position(currentSlideNo, slides.length) }}</b>
      <span v-if="slot.minutes > 0">{{ strings.budget(slot.minutes, slot.isOptional) }}</span>
    </p>
    <p v-if="progress">
      <b class="verdict" :class="{ 'is-late': progress.isLate }">{{ progress.verdict }}</b>
      <span>{{ strings.schedule.ends(progress.end) }}</span>
      <span v-if="progress.isLate && slot.skippable >= 1">{{
        strings.schedule.skippable(Math.floor(slot.skippable))
      }}</span>
    </p>
    <p v-else-if="slot.total > 0">
      <span>{{ strings.schedule.notStarted(Math.round(slot.total)) }}</span>
    </p>
  </section>
</template>

<style scoped>
.schedule,
p {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  font-variant-numeric: tabular-nums;
}
.schedule {
  gap: 4px 24px;
  align-content: center;
  justify-content: space-between;
}
p {
  gap: 0 10px;
}
span {
  color: var(--soft);
}
.verdict {
  padding: 0 10px;
  border: 1px solid var(--soft);
  border-radius: 999px;
}
.is-late {
  border-color: var(--tone-bad);
  background: var(--tone-bad);
  color: var(--paper);
}
</style>
