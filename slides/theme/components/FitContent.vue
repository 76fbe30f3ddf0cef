<!-- Shrinks its content until it fits, for slides whose text comes from a presenter's plan. -->
<script setup lang="ts">
import { useTemplateRef } from 'vue'
import { useFit } from '../../../ui/page/use-fit.ts'

const fit = useFit(useTemplateRef('frame'))
</script>

<template>
  <div ref="frame" class="fit-frame" @load.capture="fit">
    <div class="fit-content"><slot /></div>
  </div>
</template>

<style scoped>
.fit-frame {
  min-height: 0;
  overflow-wrap: break-word;
}
.fit-content {
  zoom: var(--fit, 1);
}
</style>
