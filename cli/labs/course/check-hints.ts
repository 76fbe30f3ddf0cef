import { join } from 'node:path'
import { readMarkdown } from '../../../course/labs/text/lab-documents.ts'
import { within } from '../../../course/labs/text/lab-text-error.ts'
import { hasHintSections, parseTasks } from '../../../course/labs/text/task-file.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { readLabText } from '../read-lab-text.ts'

/** Reports a task without enough hints, or hints that no student would see. */
export function checkHints(manifest: Manifest): string | undefined {
  const { id, tasks } = manifest
  const ids = tasks.map((task) => task.id)
  const taskFile = `labs/${id}/tasks.md`
  for (const path of [taskFile, `solutions/${id}/answers.md`]) {
    const source = readMarkdown(join(foldersOf(id).root, path)) ?? ''
    if (!hasHintSections(source)) continue
    const unknown = within(path, () => parseTasks(source)).find((task) => !ids.includes(task.id))
    if (unknown) return `${path} has a task "${unknown.id}", but the manifest lists ${ids.join(', ')}`
    if (path === taskFile && tasks.some(({ hints }) => hints?.length))
      return `students see only the hints in ${taskFile}, so move the manifest's "hints" there`
  }
  const invalid = readLabText(manifest).tasks.find(
    ({ hints }) => hints.length < 2 || hints.some(({ text }) => text.length < 20),
  )
  return (
    invalid &&
    `task ${invalid.id} needs at least two hints of 20 or more characters each (found ${invalid.hints.length})`
  )
}
