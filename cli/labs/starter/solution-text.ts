import { join } from 'node:path'
import type { Mistake } from '@peerlab/engine/judging'
import { readText } from '../../../shared/read-text.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { applyPatch, derivedFrom, type DerivedFile, type DerivedFiles } from './derived-file.ts'
import { unmarkedLines } from './markers.ts'

/** Returns a file of a lab's reference solution, with LF line endings and without the author's markers. */
function solutionFile(lab: string, file: string): DerivedFile {
  const lines = unmarkedLines(readText(join(foldersOf(lab).solution, file)))
  return derivedFrom(
    `solutions/${lab}/${file}`,
    lines.map(({ text }) => text).join('\n'),
    lines.map(({ number }) => number),
  )
}

export const solutionText = (lab: string, file: string): string => solutionFile(lab, file).text

/**
 * Returns a known-wrong solution, a valid design, or a bot. Throws if the patch doesn't apply.
 *
 * @param list the file that defines the patch
 */
export function patchedSolution(
  lab: string,
  files: readonly string[],
  patch: Pick<Mistake, 'name' | 'changes'>,
  list: 'mistakes.ts' | 'valid-designs.ts' | 'opponents.ts',
): DerivedFiles {
  const solution = new Map(files.map((file) => [file, solutionFile(lab, file)]))
  const line = readText(join(foldersOf(lab).solution, list))
    .split('\n')
    .findIndex((text) => /\bname['"]?: *['"`]([^'"`]*)/.exec(text)?.[1] === patch.name)
  // If the name is computed, we can only point to the file.
  return applyPatch(solution, patch, `solutions/${lab}/${list}${line < 0 ? '' : `:${line + 1}`}`)
}
