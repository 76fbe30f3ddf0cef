import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { cachedBuild } from '../shared/build-cache.ts'
import { foldersOf } from './lab/lab-folders.ts'
import { isInstalled, projectRoot } from '../shared/project.ts'
import type { ReferenceResult } from './grader-messages.ts'
import { programSources } from './programs/programs.ts'

/** The reference solution's metrics are deterministic, so we cache them until the solution or the grader changes. */
export async function cachedReferenceResult(
  lab: string,
  measure: () => Promise<ReferenceResult>,
): Promise<ReferenceResult> {
  // Caching wouldn't help here: an installed package has no solutions, and a module author's solution changes often.
  if (isInstalled || foldersOf(lab).root !== projectRoot) return await measure()
  const sources = [...programSources(), `solutions/${lab}`]
  const name = 'reference.json'
  const cacheDir = await cachedBuild({ name: `reference-${lab}`, sources, byTime: true }, async (stagingDir) => {
    const reference = await measure()
    writeFileSync(join(stagingDir, name), JSON.stringify(reference))
  })
  return JSON.parse(readFileSync(join(cacheDir, name), 'utf8')) as ReferenceResult
}
