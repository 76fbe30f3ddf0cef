<!--
  Replaces Slidev's presenter view. On a laptop, the notes get a column of their own, which nothing covers. On a phone,
  the same page is the remote, with tabs above a large Next button.
-->
<script setup lang="ts">
import DrawingControls from '@slidev/addon-drawing/client/DrawingControls.vue'
import { useNav } from '@slidev/client'
import { createFixedClicks } from '@slidev/client/composables/useClicks.ts'
import { useWakeLock } from '@slidev/client/composables/useWakeLock.ts'
import Goto from '@slidev/client/internals/Goto.vue'
import QuickOverview from '@slidev/client/internals/QuickOverview.vue'
import SlideContainer from '@slidev/client/internals/SlideContainer.vue'
import SlidesShow from '@slidev/client/internals/SlidesShow.vue'
import SlideWrapper from '@slidev/client/internals/SlideWrapper.vue'
import { registerShortcuts } from '@slidev/client/logic/shortcuts.ts'
import { decreasePresenterFontSize, increasePresenterFontSize } from '@slidev/client/state/index.ts'
import { computed, ref, watch } from 'vue'
import { parameterValue } from '../../../recording/controls.ts'
import { helpQueueEntry } from '../../../stage/protocol/lab-board.ts'
import { addressEntry, audienceQuestionsEntry, invitationEntry } from '../../../stage/protocol/messages.ts'
import DemoControl from '../../../ui/demo/DemoControl.vue'
import BoardLink from '../../../ui/labs/board/BoardLink.vue'
import PresenterBoard from '../../../ui/labs/board/PresenterBoard.vue'
import { isServerDown } from '../../../ui/room/connect-to-stage.ts'
import { room } from '../../../ui/room/room-state.ts'
import { isServed } from '../../../ui/room/served.ts'
import { currentDemo as demo } from '../../../ui/demo/presented/use-presented-demo.ts'
import { sharedLabs, stopSharing } from '../../../ui/demo/presented/use-volunteers.ts'
import SlideThumbnail from '../deck/SlideThumbnail.vue'
import PresenterNotes from './PresenterNotes.vue'
import PresenterTools from './PresenterTools.vue'
import ScheduleStatus from './ScheduleStatus.vue'
import StepControls from './StepControls.vue'
import { strings } from '../strings.ts'
import { useLabBoard } from './use-lab-board.ts'
import { usePointer } from './use-pointer.ts'
import { usePresence } from './use-presence.ts'
import './presenter.css'
import './remote.css'

registerShortcuts()
useWakeLock()
usePresence()

const { slides, currentSlideNo } = useNav()
const { isPointing, handlers: pointerHandlers } = usePointer()
const { boards, board, step, openLab } = useLabBoard()

/** We preview the next slide rather than the next click, because a second copy of this slide would run its demo too. */
const upNext = computed(() => slides.value[currentSlideNo.value])
const upNextClicks = computed(() => createFixedClicks(upNext.value))

/** Only the remote has tabs. */
const tab = ref<keyof typeof strings.tabs>('notes')
watch([currentSlideNo, () => room.get(invitationEntry)], () => (tab.value = 'notes'))
const openQuestions = computed(() => {
  const unanswered = (room.get(audienceQuestionsEntry) ?? []).filter(({ isAnswered }) => !isAnswered)
  return unanswered.length + (room.get(helpQueueEntry) ?? []).length
})

const sharingNotice = computed(() => (sharedLabs().length > 0 ? strings.stillShared(sharedLabs()) : undefined))

function setParameter(name: string, value: unknown): void {
  demo.value?.touch()
  const target = demo.value?.beats ?? demo.value?.player
  target?.setParameter(name, value)
}
</script>

<template>
  <main class="slidev-presenter" :data-tab="tab" :aria-label="strings.title" :inert="board !== undefined">
    <p v-if="isServerDown" class="presenter-alert" role="alert">
      <b>{{ strings.serverDown }}</b> {{ strings.serverDownFix }}
    </p>
    <p v-else-if="sharingNotice" class="presenter-alert is-notice" role="status">
      <span>{{ sharingNotice }}</span>
      <button type="button" @click="stopSharing">{{ strings.stopSharing }}</button>
    </p>
    <div class="presenter-slide" :class="{ 'is-pointing': isPointing }" v-bind="pointerHandlers">
      <SlideContainer is-main><SlidesShow render-context="presenter" /></SlideContainer>
    </div>
    <ScheduleStatus class="presenter-schedule" />
    <div class="presenter-tabs">
      <button
        v-for="(label, name) of strings.tabs"
        :key="name"
        type="button"
        :aria-pressed="tab === name"
        @click="tab = name"
      >
        <span>{{ label }}</span>
        <b v-if="name === 'audience' && openQuestions > 0" :title="strings.openQuestions(openQuestions)">{{
          openQuestions
        }}</b>
      </button>
    </div>
    <PresenterNotes :key="currentSlideNo" :no="currentSlideNo" />
    <StepControls />
    <aside class="presenter-next" :aria-label="strings.upNext">
      <template v-if="upNext">
        <div class="presenter-preview" inert>
          <SlideContainer>
            <SlideThumbnail :key="upNext.no" :no="upNext.no">
              <SlideWrapper :route="upNext" :clicks-context="upNextClicks" render-context="previewNext" />
            </SlideThumbnail>
          </SlideContainer>
        </div>
        <p>{{ strings.upNext }}</p>
      </template>
    </aside>
    <!-- Every RoomNote teleports itself here. -->
    <section id="audience-panel" :aria-label="strings.tabs.audience">
      <BoardLink v-for="each of boards" :key="each.lab" :board="each" @click="openLab = each.lab" />
      <p v-if="room.get(addressEntry) === undefined" class="presenter-hint">
        {{ isServed ? strings.notShared : strings.oneBrowser }}
      </p>
    </section>
    <footer class="presenter-more">
      <DrawingControls class="presenter-pen" />
      <div v-if="demo && tab === 'slide'" class="presenter-parameters">
        <DemoControl
          v-for="{ name, parameter, range } of demo.controls?.value"
          :key="name"
          v-bind="{ name, parameter, range }"
          :value="parameterValue(demo.player.spec.value, name)"
          @change="setParameter(name, $event)"
        />
      </div>
      <PresenterTools v-model:is-pointing="isPointing">
        <button type="button" :aria-label="strings.tools.smaller" @click="decreasePresenterFontSize()">A−</button>
        <button type="button" :aria-label="strings.tools.larger" @click="increasePresenterFontSize()">A+</button>
      </PresenterTools>
    </footer>
  </main>
  <PresenterBoard
    v-if="board"
    :key="board.lab"
    v-bind="{ board, step }"
    :alert="isServerDown ? `${strings.serverDown} ${strings.serverDownFix}` : sharingNotice"
    @close="openLab = undefined"
  />
  <Goto />
  <QuickOverview />
</template>
