<!-- The lab or break that's under way, with its countdown, or the closing slide's links. -->
<script setup lang="ts">
import { directionOf } from '../../shared/text-direction.ts'
import { formatClock } from '../../course/decks/timetable.ts'
import { practicePath, type Activity } from '../../stage/protocol/messages.ts'
import CommandWords from '../../ui/labs/CommandWords.vue'
import { labCommands } from '../../ui/labs/use-lab-link.ts'
import { shortAddress } from '../../ui/room/short-address.ts'
import { useAgendaTimer } from '../../ui/room/use-agenda-timer.ts'
import { strings } from './strings.ts'

const { activity } = defineProps<{ activity: Activity }>()
const { secondsLeft } = useAgendaTimer(() => activity.slide)
const session = shortAddress(location.origin)
</script>

<template>
  <section>
    <h1 :dir="directionOf(activity.title)">{{ activity.title }}</h1>
    <b v-if="secondsLeft !== undefined" role="timer">{{
      secondsLeft === 0 ? strings.left(0) : formatClock(secondsLeft)
    }}</b>
    <template v-if="activity.lab">
      <p><a :href="`/${practicePath(activity.lab)}`" target="_blank">{{ strings.openLab }}</a></p>
      <p>
        {{ strings.runLab }}
        <code v-for="command of labCommands(activity.lab, session)" :key="command"><CommandWords :command /></code>
      </p>
    </template>
    <p v-for="{ path, title, text } of activity.links" :key="path" class="next-step">
      <a :href="`/${path}`" target="_blank">{{ title }}</a>
      <span>{{ text }}</span>
    </p>
  </section>
</template>

<style scoped>
h1 {
  font-size: 26px;
}
b {
  font-size: 56px;
  font-variant-numeric: tabular-nums;
}
.next-step a {
  display: block;
  padding-block: 8px;
  font-size: 22px;
  font-weight: 700;
}
code {
  display: block;
}
</style>
