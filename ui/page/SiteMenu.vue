<!-- The navigation menu shared by every page of the site except the slides. -->
<script setup lang="ts">
import { useTemplateRef } from 'vue'
import { siteMenuHtml, type SitePage, siteMenuLabel } from './site-menu.ts'
import { useEscape } from './use-escape.ts'

const { root } = defineProps<{
  /** The relative path from this page to the site root, such as `../`. */
  root: string
  /** The current page, or the section that it belongs to. */
  here: SitePage
}>()

const menu = useTemplateRef('menu')
const more = (): HTMLDetailsElement => menu.value!.querySelector('details')!
function close(): void {
  more().open = false
  more().querySelector('summary')!.focus()
}

useEscape(menu, close, () => more().open)
</script>

<template>
  <nav ref="menu" class="site-menu" :aria-label="siteMenuLabel" v-html="siteMenuHtml(root, here)"></nav>
</template>

<style src="../styles/site-menu.css"></style>
