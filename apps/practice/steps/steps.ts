/** A lab's steps are its intro, its tasks, and its results. */
import type { Manifest } from '../../../course/labs/manifest.ts'
import type { Work } from '../../../ui/labs/code/work.ts'

/** A task's index, -1 for the intro, or the number of tasks for the results. */
export type Step = number

export const intro: Step = -1

type LabOutline = Pick<Manifest, 'id' | 'tasks'>

/** Returns the step that a link such as `#03-gossip/spread` names. */
export function stepNamed({ tasks }: LabOutline, name: string | undefined): Step | undefined {
  const index = tasks.findIndex(({ id }) => id === name)
  if (index >= 0) return index
  if (name === 'intro') return intro
  return name === 'results' ? tasks.length : undefined
}

export function linkTo({ id, tasks }: LabOutline, step: Step): string {
  return `#${id}/${tasks[step]?.id ?? (step === intro ? 'intro' : 'results')}`
}

/** Returns the first task that doesn't pass, or the last task if they all do. */
export function nextTask({ tasks }: LabOutline, passed: Work['passed']): Step {
  const index = tasks.findIndex(({ id }) => !passed.includes(id))
  return index < 0 ? tasks.length - 1 : index
}

/** Returns where a student goes after passing a task. Both the core and the stretch tasks end at the results. */
export function stepAfter({ tasks }: LabOutline, step: Step): Step {
  const lastCoreTask = tasks.findLastIndex(({ tier }) => tier !== 'stretch')
  return step === lastCoreTask ? tasks.length : step + 1
}

export function passesCore({ tasks }: LabOutline, passed: Work['passed']): boolean {
  return passed.length > 0 && tasks.every(({ id, tier }) => tier === 'stretch' || passed.includes(id))
}

/** Splits a title such as `Gossip: deliver a message` at its colon. The goal is empty if there's none. */
export function splitTitle(title: string): { readonly name: string; readonly goal: string } {
  const [name = '', ...rest] = title.split(': ')
  return { name, goal: rest.join(': ').replace(/^./, (letter) => letter.toUpperCase()) }
}
