<!-- The same on every page of the site beside the slides. -->
<script setup lang="ts">
import { sitePages, type SitePage } from '../site-menu.ts'
import { strings } from '../strings.ts'

defineProps<{
  /** The site's root, as this page finds it: `../`. */
  root: string
  /** The page that is shown, or what it belongs to. */
  here: SitePage
}>()
</script>

<template>
  <nav class="site-menu" :aria-label="strings.siteMenu">
    <a
      v-for="{ id, path, name } of sitePages"
      :key="id"
      :href="root + path"
      :aria-current="id === here ? 'page' : undefined"
    >
      {{ name }}
    </a>
  </nav>
</template>

<style scoped src="../styles/site-menu.css"></style>
