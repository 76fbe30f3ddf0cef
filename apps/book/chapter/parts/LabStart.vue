<!-- Opens a lab in the whole window, even if the chapter is showing in a lab's drawer. -->
<script setup lang="ts">
import { labAddress } from '../../addresses.ts'
import { strings } from '../../strings.ts'

const { lab } = defineProps<{ lab: string }>()
</script>

<template>
  <div class="lab-start">
    <p class="needs-script screen-only">
      <a class="button is-main" :href="labAddress(lab)" target="_top">{{ strings.openLab(lab) }}</a>
    </p>
    <details>
      <summary>{{ strings.useTerminal }}</summary>
      <pre tabindex="0"><code>npx peerlab lab watch {{ lab }}</code></pre>
    </details>
  </div>
</template>

<style scoped>
a {
  display: inline-flex;
  align-items: center;
  text-decoration: none;
}
</style>
