<!-- Shrinks its content until it fits, for slides whose text comes from a presenter's plan. -->
<script setup lang="ts">
import { useEventListener, useResizeObserver } from '@vueuse/core'
import { useTemplateRef } from 'vue'

const frame = useTemplateRef('frame')
const content = useTemplateRef('content')

const minZoom = 0.3

function fit(): void {
  if (frame.value === null || content.value === null) return
  const { style } = content.value
  for (let zoom = 1; zoom >= minZoom; zoom -= 0.05) {
    style.zoom = String(zoom)
    const { scrollHeight, clientHeight, scrollWidth, clientWidth } = frame.value
    if (scrollHeight <= clientHeight + 1 && scrollWidth <= clientWidth + 1) return
  }
}

// A hidden slide has no size, so we measure when it appears, and again when its fonts and images have loaded.
useResizeObserver(frame, fit)
useEventListener(document.fonts, 'loadingdone', fit)
</script>

<template>
  <div ref="frame" class="fit-frame" @load.capture="fit">
    <div ref="content"><slot /></div>
  </div>
</template>

<style scoped>
.fit-frame {
  min-height: 0;
  overflow-wrap: break-word;
}
</style>
