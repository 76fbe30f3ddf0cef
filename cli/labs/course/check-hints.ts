import { join } from 'node:path'
import { readMarkdown } from '../../../course/labs/text/lab-documents.ts'
import { within } from '../../../course/labs/text/lab-text-error.ts'
import { hasHintSections, parseTasks } from '../../../course/labs/text/task-file.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { readLabText } from '../read-lab-text.ts'

const minHintLength = 20

/** Reports a task without enough hints, a hint that's too short, or hints that no student would see. */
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
  for (const { id: task, hints } of readLabText(manifest).tasks) {
    if (hints.length < 2) return `task ${task} needs at least two hints, but has ${hints.length}`
    for (const [index, { text, isAnswer }] of hints.entries()) {
      const name = isAnswer ? 'the answer' : `hint ${index + 1}`
      if (text.length < minHintLength)
        return `${name} of task ${task} is too short: "${text}". Write at least ${minHintLength} characters.`
    }
  }
  return undefined
}
