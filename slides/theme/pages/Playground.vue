<script setup lang="ts">
import { readLink, scenarios, type RunLink } from '@peerlab/engine'
import { computed, onBeforeUnmount, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import Demo from '../components/Demo.vue'
import SiteMenu from '../components/SiteMenu.vue'
import { linkOf } from '../player/link-of.ts'
import { loadServedScenario, scenarioProblem } from '../player/own-scenarios.ts'
import { loadTrace } from '../player/load-trace.ts'
import { strings } from '../player/strings.ts'

/** Any scenario, `/playground/gossip`, or the run of a link, `/playground/gossip?seed=7`. */
const scenario = ref('gossip')
const link = shallowRef<RunLink>()
const text = ref('')
const problem = ref<string>()
/** What is wrong with files that were dropped, or what was left out of them. */
const remark = ref<string>()
/** A new run is a new demo: nothing of the old one stays. */
const shown = ref(0)

function show(address: string): void {
  text.value = address
  try {
    const read = readLink(address)
    problem.value = undefined
    remark.value = undefined
    link.value = read
    scenario.value = read.spec.scenario
    shown.value++
  } catch (error) {
    problem.value = scenarioProblem ?? (error instanceof Error ? error.message : String(error))
  }
}

function choose(id: string): void {
  scenario.value = id
  link.value = undefined
  problem.value = undefined
  remark.value = undefined
  shown.value++
}

/** Traces of a real network: see `peerlab trace`. */
async function openFiles(files: readonly File[]): Promise<void> {
  if (files.length === 0) return
  remark.value = strings.readingTrace
  try {
    const { id, remarks } = await loadTrace(files)
    choose(id)
    remark.value = remarks.length === 0 ? undefined : `${remarks.join('. ')}.`
  } catch (error) {
    remark.value = strings.unreadableTrace(error instanceof Error ? error.message : String(error))
  }
}

/** Whether the scenario is there that the server was started with. */
const isReady = ref(false)
void loadServedScenario().then(() => (isReady.value = true))

const [route, router] = [useRoute(), useRouter()]
const demo = useTemplateRef('demo')
/** What the address is to say: nothing new while the first run is made, or while one plays. */
const address = computed(() => {
  const player = demo.value?.player
  const isStill = player?.recording.value !== undefined && !player.isPlaying.value
  return isStill ? linkOf(player, '/playground') : undefined
})
/** In ms. Browsers refuse a page that changes its address all the time, as a drag of the time would. */
const restTime = 400
let timer: ReturnType<typeof setTimeout> | undefined
/** The address that was made here, and not opened. */
let own = '/playground'

function follow(next: string): void {
  own = next
  void router.replace(next)
}

/** The router writes some characters in another way, and browsers others. */
function plain(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}

watch(address, (next) => {
  clearTimeout(timer)
  if (next !== undefined) timer = setTimeout(() => follow(next), restTime)
})
onBeforeUnmount(() => clearTimeout(timer))

watch(
  [() => route.fullPath, isReady],
  ([path]) => {
    if (!isReady.value || plain(path) === plain(own)) return
    const id = route.path.split('/')[2] ?? ''
    // Without a scenario there's nothing for a query to configure: it can only hold tracking parameters.
    if (id === '' && route.hash === '') return
    if (!scenarios.some((each) => each.id === id)) show(location.href)
    else if (Object.keys(route.query).length === 0) choose(id)
    else show(/[?&;]seed(?:=|%3D)/i.test(path) ? location.href : `peerlab:${id}?seed=1;${path.split(/\?(.*)/)[1]}`)
  },
  { immediate: true },
)
</script>

<template>
  <main class="playground" @keydown.stop @dragover.prevent @drop.prevent="openFiles([...$event.dataTransfer!.files])">
    <SiteMenu class="menu" root="./" here="playground" />
    <header>
      <h1>{{ strings.playground }}</h1>
      <label>
        {{ strings.scenario }}
        <select :value="scenario" @change="choose(($event.target as HTMLSelectElement).value)">
          <option v-for="each in isReady ? scenarios : []" :key="each.id" :value="each.id">{{ each.title }}</option>
        </select>
      </label>
      <form @submit.prevent="show(text)">
        <input v-model="text" :aria-label="strings.pasteLink" :placeholder="strings.pasteLink" spellcheck="false" />
        <button type="submit">{{ strings.open }}</button>
      </form>
    </header>
    <p v-if="problem" role="alert">{{ strings.unreadableLink(problem) }}</p>
    <p v-if="remark" role="status">{{ remark }}</p>
    <p v-if="!isReady" role="status">{{ strings.loading }}</p>
    <div v-else class="stage">
      <Demo ref="demo" :key="shown" standalone :scenario="scenario" v-bind="link === undefined ? {} : { link }" />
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
select,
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
  flex: 1;
  gap: 8px;
}
input {
  min-width: 0;
  flex: 1;
}
.stage {
  min-height: 0;
  flex: 1;
}
[role='alert'] {
  margin: 0;
  color: var(--tone-b);
}
@media (max-width: 900px) {
  .playground {
    height: auto;
    gap: 10px;
    padding: 10px 16px 0;
  }
  header {
    flex-wrap: wrap;
    gap: 8px 16px;
  }
  h1 {
    font-size: 26px;
  }
  /* The word has no room, and is still the list's name. */
  label {
    flex: 1 1 180px;
    font-size: 0;
  }
  select {
    width: 100%;
    font-size: 19px;
  }
  form {
    flex-basis: 200px;
  }
  select,
  input,
  button {
    min-height: 44px;
  }
}
</style>
