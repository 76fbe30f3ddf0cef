/** A lab's answers are the steps from its starter to its reference solution. */
import { join } from 'node:path'
import { applyEdit } from '../../../course/labs/text/code-edit.ts'
import { readMarkdown } from '../../../course/labs/text/lab-documents.ts'
import { LabTextError, within } from '../../../course/labs/text/lab-text-error.ts'
import { parseTasks, type TaskSource } from '../../../course/labs/text/task-file.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { isSameCode } from '../../grading/lab/same-code.ts'
import { starterText } from '../../grading/lab/starter.ts'
import { readLabText } from '../read-lab-text.ts'
import { derivedFrom, type DerivedFiles } from '../starter/derived-file.ts'
import { solutionText } from '../starter/solution-text.ts'

/**
 * Returns the student's files after each task's answer, or an empty list if no answer places any code. A task without
 * code shares the previous task's version. Throws a {@link LabTextError} if an answer doesn't apply.
 *
 * @param tasks Default: those in tasks.md, and those in the solution's answers.md, which students don't get.
 */
export function answerVersions(manifest: Manifest, tasks = allAnswers(manifest)): DerivedFiles[] {
  const starter = new Map(manifest.files.map((name) => [name, derivedFrom(name, starterText(manifest, name))]))
  const versions: DerivedFiles[] = []
  let files = starter
  for (const { id } of manifest.tasks) {
    const hints = tasks.filter((task) => task.id === id).flatMap((task) => task.hints)
    for (const edit of hints.flatMap(({ edits }) => edits)) {
      const place = `the answer to ${manifest.id}/${id}`
      const name = edit.file ?? manifest.files[0]!
      const file = files.get(name)
      if (file === undefined) throw new LabTextError(`${place}: "${name}" must be one of: ${manifest.files.join(', ')}`)
      const text = within(place, () => applyEdit(file.text, edit))
      files = new Map(files).set(name, derivedFrom(name, text))
    }
    versions.push(files)
  }
  return files === starter ? [] : versions
}

function allAnswers(manifest: Manifest): readonly Pick<TaskSource, 'id' | 'hints'>[] {
  const unpublished = readMarkdown(join(foldersOf(manifest.id).solution, 'answers.md')) ?? ''
  return [
    ...readLabText(manifest).tasks,
    ...within(`solutions/${manifest.id}/answers.md`, () => parseTasks(unpublished)),
  ]
}

/** Says which file of the solution the answers don't lead to, if any. Comments and formatting may differ. */
export function checkAnswers(manifest: Manifest): string | undefined {
  for (const [name, { text }] of answerVersions(manifest).at(-1) ?? []) {
    if (!isSameCode(text, solutionText(manifest.id, name)))
      return `the starter with every answer pasted in differs from solutions/${manifest.id}/${name}`
  }
  return undefined
}
