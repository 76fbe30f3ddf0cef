<!-- Between somebody's page and a part of the player: its own style, the page's light or dark, and the simulator. -->
<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, provide, ref, useTemplateRef, watch } from 'vue'
import { strings } from '../theme/player/strings.ts'
import { isOnDarkGround } from './is-on-dark-ground.ts'
import { isOnDark } from './no-slides.ts'
import { prepareSimulator } from './prepare-simulator.ts'

const {
  theme,
  simulator,
  isShown = undefined,
} = defineProps<{
  /** `light` or `dark`; default: as the page is. */
  theme?: string | undefined
  /** Where the simulator is, if not beside this script. */
  simulator?: string | undefined
  /** Default: when somebody can see it. */
  isShown?: boolean | undefined
}>()

const root = useTemplateRef('root')
const probe = useTemplateRef('probe')
const isInView = ref(false)
const isSeen = computed(() => isShown ?? isInView.value)
const isReady = ref(false)
const problem = ref<string>()

const isPageDark = ref(false)
const fixedTheme = computed(() => ['light', 'dark'].find((name) => name === theme?.toLowerCase()))
const isDark = computed(() => (fixedTheme.value === undefined ? isPageDark.value : fixedTheme.value === 'dark'))
provide(isOnDark, isDark)

/** A page may fade from light to dark for so long, in ms. */
const fadingTime = 600
let timer: ReturnType<typeof setTimeout> | undefined

function lookAtPage(): void {
  isPageDark.value = isOnDarkGround(probe.value!)
}

function lookAgain(): void {
  lookAtPage()
  clearTimeout(timer)
  timer = setTimeout(lookAtPage, fadingTime)
}

async function load(): Promise<void> {
  problem.value = undefined
  try {
    await prepareSimulator(simulator)
    isReady.value = true
  } catch (error) {
    problem.value = error instanceof Error ? error.message : String(error)
  }
}

/** Nothing is loaded, and nothing runs, before somebody sees it. */
const seeing = new IntersectionObserver((entries) => (isInView.value = entries.at(-1)!.isIntersecting))
watch(
  isSeen,
  (seen) => {
    if (seen && !isReady.value) void load()
  },
  { immediate: true },
)
onMounted(() => {
  lookAtPage()
  seeing.observe(root.value!)
})
onBeforeUnmount(() => {
  clearTimeout(timer)
  seeing.disconnect()
})
</script>

<template>
  <!-- Its colour is that of the page's text. A change takes a moment, and is then told. -->
  <i ref="probe" class="probe" aria-hidden="true" @transitionend="lookAgain" />
  <!-- A page must not take the keys that press a button here for its own. -->
  <div
    ref="root"
    class="embed"
    :class="{ dark: isDark, 'has-theme': fixedTheme }"
    @keydown.space.stop
    @keydown.enter.stop
  >
    <slot v-if="isReady" :is-seen="isSeen" />
    <p v-else-if="problem" class="embed-note" role="alert">
      <span>{{ problem }}</span> <button type="button" @click="load">{{ strings.tryAgain }}</button>
    </p>
    <p v-else class="embed-note" role="status">{{ strings.loading }}</p>
  </div>
</template>
