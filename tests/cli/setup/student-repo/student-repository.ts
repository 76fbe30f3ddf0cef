import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { referenceSources } from '../../../../cli/class/similarity/lab-similarity.ts'
import { allGramHashes, ownHashes, overlapFraction } from '../../../../cli/class/similarity/similarity.ts'
import { readManifests } from '../../../../cli/grading/lab/manifest.ts'
import { blobId } from '../../../../cli/grading/lab/starter.ts'
import { createOrUpdateClass } from '../../../../cli/setup/student-repo/new-class.ts'
import { filesUnder } from '../../../../shared/list-files.ts'
import { captureOutput } from '../../support/class.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

/** Generates a student repository from the whole project, and tests that it gives nothing away. */
export function testStudentRepository(labs?: string) {
  const dir = createTempDir()
  const folder = join(dir, 'students')
  const { context, said } = captureOutput()
  const paths: string[] = []
  let files: Map<string, string>
  let manifests: ReturnType<typeof readManifests>

  beforeAll(() => {
    createOrUpdateClass(context, { folder, key: join(dir, 'key'), labs })
    files = filesIn(folder)
    paths.push(...files.keys())
    manifests = readManifests().filter(({ id }) => files.has(`labs/${id}/manifest.json`))
  })

  test("the student repository has no solutions, none of the project's tests, and no grading key", () => {
    const key = readFileSync(join(dir, 'key'), 'utf8').trim()
    expect(paths.filter((path) => /^solutions\/|^(?!labs\/).*\.test\.ts$/.test(path))).toEqual([])
    expect(paths.filter((path) => files.get(path)!.includes(key))).toEqual([])
  })

  test('its labs have their unmodified starter files', () => {
    for (const { id, starter } of manifests)
      for (const file of Object.keys(starter)) expect(blobId(files.get(`labs/${id}/${file}`)!)).toBe(starter[file])
  })

  test("only engine files resemble a solution, and the README and the command's output list them", () => {
    const code = paths
      .filter((path) => path.endsWith('.ts'))
      .map((path) => ({ path, hashes: allGramHashes([files.get(path)!]) }))
    for (const manifest of manifests) {
      const { starter, solution } = referenceSources(manifest)
      const solutionFiles = solution.map((text, i) => ({ path: String(i), text }))
      const solutionHashes = ownHashes({ name: '', files: solutionFiles }, allGramHashes(starter))
      for (const { path, hashes } of code) {
        const share = overlapFraction(solutionHashes, hashes) ?? 0
        // An incident's fix is only a few lines, so a single common idiom can be a tenth of it.
        const isLike = share > 0.1 && share * solutionHashes.size > 3
        if (!path.startsWith('engine/')) expect({ path, isLike }).toEqual({ path, isLike: false })
        else if (share > 0.1) {
          const percent = `${Math.round(share * 100)}%`
          expect(files.get('README.md')).toContain(`| ${manifest.id} | \`${path}\` | ${percent} |`)
          expect(said()).toContain(`${path}: ${percent} of ${manifest.id}`)
        }
      }
    }
  })

  return { folder, paths }
}

function filesIn(folder: string): Map<string, string> {
  const paths = filesUnder(folder)
    .map((path) => relative(folder, path).replaceAll('\\', '/'))
    .filter((path) => !path.startsWith('.git/'))
  return new Map(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]))
}
