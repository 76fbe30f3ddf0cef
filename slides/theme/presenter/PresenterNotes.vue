<!-- One slide's speaker notes. The script follows the clicker, and scrolls so that the current beat is in view. -->
<script setup lang="ts">
import { useNav } from '@slidev/client'
import { useSlideInfo } from '@slidev/client/composables/useSlideInfo.ts'
import NoteDisplay from '@slidev/client/internals/NoteDisplay.vue'
import { presenterNotesFontSize } from '@slidev/client/state/index.ts'
import { computed, useTemplateRef } from 'vue'
import { markScript } from '../../../course/decks/script.ts'
import { pendingRun, slideProgress } from '../../../ui/room/clicker.ts'
import RunProgress from '../captions/RunProgress.vue'
import { useScrollToBeat } from '../deck/use-scroll-to-beat.ts'
import { strings } from '../strings.ts'
import './script.css'

const { no } = defineProps<{ no: number }>()

const deck = useNav()
const { info } = useSlideInfo(no)
const html = computed(() => markScript(info.value?.noteHTML ?? '', slideProgress(deck)))
const run = computed(pendingRun)
useScrollToBeat(useTemplateRef<HTMLElement>('root'), [html, presenterNotesFontSize])
</script>

<template>
  <section ref="root" class="presenter-notes" tabindex="0" :aria-label="strings.tabs.notes">
    <div v-if="run" class="script-wait" role="status">
      <RunProgress :run="run" :labels="strings.stage.wait" />
    </div>
    <NoteDisplay
      :note="info?.note"
      :note-html="html"
      :clicks-context="deck.clicksContext.value"
      :style="{ fontSize: `${presenterNotesFontSize}em` }"
    />
  </section>
</template>

<style scoped>
/* It takes no space, so that the script doesn't jump when the run is ready. */
.script-wait {
  position: sticky;
  z-index: 1;
  top: 0;
  display: flex;
  height: 0;
  align-items: start;
  justify-content: end;
}

.script-wait .run-progress {
  margin: 0;
  padding: 2px 12px 6px;
  border: 2px solid var(--tone-bad);
  border-radius: 8px;
  background: var(--panel);
  color: var(--tone-bad);
  font-weight: 600;
}
</style>
