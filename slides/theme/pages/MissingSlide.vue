<!-- Replaces Slidev's 404 page, which would take the module's number in an id for a slide's number. -->
<script setup lang="ts">
import { useRoute } from 'vue-router'
import SiteMenu from '../../../ui/page/SiteMenu.vue'
import { strings } from '../strings.ts'

const route = useRoute()
</script>

<template>
  <div class="missing-slide">
    <SiteMenu root="./" here="slides" />
    <main>
      <h1>{{ strings.missing.title }}</h1>
      <p>{{ strings.missing.reason([route.params['pathMatch']].flat().join('/')) }}</p>
      <!-- A new page load follows the session, where a route change would move it to the first slide. -->
      <a href="./">{{ strings.missing.back }}</a>
    </main>
  </div>
</template>

<style scoped>
.missing-slide {
  padding: 0 clamp(16px, 3vw, 40px);
  color: var(--ink);
  font: 22px/1.8 var(--font-text);
  overflow-wrap: anywhere;
}
h1 {
  margin-top: 48px;
  font: 700 40px/1.5 var(--font-heading);
}
main a {
  color: var(--tone-good);
  text-decoration: underline;
}
</style>
