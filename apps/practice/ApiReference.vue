<script setup lang="ts">
import reference from 'virtual:host-api'
import { useTemplateRef, watchPostEffect } from 'vue'

const { lab, member } = defineProps<{
  lab: string
  /** The entry to scroll to, such as `host.send`. */
  member?: string | undefined
}>()

const entries = reference.uses[lab]?.map((name) => reference.entries[name]).join('')
const html = reference.host + (entries ? `<h2>The lab library</h2><dl>${entries}</dl>` : '')

const root = useTemplateRef('root')
watchPostEffect(() => {
  const terms = [...(root.value?.querySelectorAll('dt') ?? [])]
  const found = terms.find(({ textContent }) => textContent.split(/[^\w.]/)[0] === member)
  for (const entry of terms) entry.classList.toggle('is-target', entry === found)
  // Wait for the drawer to become visible.
  requestAnimationFrame(() => found?.scrollIntoView({ block: 'center' }))
})
</script>

<template>
  <!-- This HTML is safe to insert because it's rendered from our own doc comments at build time. -->
  <article ref="root" class="readme" v-html="html"></article>
</template>
