<!-- Replays both runs. On the presenter's computer, it can also start a new run with real nodes. -->
<script setup lang="ts">
import { useSlideContext } from '@slidev/client'
import { watch } from 'vue'
import { useLiveRun } from './live-run.ts'

const { run, liveResult, isRunning, errorMessage, canRun, play, rewind, runNow } = useLiveRun()
const { $clicks, $renderContext } = useSlideContext()

// Every window follows the slide's click, so a clicker starts the playback on the projector too.
watch($clicks, (clicks) => {
  if (!['slide', 'presenter'].includes($renderContext.value)) return
  if (clicks > 0) play()
  else rewind()
})
</script>

<template>
  <div class="live-run">
    <span v-if="errorMessage" role="alert">{{ errorMessage }}</span>
    <span v-else>
      {{ run.nodes }} js-libp2p nodes, {{ run.connections }} connections,
      {{ liveResult ? 'just now' : 'recorded earlier' }}
    </span>
    <button type="button" @click="play">Play</button>
    <button v-if="canRun" type="button" :disabled="isRunning" @click="runNow">
      {{ isRunning ? 'Running…' : 'Run it now' }}
    </button>
  </div>
</template>

<style scoped>
.live-run {
  display: flex;
  gap: 16px;
  align-items: center;
  font-size: 24px;
}

.live-run button {
  padding: 6px 18px;
  border: 2px solid var(--tone-good);
  border-radius: var(--radius);
  color: var(--tone-good);
  font-weight: 600;
}

@media (hover: hover), print {
  .live-run:not(:hover, :focus-within) button {
    opacity: 0;
  }
}

.live-run button:disabled {
  border-color: var(--idle);
  color: var(--soft);
}
</style>
