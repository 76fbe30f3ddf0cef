import { ref, watch } from 'vue'
import { nodeLab } from '../../network/wire/frames.ts'
import type { Lab } from '../../ui/labs/code/labs.ts'
import { saveLastPlace } from '../../ui/page/last-place.ts'
import { labLabel } from './lab-list/lab-labels.ts'
import { intro, linkTo, nextTask, stepNamed, type Step } from './steps/steps.ts'
import { strings } from './strings.ts'
import type { Drawer } from './use-drawer.ts'
import type { LabWork } from './use-work.ts'

export type Pane = 'task' | 'code' | 'picture'

/**
 * Follows the part of the URL after the lab's ID. It names a step, a drawer, or an incident's dashboard.
 * Without it, a new student starts at the intro, and a returning one at their next task.
 */
export function useLabNavigation(
  lab: Lab,
  linked: () => string | undefined,
  { work, isStarter }: LabWork,
  drawer: Drawer,
) {
  const firstStep = isStarter.value && linked() === undefined ? intro : nextTask(lab, work.value.passed)
  const step = ref(firstStep)
  /** The visible pane on a small screen. */
  const tab = ref<Pane>('task')

  function show(next: Step): void {
    step.value = next
    tab.value = 'task'
    drawer.open(undefined)
  }

  function open(part: string | undefined): void {
    const named = part === undefined ? firstStep : stepNamed(lab, part)
    if (named !== undefined) return show(named)
    if (part === 'questions') step.value = lab.tasks.length
    if (part === 'api' || part === 'questions' || (part === 'network' && lab.id === nodeLab)) return drawer.open(part)
    if (lab.tasks[step.value] === undefined) step.value = nextTask(lab, work.value.passed)
    drawer.open(undefined)
    if (part === 'dashboard') tab.value = 'picture'
  }
  watch(linked, open, { immediate: true })

  function remember(current: Step): void {
    const taskNumber = lab.tasks[current] === undefined ? undefined : current + 1
    const label = strings.list.place(labLabel(lab).name, taskNumber)
    saveLastPlace({ kind: 'lab', path: `practice/${linkTo(lab, current)}`, label })
  }
  watch(step, remember, { immediate: true })

  function go(next: Step): void {
    show(next)
    location.hash = linkTo(lab, next)
  }

  /** Moves on with `lab watch` while the student edits in another editor, unless they've gone to another step here. */
  watch(work, (now, before) => {
    if (now.synced === undefined || now.isSavedFromBrowser) return
    const previous = nextTask(lab, before.passed)
    const next = nextTask(lab, now.passed)
    // A check on this page changes `passed` before it's synced, and leaves the next step to the student.
    const isFromWorkspace = next === nextTask(lab, now.synced.passed)
    if (isFromWorkspace && step.value === previous && next > previous) go(next)
  })

  return { step, tab, open, go }
}
