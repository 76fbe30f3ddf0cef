<!--
  Wraps a player component for a third-party page. It isolates styles, matches the page's theme, and loads the
  simulator.
-->
<script setup lang="ts">
import { useIntersectionObserver } from '@vueuse/core'
import { computed, onBeforeUnmount, onMounted, provide, ref, useTemplateRef, watch } from 'vue'
import { strings } from '../../ui/player/strings.ts'
import { isOnDarkGround } from './is-on-dark-ground.ts'
import { prepareSimulator } from './prepare-simulator.ts'
import { viewsOf } from '../../slides/views.ts'
import { provideHost } from '../../ui/page/host.ts'
import { viewsKey } from '../../ui/views/views-key.ts'

const {
  theme,
  simulator,
  isShown = undefined,
} = defineProps<{
  /** `light` or `dark`. By default, the demo matches the host page. */
  theme?: string | undefined
  /** The simulator's URL. By default, it's loaded from the same directory as this script. */
  simulator?: string | undefined
  /** Overrides visibility detection. By default, the demo is active while it's in the viewport. */
  isShown?: boolean | undefined
}>()

const root = useTemplateRef('root')
const probe = useTemplateRef('probe')
const isInView = ref(false)
const isSeen = computed(() => isShown ?? isInView.value)
const isReady = ref(false)
const errorMessage = ref<string>()

const isPageDark = ref(false)
const fixedTheme = computed(() => ['light', 'dark'].find((name) => name === theme?.toLowerCase()))
const isDark = computed(() => (fixedTheme.value === undefined ? isPageDark.value : fixedTheme.value === 'dark'))
provideHost({ isDark })
provide(viewsKey, viewsOf)

/** The host page may animate its theme change, so we check again after this delay. */
const themeTransitionMs = 600
let timer: ReturnType<typeof setTimeout> | undefined

function detectPageTheme(): void {
  isPageDark.value = isOnDarkGround(probe.value!)
}

function onPageThemeChange(): void {
  detectPageTheme()
  clearTimeout(timer)
  timer = setTimeout(detectPageTheme, themeTransitionMs)
}

async function load(): Promise<void> {
  errorMessage.value = undefined
  try {
    await prepareSimulator(simulator)
    isReady.value = true
  } catch (error) {
    errorMessage.value = error instanceof Error ? error.message : String(error)
  }
}

// Nothing is loaded or run until the demo first becomes visible.
useIntersectionObserver(root, (entries) => (isInView.value = entries.at(-1)!.isIntersecting))
watch(
  isSeen,
  (seen) => {
    if (seen && !isReady.value) void load()
  },
  { immediate: true },
)
onMounted(detectPageTheme)
onBeforeUnmount(() => clearTimeout(timer))
</script>

<template>
  <!-- This element inherits the page's text color and has a short transition, so a theme change fires an event. -->
  <i ref="probe" class="probe" aria-hidden="true" @transitionend="onPageThemeChange" />
  <!-- Stop Space and Enter from propagating, so that pressing a button doesn't also trigger the page's shortcuts. -->
  <div
    ref="root"
    class="embed"
    :class="{ dark: isDark, 'has-theme': fixedTheme }"
    @keydown.space.stop
    @keydown.enter.stop
  >
    <slot v-if="isReady" :is-seen="isSeen" />
    <p v-else-if="errorMessage" class="embed-note" role="alert">
      <span>{{ errorMessage }}</span> <button type="button" @click="load">{{ strings.tryAgain }}</button>
    </p>
    <p v-else class="embed-note" role="status">{{ strings.loading }}</p>
  </div>
</template>
