import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { builtPart } from '../shared/built-part.ts'
import { foldersOf } from './lab/lab-folders.ts'
import { isInstalled, projectRoot } from '../shared/project.ts'
import type { Reference } from './judge-worker.ts'
import { sourcesOfPrograms } from './programs/programs.ts'

/** What the reference of a lab measures: the same each time, so it is kept until the solution or the grader has changed. */
export async function knownReference(lab: string, measure: () => Promise<Reference>): Promise<Reference> {
  // A package has no solutions, so there is nothing to measure. Who writes a module changes its solution all the time.
  if (isInstalled || foldersOf(lab).root !== projectRoot) return await measure()
  const sources = [...sourcesOfPrograms(), `solutions/${lab}`]
  const name = 'reference.json'
  const folder = await builtPart({ name: `reference-${lab}`, sources, byTime: true }, async (unfinished) => {
    const reference = await measure()
    writeFileSync(join(unfinished, name), JSON.stringify(reference))
  })
  return JSON.parse(readFileSync(join(folder, name), 'utf8')) as Reference
}
