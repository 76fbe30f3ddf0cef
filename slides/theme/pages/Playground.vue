<script setup lang="ts">
import { scenarios } from '@peerlab/engine'
import { usePreferredReducedMotion } from '@vueuse/core'
import { computed, onBeforeUnmount, ref, useTemplateRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { plainText } from '../../../course/labs/code-spans.ts'
import { labEntry } from '../../../stage/protocol/messages.ts'
import Demo from '../../../ui/demo/Demo.vue'
import SiteMenu from '../../../ui/page/SiteMenu.vue'
import IncidentBoard from '../../../ui/dashboard/IncidentBoard.vue'
import { strings as dashboardStrings } from '../../../ui/dashboard/strings.ts'
import LabDebugger from '../../../ui/debugger/LabDebugger.vue'
import { strings as debuggerStrings } from '../../../ui/debugger/strings.ts'
import { buildRunLink } from '../../../ui/player/run-link.ts'
import { strings } from '../../../ui/player/strings.ts'
import type { Player } from '../../../ui/player/use-player.ts'
import { courseModules } from '../../modules.ts'
import { room } from '../../../ui/room/room-state.ts'
import { groupSimulations, simulationsPath } from './simulations.ts'
import SimulationList from './SimulationList.vue'
import { usePageTitle } from './use-page-title.ts'
import { usePlayground } from './use-playground.ts'

usePageTitle('Playground')

const demo = useTemplateRef('demo')
const {
  scenario,
  link,
  linkText,
  problem,
  remark,
  demoKey,
  debugged,
  showsDashboard,
  hasDashboard,
  dashboardLab,
  openLink,
  selectScenario,
  openFiles,
  isReady,
  debugRun,
  toggleDashboard,
} = usePlayground((): Player | undefined => demo.value?.player)

const groups = computed(() => groupSimulations(isReady.value ? scenarios : [], courseModules))
/** The open scenario's entry in the list. A dropped trace has none. */
const entry = computed(() => groups.value.flatMap((group) => group.simulations).find(({ id }) => id === scenario.value))
const showsList = ref(false)
watch(demoKey, () => (showsList.value = false), { flush: 'sync' })

// A scenario starts playing when it's opened. A replay link stays paused, because it points at a time in the run.
const motion = usePreferredReducedMotion()
watch(
  () => demo.value?.player?.recording.value,
  (recording, previous) => {
    const isOpening = recording !== undefined && previous === undefined && link.value === undefined
    if (isOpening && motion.value !== 'reduce') demo.value!.player.isPlaying.value = true
  },
)

const route = useRoute()
const router = useRouter()
/** The URL for the current run. It's undefined during playback and until the first run finishes. */
const address = computed(() => {
  const player = demo.value?.player
  const isPaused = player?.recording.value !== undefined && !player.isPlaying.value
  return isPaused ? buildRunLink(player, '/playground') : undefined
})

/** Browsers throttle pages that update the URL too often, which dragging the scrubber would do. */
const urlDebounceMs = 400
let timer: ReturnType<typeof setTimeout> | undefined
/** The last URL that we set ourselves, as opposed to one that the user navigated to. */
let lastWrittenUrl = '/playground'

function replaceUrl(next: string): void {
  lastWrittenUrl = next
  void router.replace(next)
}

/** Normalizes a path for comparison, because the router and the browser percent-encode different characters. */
function decodePath(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}

watch(address, (next) => {
  clearTimeout(timer)
  if (next !== undefined) timer = setTimeout(() => replaceUrl(next), urlDebounceMs)
})
onBeforeUnmount(() => clearTimeout(timer))

watch(
  [() => route.fullPath, isReady],
  ([path]) => {
    const wasShowingList = showsList.value
    showsList.value = route.path.replace(/\/$/, '') === simulationsPath
    if (showsList.value) {
      problem.value = undefined
      remark.value = undefined
    }
    if (showsList.value || !isReady.value) return
    if (!wasShowingList && decodePath(path) === decodePath(lastWrittenUrl)) return
    const id = route.path.split('/')[2] ?? ''
    // Ignore the query string if the URL has no scenario, because the query can then only hold tracking parameters.
    if (id === '' && route.hash === '') return
    if (!scenarios.some((each) => each.id === id)) openLink(location.href)
    else if (Object.keys(route.query).length === 0) selectScenario(id)
    else openLink(/[?&;]seed(?:=|%3D)/i.test(path) ? location.href : `peerlab:${id}?seed=1;${path.split(/\?(.*)/)[1]}`)
  },
  { immediate: true },
)
</script>

<template>
  <main
    class="playground"
    :class="{ 'is-list': showsList }"
    @keydown.stop
    @dragover.prevent
    @drop.prevent="openFiles([...$event.dataTransfer!.files])"
  >
    <SiteMenu class="menu" root="./" here="playground" />
    <header>
      <h1>{{ showsList ? strings.allSimulations : (entry?.title ?? strings.playground) }}</h1>
      <form @submit.prevent="openLink(linkText)">
        <input v-model="linkText" :aria-label="strings.pasteLink" :placeholder="strings.pasteLink" spellcheck="false" />
        <button type="submit">{{ strings.open }}</button>
      </form>
      <button v-if="hasDashboard && !debugged && !showsList" type="button" @click="toggleDashboard">
        {{ showsDashboard ? dashboardStrings.close : dashboardStrings.open }}
      </button>
      <button v-if="link?.spec.lab && !debugged && !showsDashboard && !showsList" type="button" @click="debugRun">
        {{ debuggerStrings.open }}
      </button>
      <RouterLink v-if="showsList" to="/playground">{{ strings.drawNetwork }} →</RouterLink>
      <RouterLink v-else :to="simulationsPath">{{ strings.allSimulations }} →</RouterLink>
    </header>
    <p v-if="problem" role="alert">{{ strings.unreadableLink(problem) }}</p>
    <p v-if="remark" role="status">{{ plainText(remark, (code) => code) }}</p>
    <p v-if="!isReady" role="status">{{ strings.loading }}</p>
    <SimulationList v-else-if="showsList" :groups="groups" />
    <div v-else-if="showsDashboard && link" class="stage scrolls">
      <IncidentBoard
        :key="demoKey"
        :spec="link.spec"
        :lab="dashboardLab"
        :code-version="dashboardLab && room.get(labEntry(dashboardLab))"
      />
    </div>
    <div v-else class="stage">
      <LabDebugger v-if="debugged" :key="`debugger ${demoKey}`" :link="debugged">
        <button type="button" class="control" @click="debugged = undefined">{{ debuggerStrings.close }}</button>
      </LabDebugger>
      <Demo
        v-else
        ref="demo"
        :key="demoKey"
        standalone
        :scenario="scenario"
        v-bind="link === undefined ? {} : { link }"
      />
    </div>
  </main>
</template>

<style scoped>
.playground {
  display: flex;
  height: 100vh;
  min-height: 560px;
  flex-direction: column;
  gap: 14px;
  padding: 24px 40px;
  background: var(--paper);
  color: var(--ink);
  font-family: var(--font-text);
  font-size: 19px;
}
.playground.is-list {
  height: auto;
}
.menu {
  flex: none;
  margin-top: -16px;
}
header {
  display: flex;
  gap: 24px;
  align-items: center;
}
h1 {
  margin: 0;
  font-family: var(--font-heading);
  font-size: 34px;
  font-weight: 700;
}
header a {
  color: var(--tone-good);
  white-space: nowrap;
}
input,
button {
  padding: 4px 12px;
  border: 1px solid var(--soft);
  border-radius: 8px;
  background: var(--panel);
  color: var(--ink);
  font: inherit;
}
form {
  display: flex;
  flex: 0 1 380px;
  gap: 8px;
  margin-left: auto;
}
input {
  min-width: 0;
  flex: 1;
}
.stage {
  min-height: 0;
  flex: 1;
}
.scrolls {
  overflow: auto;
}
[role='alert'] {
  margin: 0;
  color: var(--tone-bad);
}
@media (max-width: 900px) {
  .playground {
    height: auto;
    gap: 10px;
    padding: 10px 16px 0;
  }
  header {
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 8px 16px;
  }
  h1 {
    font-size: 26px;
  }
  form {
    flex: 1 1 100%;
    order: 1;
  }
  header a {
    line-height: 44px;
  }
  input,
  button {
    min-height: 44px;
  }
}
</style>
