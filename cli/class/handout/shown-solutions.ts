import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { attachmentsOf } from '../../../course/labs/attachments.ts'
import type { Context } from '../../shared/context.ts'
import { addedModules } from '../../shared/course-contents.ts'
import { CliError, exitCodes } from '../../shared/failure.ts'
import { projectRoot } from '../../shared/project.ts'
import { findCopies } from './find-copies.ts'
import { filesIn, labsIn, labSources, resolveReference, type ModuleFiles } from '../../labs/workspace/module-files.ts'

/** A Slidev snippet or a raw import. Unlike an ordinary import, these publish a file's text. */
const quotedPath = /^\s*<<<\s*([^\s#{]+)|['"]([^\s'"]+)\?raw\b/gm

/**
 * Looks for a lab's solution in authors' pages, before they're shared.
 *
 * @param isAllowed If it's true, a finding is only a warning, because a debrief may show a solution on purpose.
 * @throws If it's false, and a page shows a solution or can't be checked.
 */
export function checkShownSolutions({ err }: Context, { isAllowed }: { readonly isAllowed: boolean }): void {
  const problem = findProblem()
  if (problem === undefined) return
  const fix = 'If the lab is still open, show the starter from labs/ instead of its solution.'
  if (!isAllowed) throw new CliError(exitCodes.checksFailed, problem, `${fix} Otherwise, add --allow-solutions.`)
  err.line(`Warning: ${problem}\n${fix}`)
}

function findProblem(): string | undefined {
  const roots = new Set(addedModules().map(({ root }) => root))
  roots.delete(projectRoot) // The built-in labs' solutions are public.
  try {
    const shown = [...roots].flatMap(findShownSolutions)
    if (shown.length === 0) return undefined
    return ['Your audience could read solution code in these files:', ...shown].join('\n  ')
  } catch (error) {
    return `Couldn't check your slides for solutions. ${(error as Error).message}`
  }
}

function findShownSolutions(root: string): string[] {
  const labs = labsIn(root)
  const instructions = labs.flatMap(({ id }) => [`labs/${id}/README.md`, ...attachmentsOf(root, id)])
  const files: ModuleFiles = new Map()
  for (const path of [...filesIn(root, 'slides'), ...instructions]) {
    const content = readFileSync(join(root, path))
    files.set(path, content)
    if (!/\.(?:md|vue|[jt]s)$/.test(path)) continue
    for (const [, snippet, raw] of String(content).matchAll(quotedPath)) {
      const target = resolveReference(root, path, (snippet ?? raw)!)
      // For a file in labs/, the build publishes the starter.
      if (target === undefined || target.startsWith('labs/')) continue
      files.set(`${path}, which quotes ${target}`, readFileSync(join(root, target)))
    }
  }
  return labs.flatMap((lab) => findCopies(labSources(lab), files).files.map(({ path }) => `${path} (lab ${lab.id})`))
}
