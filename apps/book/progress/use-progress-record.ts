import { groupBy } from '@peerlab/engine'
import { useEventListener } from '@vueuse/core'
import { computed, ref, type Ref } from 'vue'
import { chapters } from 'virtual:course'
import { challengeIdOf } from '../../../course/labs/challenges.ts'
import { courseModules } from '../../../slides/modules.ts'
import { bestProgress, fetchTerminalProgress } from '../../../ui/labs/terminal-labs.ts'
import { siteAddress } from '../addresses.ts'
import { readBrowserProgress } from './lab-progress.ts'
import { countRead, progress } from './progress.ts'
import { isRight } from './right-answers.ts'
import { importRecord } from './progress-file.ts'
import { strings } from '../strings.ts'

/** Finds which of a module's chapters embeds a lab. A challenge goes with its lab. */
function chapterOf(lab: string, module: string | undefined): string | undefined {
  const isLab = (id: string): boolean => id === lab || challengeIdOf(id) === lab
  return chapters.find((chapter) => chapter.module === module && chapter.labs?.some(isLab))?.id
}

/** Combines the browser's and the CLI's progress. `load` imports the file that's selected in `input`. */
export function useProgressRecord(input: Ref<HTMLInputElement | undefined>) {
  const terminalProgress = ref<Awaited<ReturnType<typeof fetchTerminalProgress>>>({})
  void fetchTerminalProgress(siteAddress()).then((labs) => (terminalProgress.value = labs))
  const browserProgress = ref(readBrowserProgress())
  function refreshLabs(): void {
    browserProgress.value = readBrowserProgress()
  }
  useEventListener('storage', refreshLabs)
  const errorMessage = ref('')
  const importMessages = ref<readonly string[]>([])

  const labs = computed(() =>
    browserProgress.value.map((lab) => ({
      ...lab,
      progress: bestProgress(lab.progress, terminalProgress.value[lab.id]),
    })),
  )
  /** A row for each chapter, followed by one for each module that has a lab but no chapter. */
  const rows = computed(() => {
    const labsByRow = groupBy(labs.value, ({ id, module }) => chapterOf(id, module) ?? module ?? id)
    return [...new Set([...chapters.map(({ id }) => id), ...labsByRow.keys()])].map((id) => {
      const chapter = chapters.find((each) => each.id === id)
      return {
        id,
        title: (chapter ?? courseModules.find((each) => each.id === id))?.title ?? id,
        read: chapter && strings.record.sections(countRead(chapter), chapter.outline.length),
        labs: labsByRow.get(id) ?? [],
      }
    })
  })
  const answers = computed(() =>
    Object.entries(progress.now.answers).flatMap(([question, option]) => isRight(question, option) ?? []),
  )

  async function load(): Promise<void> {
    const [file] = input.value?.files ?? []
    if (file === undefined) return
    try {
      importMessages.value = importRecord(await file.text())
      refreshLabs()
      errorMessage.value = ''
    } catch (error) {
      importMessages.value = []
      errorMessage.value = strings.record.unreadable(file.name, error instanceof Error ? error.message : String(error))
    } finally {
      input.value!.value = '' // Lets the user pick the same file again.
    }
  }

  return { errorMessage, importMessages, rows, answers, load }
}
