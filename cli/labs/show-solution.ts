import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readLabText } from '../../compiler/labs/lab-file.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { mainFileOf, type CompiledLanguage, type Language } from '../grading/languages/language.ts'
import type { Context } from '../shared/context.ts'
import { ExecutionError } from '../shared/failure.ts'
import { requireLab } from './resolve-lab.ts'
import type { Output } from '../shared/output.ts'
import { labLanguage, mainFilePath, parseLanguage } from './languages/lab-language.ts'
import { isComplete, describeScore } from './next-step.ts'
import { ProgressFile } from './progress.ts'
import { solutionText } from './starter/solution-text.ts'
import { besideReference } from './watch/finished.ts'
import { sideBySide } from './watch/side-by-side.ts'

/**
 * Implements `peerlab lab solution`, which prints the reference solution and suggests a hint if the lab is incomplete.
 */
export function showSolution({ out, err }: Context, lab: string, beside: boolean, lang?: string): void {
  const manifest = requireLab(lab)
  const labProgress = new ProgressFile().of(manifest.id)
  const language = lang === undefined ? labLanguage(manifest) : parseLanguage(lang, manifest)
  if (language === 'ts') showScripts(out, manifest, beside)
  else out.line(projectSolution(manifest, language, beside ? out.columns : undefined))
  if (isComplete(manifest, labProgress)) return
  err.line(
    `You've completed ${describeScore(manifest, labProgress)}. For a hint instead of the answer, run: npx peerlab lab hint ${manifest.id}`,
  )
}

/** Puts the student's code beside the reference solution. */
export function besideSolution(manifest: Manifest, language: Language, columns: number): string {
  return language === 'ts' ? besideReference(manifest, columns) : projectSolution(manifest, language, columns)
}

function showScripts(out: Output, manifest: Manifest, beside: boolean): void {
  for (const file of manifest.files) {
    const path = join(foldersOf(manifest.id).solution, file)
    if (!existsSync(path))
      throw new ExecutionError(
        `Couldn't find the reference solution at ${path}.`,
        'Your instructor may have chosen not to include it.',
      )
    if (!beside) out.write(solutionText(manifest.id, file))
  }
  if (beside) out.line(besideReference(manifest, out.columns))
}

/** @param columns If set, puts the student's main file beside the solution, in a table of this width. */
function projectSolution(manifest: Manifest, language: CompiledLanguage, columns?: number): string {
  const { solution } = foldersOf(manifest.id)
  const main = mainFileOf(manifest, language)
  const path = join(solution, language, main)
  if (!existsSync(path))
    throw new ExecutionError(
      `Couldn't find the reference solution at ${path}.`,
      'Your instructor may have chosen not to include it.',
    )
  if (columns === undefined) return readLabText(path).trimEnd()
  // Go indents with tabs, which would push the second column out of line.
  const linesOf = (file: string): string[] =>
    existsSync(file) ? readLabText(file).trimEnd().replaceAll('\t', '    ').split(/\r?\n/) : []
  const own = linesOf(mainFilePath(manifest, language))
  return sideBySide([`your ${main}`, ...own], ['reference solution', ...linesOf(path)], columns)
}
