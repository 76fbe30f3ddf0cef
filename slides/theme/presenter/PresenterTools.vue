<!-- The tools that a presenter needs only now and then. -->
<script setup lang="ts">
import { useDrawings, useNav } from '@slidev/client'
import { toggleOverview } from '@slidev/client/state/index.ts'
import {
  addressEntry,
  blackoutEntry,
  captionsEntry,
  drawingShownEntry,
  invitationEntry,
} from '../../../stage/protocol/messages.ts'
import { room } from '../../../ui/room/room-state.ts'
import { hasCaptions } from '../captions/use-captions.ts'
import { scheduleClock } from './schedule-clock.ts'
import { selectionQuery } from '../deck/choose-slides.ts'
import { isProjectorDark, toggleDarkMode } from '../deck/share-dark-mode.ts'
import { strings } from '../strings.ts'

const isPointing = defineModel<boolean>('isPointing', { required: true })
const { slides, currentSlideNo, clicks } = useNav()
const { drawingEnabled } = useDrawings()

const isOn = (entry: string): boolean => room.get(entry) === true
const toggle = (entry: string): void => room.say(entry, !isOn(entry))

function resetSchedule(): void {
  if (!confirm(strings.schedule.confirmRestart)) return
  scheduleClock.restartAt(currentSlideNo.value, slides.value)
  scheduleClock.clearCountdowns(currentSlideNo.value, slides.value)
}
</script>

<template>
  <div class="presenter-tools" role="group" :aria-label="strings.tools.label">
    <button type="button" @click="toggleOverview()">{{ strings.tools.overview }}</button>
    <button
      v-if="room.get(addressEntry)"
      type="button"
      :aria-pressed="isOn(invitationEntry)"
      @click="toggle(invitationEntry)"
    >
      {{ strings.tools.code }}
    </button>
    <button type="button" :aria-pressed="isOn(blackoutEntry)" @click="toggle(blackoutEntry)">
      {{ strings.tools.blackout }}
    </button>
    <button v-if="hasCaptions" type="button" :aria-pressed="isOn(captionsEntry)" @click="toggle(captionsEntry)">
      {{ strings.captions.title }}
    </button>
    <button type="button" :aria-pressed="drawingEnabled" @click="drawingEnabled = !drawingEnabled">
      {{ strings.tools.pen }}
    </button>
    <button type="button" @click="toggle(drawingShownEntry)">{{ strings.tools.network }}</button>
    <button type="button" :aria-pressed="isPointing" @click="isPointing = !isPointing">
      {{ strings.tools.pointer }}
    </button>
    <button type="button" :aria-pressed="isProjectorDark()" @click="toggleDarkMode">{{ strings.tools.dark }}</button>
    <button v-if="scheduleClock.startMs()" type="button" @click="resetSchedule">{{ strings.schedule.restart }}</button>
    <slot />
    <RouterLink
      :to="{ path: `/${currentSlideNo}`, query: { ...selectionQuery, clicks: clicks || undefined } }"
      target="_blank"
      >{{ strings.tools.projector }}</RouterLink
    >
  </div>
</template>
