/** Reads an author's steps.ts, which describes the same versions as `answerVersions`, but backward from the solution. */
import type { SolutionStep } from '@peerlab/engine/judging'
import type { Manifest } from '../grading/lab/manifest.ts'
import { applyPatch, type DerivedFiles } from '../labs/starter/derived-file.ts'

/**
 * Returns, for each task, the solution that does only what the tasks up to it ask. A task without a step shares the
 * previous task's version. Throws if a step is out of date.
 */
export function undoSteps(
  { id: lab, tasks }: Pick<Manifest, 'id' | 'tasks'>,
  solution: DerivedFiles,
  steps: readonly SolutionStep[],
): DerivedFiles[] {
  const path = `solutions/${lab}/steps.ts`
  const unknown = steps.find(({ task }) => task !== undefined && !tasks.slice(1).some(({ id }) => id === task))
  if (unknown !== undefined) throw new Error(`${path}: "${unknown.task}" must be one of the tasks after the first`)
  let files = solution
  const versions: DerivedFiles[] = []
  for (let index = tasks.length; index > 0; index--) {
    const changes = steps.filter(({ task }) => task === tasks[index]?.id).flatMap(({ undo }) => undo)
    for (const [search, replacement] of changes) {
      const matches = [...files.values()].flatMap(({ text }) => text.match(patternOf(search)) ?? [])
      if (matches.length !== 1)
        throw new Error(`${path}: "${search}" must occur once, but occurs ${matches.length} times`)
      files = applyPatch(files, { name: path, changes: [[matches[0]!, replacement]] }, path)
    }
    versions.unshift(files)
  }
  return versions
}

function patternOf(search: string): RegExp {
  return new RegExp(search.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll(' … ', '[^]*?'), 'g')
}
