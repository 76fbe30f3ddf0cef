<!-- All labs in the order of the course, and how far the reader is in each. -->
<script setup lang="ts">
import { computed, onScopeDispose, ref } from 'vue'
import { courseModules } from '../modules.ts'
import LabMark from '../theme/components/LabMark.vue'
import { further, terminalLabs } from '../theme/progress/terminal-labs.ts'
import FilePicker from './FilePicker.vue'
import { download } from './files.ts'
import type { FilesByLab } from './hand-in.ts'
import { labs } from './labs.ts'
import { siteAddress } from './run-place.ts'
import { shelf } from './shelf.ts'
import { strings } from './strings.ts'
import { haveSameText, replaceFiles, withStarter, type Work } from './work.ts'

const works = ref(readWorks())
const news = ref('')
const isKept = ref(shelf.unsavedLabs.length === 0)

const refresh = (): void => void (works.value = readWorks())
addEventListener('storage', refresh)
onScopeDispose(() => removeEventListener('storage', refresh))

const inTerminal = ref<Awaited<ReturnType<typeof terminalLabs>>>({})
const site = siteAddress()
if (site !== undefined) void terminalLabs(site).then((labs) => (inTerminal.value = labs))

function readWorks(): { readonly [lab: string]: Work } {
  return Object.fromEntries(
    labs.flatMap(({ id, starter }) => {
      const work = shelf.read(id)
      return work === undefined ? [] : [[id, withStarter(work, starter)] as const]
    }),
  )
}

const rows = computed(() =>
  labs.map((lab) => {
    const { graded, tasks } = lab
    const done = tasks.filter(({ id }) => works.value[lab.id]?.passed.includes(id))
    const sum = (some: typeof tasks): number => some.reduce((total, { points }) => total + points, 0)
    const progress = {
      passed: done.length,
      tasks: tasks.length,
      ...(graded ? { points: sum(done), maxPoints: sum(tasks) } : {}),
    }
    const module = courseModules.find(({ id }) => id === lab.module)?.title
    const about = [module, strings.list.minutes(lab.minutes), ...(graded ? [] : [strings.list.notGraded])].join(', ')
    return { ...lab, progress: further(progress, inTerminal.value[lab.id]), about }
  }),
)

function load(found: FilesByLab): void {
  const outcome = { loaded: [] as string[], replaced: [] as string[], skipped: [] as string[] }
  for (const { id, starter } of labs.filter((lab) => lab.id in found)) {
    const work = withStarter(shelf.read(id), starter)
    const files = { ...work.files, ...found[id] }
    // An archive of the whole course has a starter for every lab that the student didn't do there.
    if (haveSameText(files, starter)) {
      outcome.skipped.push(id)
      continue
    }
    const updated = replaceFiles(work, files, starter)
    shelf.write(id, updated)
    outcome.loaded.push(id)
    if (updated.before === work.files) outcome.replaced.push(id)
  }
  isKept.value = shelf.unsavedLabs.length === 0
  refresh()
  news.value = (['loaded', 'replaced', 'skipped'] as const)
    .flatMap((kind) => (outcome[kind].length === 0 ? [] : strings.list[kind](outcome[kind])))
    .join(' ')
}

function downloadAll(): void {
  download('peerlab-labs', Object.fromEntries(Object.entries(readWorks()).map(([lab, { files }]) => [lab, files])))
}
</script>

<template>
  <main class="lab-list">
    <h1>{{ strings.title }}</h1>
    <p class="intro">{{ strings.list.intro }}</p>
    <ul>
      <li v-for="lab of rows" :key="lab.id">
        <a :href="`#${lab.id}`">{{ lab.title }}</a>
        <span class="soft about">
          {{ lab.about }}
        </span>
        <LabMark :progress="lab.progress" />
      </li>
    </ul>
    <div class="files">
      <button type="button" class="button" :disabled="Object.keys(works).length === 0" @click="downloadAll">
        {{ strings.list.download }}
      </button>
      <FilePicker :labs="labs" :label="strings.list.load" @load="load" @trouble="news = $event" />
      <span class="soft" role="status">
        {{ news || (Object.keys(works).length === 0 ? strings.list.nothingYet : '') }}
      </span>
    </div>
    <p v-if="!isKept" class="trouble" role="alert">{{ strings.files.notKept }}</p>
    <p class="soft">{{ strings.marks }}</p>
  </main>
</template>

<style scoped>
.lab-list {
  max-width: 1000px;
  padding: 48px 40px 64px;
  margin: 0 auto;
}
h1 {
  margin: 0;
  font-size: 48px;
}
.intro {
  margin: 8px 0 28px;
  color: var(--soft);
  font-size: 21px;
}
ul {
  padding: 0;
  margin: 0;
  list-style: none;
}
li {
  display: grid;
  padding: 14px 0;
  border-top: 1px solid var(--hairline);
  column-gap: 32px;
  grid-template-columns: minmax(0, 1fr) 280px;
}
li > a {
  width: fit-content;
  color: var(--ink);
  font-size: 22px;
  font-weight: 600;
}
li > .lab-mark {
  grid-area: 1 / 2 / 3;
}
.about {
  grid-row: 2;
}
.files {
  display: flex;
  flex-wrap: wrap;
  gap: 12px;
  align-items: center;
  padding-top: 20px;
  border-top: 1px solid var(--hairline);
  margin-bottom: 28px;
}
@media (max-width: 700px) {
  .lab-list {
    padding: 24px 16px 48px;
  }
  h1 {
    font-size: 38px;
  }
  li {
    grid-template-columns: minmax(0, 1fr);
  }
  li > .lab-mark {
    grid-area: auto;
  }
}
</style>
