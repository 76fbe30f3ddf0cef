<!-- Back, Next, and the buttons for the slide's demo or vote. The Next button always says what it will do. -->
<script setup lang="ts">
import { useNav } from '@slidev/client'
import { computed } from 'vue'
import VoteControls from '../../../ui/votes/VoteControls.vue'
import { nextStep, previousStep, questionOn } from '../../../ui/room/clicker.ts'
import { currentDemo as demo } from '../../../ui/demo/presented/use-presented-demo.ts'
import DemoButtons from '../../../ui/demo/presented/DemoButtons.vue'
import VolunteerSelect from '../../../ui/demo/presented/VolunteerSelect.vue'
import RaisedHands from './RaisedHands.vue'
import { strings } from '../strings.ts'
import { correctAnswerOf } from '../../../stage/protocol/question-kinds.ts'

const deck = useNav()
const next = computed(() => nextStep(deck))
const previous = computed(() => previousStep(deck))
const question = computed(() => questionOn(deck))
const isFinished = computed(() => next.value.label === strings.steps.nextSlide && !deck.hasNext.value)
const played = computed(() => (demo.value ? demo.value.player.readout.value / (demo.value.player.end.value || 1) : 0))
</script>

<template>
  <nav class="step-controls">
    <RaisedHands v-if="question" :question="question" />
    <div class="slide-actions">
      <VoteControls v-if="question && correctAnswerOf(question) === undefined" :question="question.id" />
      <template v-else-if="demo">
        <button
          type="button"
          class="theme-button toggle-play"
          :style="{ '--played': played }"
          @click="demo.togglePlay()"
        >
          {{ demo.player.isPlaying.value ? strings.demo.pause : strings.demo.play }}
        </button>
        <DemoButtons />
      </template>
    </div>
    <button type="button" class="theme-button step-back" @click="previous.run()">
      {{ previous.label === strings.steps.rewind ? previous.label : strings.steps.back }}
    </button>
    <button type="button" class="theme-button step-next" :disabled="isFinished" @click="next.run()">
      <b>{{ strings.steps.next }}</b> <span>{{ isFinished ? strings.lastSlide : next.label }}</span>
    </button>
    <VolunteerSelect v-if="demo?.player.lab.value" :lab="demo.player.lab.value" />
  </nav>
</template>
