import type { SubmittedFiles } from '../../compiler/labs/lab-code.ts'
import { codeFile } from '../../compiler/labs/source-rules.ts'
import { isSafePath } from '../../course/labs/submission/helper-files.ts'
import { foldCase } from '../../course/labs/submission/name-variants.ts'
import { submissionLimits } from '../../course/labs/submission/scan.ts'
import { safeLine } from '../../shared/safe-text.ts'
import { RejectedRequestError } from '../http/parse-request.ts'

/**
 * Refuses a participant's files unless every one of them can be written to a directory, on any operating system.
 *
 * @param uploads the files of a lab, or of a lab and its challenge
 */
export function checkUpload(...uploads: readonly SubmittedFiles[]): void {
  const pathLists = uploads.map((files) => Object.keys(files))
  const count = pathLists.flat().length
  if (count === 0 || count > submissionLimits.files)
    throw new RejectedRequestError(`You can send 1 to ${submissionLimits.files} files, but these are ${count}.`)
  for (const paths of pathLists) {
    for (const path of paths) {
      const problem = findPathProblem(path, paths)
      if (problem !== undefined)
        throw new RejectedRequestError(`"${safeLine(path)}" ${problem}.\nRename it, and send your code again.`)
    }
  }
}

export function isSourcePath(path: string): boolean {
  return isSafePath(path) && (codeFile.test(path) || /\.(?:rs|go)$/.test(path))
}

function findPathProblem(path: string, paths: readonly string[]): string | undefined {
  if (!isSourcePath(path)) return "isn't a valid name for a source file"
  const clash = paths.find((other) => other !== path && foldCase(`${other}/`).startsWith(foldCase(`${path}/`)))
  return clash && `and "${safeLine(clash)}" can't both exist on macOS or Windows`
}
