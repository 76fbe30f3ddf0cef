<!-- The lab's countdown, with the presenter's controls. -->
<script setup lang="ts">
import { useAgendaTimer } from '../../room/use-agenda-timer.ts'
import { strings } from './strings.ts'

const { slide, minutes } = defineProps<{ slide: number; minutes: number }>()
const { secondsLeft, start, adjust } = useAgendaTimer(() => slide)

function restart(): void {
  if (confirm(strings.timer.confirmRestart(minutes))) start(minutes)
}
</script>

<template>
  <div class="lab-board-timer">
    <span role="timer"><b>{{ Math.ceil((secondsLeft ?? minutes * 60) / 60) }}</b> {{ strings.minutesLeft }}</span>
    <button type="button" class="lab-board-button" @click="adjust(-5)">{{ strings.timer.less }}</button>
    <button type="button" class="lab-board-button" @click="adjust(5)">{{ strings.timer.more }}</button>
    <button type="button" class="lab-board-button" @click="restart">{{ strings.timer.restart }}</button>
  </div>
</template>

<style scoped>
.lab-board-timer {
  display: flex;
  align-items: center;
  gap: 6px;
  white-space: nowrap;
}
span {
  flex: 1;
  margin-right: 8px;
}
b {
  font: 700 34px/1 var(--font-heading);
}
</style>
