<!-- The projector during a lab. It shows no names, failures, or seconds. -->
<script setup lang="ts">
import { computed } from 'vue'
import { labTrackEntry } from '../../../stage/protocol/lab-board.ts'
import { room } from '../../room/room-state.ts'
import { tasksOf, titleOfLab } from '../labs.ts'
import { useLabLink } from '../use-lab-link.ts'
import DotTrack from './DotTrack.vue'
import { strings } from './strings.ts'
import './projector.css'

const { lab } = defineProps<{
  lab: string
  /** Omitted if the lab has no countdown. */
  time?: { readonly secondsLeft: number; readonly totalSeconds: number } | undefined
}>()

const text = strings.projector
const title = titleOfLab(lab) ?? lab
const coreTasks = tasksOf(lab).filter(({ tier }) => tier !== 'stretch')
const link = useLabLink(lab)
const track = computed(() => room.get(labTrackEntry(lab)))
const heading = computed(() => {
  if (track.value === undefined) return strings.labName(title)
  return track.value.tasksPassed === 0 ? text.firstTask : text.total(track.value.tasksPassed)
})
</script>

<template>
  <div class="lab-screen">
    <header>
      <div>
        <h1>{{ heading }}</h1>
        <p v-if="track">
          <b>{{ strings.labName(title) }}.</b> <span>{{ track.dots ? text.dots : '' }} {{ text.stuck }}&nbsp;</span>
          <b>{{ text.ask }}</b>.
        </p>
        <p v-else>{{ text.privacy }}</p>
      </div>
      <div v-if="time" class="time-left" role="timer">
        <strong v-if="time.secondsLeft === 0">{{ strings.timeUp }}</strong>
        <template v-else><b>{{ Math.ceil(time.secondsLeft / 60) }}</b> <span>{{ strings.minutesLeft }}</span></template>
        <i :style="{ '--left': `${(100 * time.secondsLeft) / time.totalSeconds}%` }" />
      </div>
    </header>
    <div v-if="!track" class="invitation">
      <div>
        <span>{{ text.join }}</span>
        <a :href="link.url" target="_blank"><b>{{ link.host }}</b><span>/{{ link.path }}</span></a>
        <slot name="controls" />
      </div>
      <img v-if="link.qrCode" :src="link.qrCode" :alt="text.qrCode" />
    </div>
    <div v-else-if="track.dots" class="track">
      <DotTrack :stops="track.stops" :dots="track.dots" />
      <div class="stops" :class="{ 'is-crowded': track.stops.length > 7 }">
        <div v-for="(name, i) of track.stops" :key="i">
          <span v-if="i < track.stops.length - 1" class="chevron">{{ i + 1 }}</span>
          <span v-else class="chevron is-goal">
            <svg viewBox="0 0 20 26" aria-hidden="true"><path d="M0 0h20l-5 7l5 7H3v12H0z" /></svg>
          </span>
          <span>{{ name }}</span>
        </div>
      </div>
    </div>
    <div v-else class="task-list" role="list">
      <div v-for="(task, i) of coreTasks" :key="task.id" role="listitem">
        <span class="chevron">{{ i + 1 }}</span> <span>{{ task.title }}</span>
      </div>
    </div>
    <footer>
      <template v-if="track">
        <span>{{ text.join }}</span>
        <a :href="link.url" target="_blank"><b>{{ link.host }}</b><span>/{{ link.path }}</span></a>
      </template>
      <span>{{ text.run }}</span>
      <code><span v-for="command of link.commands" :key="command">{{ command }}</span></code>
    </footer>
  </div>
</template>

<style scoped>
.time-left {
  min-width: 186px;
  flex: none;
  font-size: 30px;
  line-height: 66px;
  text-align: right;
}
.time-left b {
  margin-right: 8px;
  font: 700 64px/1 var(--font-heading);
}
.time-left i {
  display: block;
  height: 12px;
  border-radius: 6px;
  background: linear-gradient(90deg, var(--ink) var(--left), var(--hairline) 0);
}
.track,
.task-list,
.invitation {
  display: flex;
  min-height: 0;
  flex: 1;
}
.track {
  flex-direction: column;
  justify-content: end;
  padding-bottom: 20px;
}
.stops {
  display: grid;
  font-size: 28px;
  font-weight: 700;
  grid-auto-columns: minmax(0, 1fr);
  grid-auto-flow: column;
  text-align: center;
}
.stops.is-crowded {
  font-size: 24px;
  line-height: 1.1;
}
.chevron {
  display: grid;
  height: 40px;
  background: color-mix(in srgb, var(--hairline) 70%, var(--paper));
  clip-path: polygon(0 0, calc(100% - 14px) 0, 100% 50%, calc(100% - 14px) 100%, 0 100%, 14px 50%);
  font-size: 26px;
  font-weight: 700;
  place-items: center;
}
.stops .chevron {
  margin: 0 -3px 10px;
}
.is-goal {
  background: var(--ink);
}
.is-goal svg {
  height: 26px;
  fill: var(--paper);
}
.task-list {
  flex-direction: column;
  justify-content: center;
}
.task-list > div {
  display: grid;
  min-height: 0;
  flex: 0 1 60px;
  align-items: center;
  gap: 20px;
  grid-template-columns: 76px 1fr;
  line-height: 1.05;
}
.invitation {
  align-items: center;
  justify-content: space-between;
  gap: 32px;
}
.lab-screen a {
  border: 0;
  color: inherit;
  font-family: var(--font-mono);
  overflow-wrap: anywhere;
}
.invitation a {
  display: block;
  font-size: 50px;
}
.invitation b {
  display: block;
  font-size: 64px;
}
.invitation img {
  width: 300px;
  border-radius: var(--radius);
}
footer {
  display: grid;
  align-items: baseline;
  font-size: 24px;
  gap: 6px 28px;
  grid-template-columns: max-content 1fr;
}
footer a {
  font-size: 34px;
}
footer code {
  display: grid;
  font-family: var(--font-mono);
}
footer > span,
.invitation div > span {
  color: var(--soft);
}
</style>
