<script setup lang="ts">
import { computed, onScopeDispose, ref, watchEffect } from 'vue'
import SiteMenu from '../theme/components/SiteMenu.vue'
import LabList from './LabList.vue'
import LabPage from './LabPage.vue'
import { labs } from './labs.ts'
import { siteAddress } from './run-place.ts'
import { shelf } from './shelf.ts'
import { strings } from './strings.ts'

/** The lab's id stands behind the address: `#03-gossip`. */
const wanted = ref(location.hash.slice(1))
const follow = (): void => {
  wanted.value = location.hash.slice(1)
}
addEventListener('hashchange', follow)
onScopeDispose(() => removeEventListener('hashchange', follow))

// Work that couldn't be saved stays in memory after the student leaves its lab.
addEventListener('beforeunload', (event) => {
  if (shelf.unsavedLabs.length > 0) event.preventDefault()
})

/** Within another page of the site, that one has the menu. */
const site = window === window.top ? siteAddress() : undefined

const lab = computed(() => labs.find(({ id }) => id === wanted.value))
watchEffect(() => {
  document.title = lab.value === undefined ? `Peerlab: ${strings.title}` : `${lab.value.title} – Peerlab`
})
</script>

<template>
  <SiteMenu v-if="site" :root="site" here="practice" />
  <LabPage v-if="lab" :key="lab.id" :lab="lab" />
  <LabList v-else />
</template>
