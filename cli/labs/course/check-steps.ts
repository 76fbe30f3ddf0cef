/** Checks that a student can do a lab's tasks one at a time. */
import { formatExplanation, toExplanation } from '@peerlab/engine/judging'
import { taskPlace } from '../../../course/labs/task-place.ts'
import type { Grader } from '../../grading/grader.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { starterText } from '../../grading/lab/starter.ts'
import { readLabText } from '../read-lab-text.ts'
import type { DerivedFiles } from '../starter/derived-file.ts'
import { commandLabels, findTimeout, gradeDerived } from './grade-derived.ts'

const wordLimit = 100

/** Returns what's wrong with a task's text or with the place where it opens, if anything. */
export function checkTaskTexts(manifest: Manifest): string | undefined {
  for (const { id, text } of readLabText(manifest).tasks) {
    const words = text.split(/\s+/).filter((word) => /\w/.test(word)).length
    if (words >= wordLimit) return `the text of task ${id} has ${words} words, but should have fewer than ${wordLimit}`
  }
  const starter = Object.fromEntries(manifest.files.map((file) => [file, starterText(manifest, file)]))
  const lost = manifest.tasks.find(({ id, opens }) => opens && taskPlace(manifest, id, starter).ranges.length === 0)
  return lost && `task ${lost.id} opens ${JSON.stringify(lost.opens)}, which the starter doesn't declare`
}

/** Each task's version of the solution must pass the tasks so far, and fail the next one that needs new code. */
export async function checkSteps(
  manifest: Manifest,
  versions: readonly DerivedFiles[],
  grader: Grader,
): Promise<string | undefined> {
  const { tasks } = manifest
  const problems: string[] = []
  for (const [index, version] of versions.entries()) {
    // A shared version is graded at its last task.
    if (version === versions[index + 1]) continue
    const problem = await checkVersion(manifest, version, index, grader)
    if (problem !== undefined) problems.push(`the solution up to task ${tasks[index]!.id} ${problem}`)
  }
  return problems.length === 0 ? undefined : problems.join('\n')
}

async function checkVersion(
  manifest: Manifest,
  files: DerivedFiles,
  index: number,
  grader: Grader,
): Promise<string | undefined> {
  const next = manifest.tasks[index + 1]?.id
  const upToNext = { ...manifest, tasks: manifest.tasks.slice(0, index + 2) }
  const timeout = await findTimeout(upToNext, files, grader)
  if (timeout !== undefined) return `doesn't finish: ${timeout}`
  const verdicts = await gradeDerived(upToNext, files)
  if (typeof verdicts === 'string') return `doesn't load: ${verdicts}`
  const failures = verdicts.filter((verdict) => verdict.status !== 'passed')
  const failed = failures.find(({ task }) => task !== next)
  if (failed === undefined) return next === undefined || failures.length > 0 ? undefined : `already passes ${next}`
  return `fails ${failed.task}:\n${formatExplanation(toExplanation(failed.finding, { lab: manifest.id }), commandLabels)}`
}
