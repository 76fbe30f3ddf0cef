/** Copies the solution files whose code changed in a release out of Git. Usage: write-solutions.ts <commit> */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import type { Manifest } from '../../course/labs/manifest.ts'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { normalizeCode, readSources, releases } from './releases.ts'

const [commit = ''] = process.argv.slice(2)
if (!releases.includes(commit)) throw new Error(`Pass a commit that releases.ts lists, such as ${releases.at(-1)}.`)

const git = (...args: string[]): string => execFileSync('git', args, { encoding: 'utf8' })
const paths = git('ls-tree', '-r', '--full-tree', '--name-only', commit, 'labs', 'solutions').split('\n')

for (const manifestPath of paths.filter((path) => path.endsWith('/manifest.json'))) {
  const { id, files } = JSON.parse(git('show', `${commit}:${manifestPath}`)) as Manifest
  const stored = readSources(commit, `solutions/${id}`)
  for (const file of files) {
    const path = `solutions/${id}/${file}`
    const source = git('show', `${commit}:${paths.includes(path) ? path : `labs/${id}/${file}`}`)
    if (stored[file] === undefined || normalizeCode(stored[file]) !== normalizeCode(source))
      writeAtomically(join(import.meta.dirname, commit, path), source)
  }
}
