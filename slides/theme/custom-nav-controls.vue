<!--
  Extends Slidev's controls. A slide is small on a phone, so the space below it links to the mobile-friendly pages.
-->
<script setup lang="ts">
import { offeredPlans } from '../../ui/room/offered-plans.ts'
import { strings } from './strings.ts'

/** Only a production build includes the practice site. */
const isBuilt = import.meta.env.PROD
</script>

<template>
  <a
    v-if="offeredPlans.length > 0"
    class="slidev-icon-btn"
    href="./"
    :title="strings.start.home"
    :aria-label="strings.start.home"
  >
    <div class="i-carbon:home" />
  </a>
  <div class="for-phones">
    <RouterLink to="/playground">{{ strings.overview.playground }}</RouterLink>
    <RouterLink to="/glossary">{{ strings.overview.glossary }}</RouterLink>
    <RouterLink to="/systems">{{ strings.overview.systems }}</RouterLink>
    <a v-if="isBuilt" href="./practice/index.html">{{ strings.overview.labs }}</a>
  </div>
</template>
