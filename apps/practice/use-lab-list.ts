import { useEventListener } from '@vueuse/core'
import { computed, onScopeDispose, ref } from 'vue'
import { courseModules } from '../../slides/modules.ts'
import { bestProgress, fetchTerminalProgress } from '../../ui/labs/terminal-labs.ts'
import { addLoaded, download } from './files.ts'
import type { FilesByLab } from './lab-archive.ts'
import { labs } from '../../ui/labs/code/labs.ts'
import { siteAddress } from './run-place.ts'
import { workStore } from '../../ui/labs/code/work-store.ts'
import { strings } from './strings.ts'
import { allFiles, haveSameText, replaceFiles, summarizeWork, withStarter, type Work } from '../../ui/labs/code/work.ts'
import { syncStatus } from './workspace/connect.ts'

/** Tracks the student's saved work in every lab, and loads or downloads it as an archive. */
export function useLabList() {
  const workByLab = ref(readAllWork())
  const statusText = ref('')
  const isSaved = ref(workStore.unsavedLabs.length === 0)

  function refresh(): void {
    workByLab.value = readAllWork()
  }
  useEventListener('storage', refresh)
  onScopeDispose(workStore.onWrite(refresh))

  const terminalProgress = ref<Awaited<ReturnType<typeof fetchTerminalProgress>>>({})
  const site = siteAddress()
  if (site !== undefined) void fetchTerminalProgress(site).then((labs) => (terminalProgress.value = labs))

  function readAllWork(): { readonly [lab: string]: Work } {
    return Object.fromEntries(
      labs.flatMap(({ id, starter }) => {
        const work = workStore.read(id)
        return work === undefined ? [] : [[id, withStarter(work, starter)] as const]
      }),
    )
  }

  const rows = computed(() =>
    labs.map((lab) => {
      const { graded, tasks } = lab
      const work = workByLab.value[lab.id]
      const done = tasks.filter(({ id }) => work?.passed.includes(id))
      const progress = summarizeWork(lab, work)
      const module = courseModules.find(({ id }) => id === lab.module)?.title
      const summary = [module, strings.list.minutes(lab.minutes), ...(graded ? [] : [strings.list.notGraded])].join(
        ', ',
      )
      const isLinked = syncStatus(lab.id)?.kind === 'linked'
      const best = isLinked ? progress : bestProgress(progress, terminalProgress.value[lab.id])
      // The terminal reports only how many tasks pass, and it leads students through them in order.
      const passed = (best === progress ? done : tasks.slice(0, best.passed)).map(({ id }) => id)
      return { ...lab, progress: best, passed, editedAt: work?.isUntouched ? undefined : work?.editedAt, summary }
    }),
  )

  function load(found: FilesByLab, archiveWarning: string): void {
    const warnings = [archiveWarning]
    const labsByResult = { loaded: [] as string[], replaced: [] as string[], skipped: [] as string[] }
    for (const { id, starter } of labs.filter((lab) => lab.id in found)) {
      const work = withStarter(workStore.read(id), starter)
      const { files, helpers, warning } = addLoaded({ id, starter }, work, found[id]!)
      warnings.push(warning)
      // An archive of the whole course contains the starter code for every lab that the student hasn't worked on.
      if (haveSameText(files, starter)) {
        labsByResult.skipped.push(id)
        continue
      }
      const updated = replaceFiles(work, files, starter, helpers)
      workStore.write(id, updated)
      labsByResult.loaded.push(id)
      if (updated.before !== undefined && updated.before !== work.before) labsByResult.replaced.push(id)
    }
    isSaved.value = workStore.unsavedLabs.length === 0
    statusText.value = (['loaded', 'replaced', 'skipped'] as const)
      .flatMap((kind) => (labsByResult[kind].length === 0 ? [] : strings.list[kind](labsByResult[kind])))
      .concat(warnings.filter(Boolean))
      .join(' ')
  }

  async function downloadAll(): Promise<void> {
    const files = Object.entries(readAllWork()).map(([lab, work]) => [lab, allFiles(work)] as const)
    statusText.value = await download('peerlab-labs', Object.fromEntries(files))
  }

  return { workByLab, statusText, isSaved, rows, load, downloadAll }
}
