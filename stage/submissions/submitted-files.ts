import * as v from 'valibot'
import { codeFile } from '../../compiler/labs/source-rules.ts'
import { challengeIdOf } from '../../course/labs/challenges.ts'
import { isSafePath } from '../../course/labs/submission/helper-files.ts'
import { submissionLimits } from '../../course/labs/submission/scan.ts'
import { safeLine } from '../../shared/safe-text.ts'
import type { Submission } from '../protocol/submissions.ts'

export const filesSchema = v.record(v.string(), v.record(v.string(), v.string()))

/** Returns why we can't store these files as a lab's. Their paths end up in an archive that the presenter may extract. */
export function findFileProblem(lab: string, filesByLab: Submission['files']): string | undefined {
  const otherLab = Object.keys(filesByLab).find((id) => id !== lab && id !== challengeIdOf(lab))
  if (otherLab !== undefined) return `A submission for ${lab} can't include "${safeLine(otherLab)}".`
  const paths = Object.entries(filesByLab).flatMap(([id, files]) => Object.keys(files).map((path) => `${id}/${path}`))
  if (paths.length === 0 || paths.length > submissionLimits.files)
    return `A submission needs 1 to ${submissionLimits.files} files, but this one has ${paths.length}.`
  const invalid = paths.find((path) => !isSafePath(path) || !(codeFile.test(path) || /\.(?:rs|go)$/.test(path)))
  return invalid && `"${safeLine(invalid)}" isn't a valid name for a source file. Rename it, and submit again.`
}
