/**
 * Adds a release's code to code.zip: the solutions that changed, which it takes from Git, and the TypeScript files in
 * the release's directory, which it then deletes. Usage: node tests/released/write-code.ts <commit>
 */
import { execFileSync } from 'node:child_process'
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import type { Manifest } from '../../course/labs/manifest.ts'
import { archivedCode, archivePath, newFiles, normalizeCode, readSources, releases } from './releases.ts'

const [commit = ''] = process.argv.slice(2)
if (!releases.includes(commit)) throw new Error(`Pass a commit that releases.ts lists, such as ${releases.at(-1)}.`)

const added = [...newFiles(commit), ...changedSolutions()].filter(([path]) => path.endsWith('.ts'))
const code = { ...archivedCode, ...Object.fromEntries(added.map(([path, bytes]) => [`${commit}/${path}`, bytes])) }

// With a fixed order and timestamp, the same files always produce the same archive.
const sorted = Object.entries(code).sort(([a], [b]) => (a < b ? -1 : 1))
writeFileSync(archivePath, zipSync(Object.fromEntries(sorted), { level: 9, mtime: '2000-01-01T00:00' }))
for (const [path] of added) rmSync(join(import.meta.dirname, commit, path), { force: true })

function* changedSolutions(): Generator<[string, Buffer]> {
  const git = (...args: string[]): string => execFileSync('git', args, { encoding: 'utf8' })
  const paths = git('ls-tree', '-r', '--full-tree', '--name-only', commit, 'labs', 'solutions').split('\n')
  for (const manifestPath of paths.filter((path) => path.endsWith('/manifest.json'))) {
    const { id, files } = JSON.parse(git('show', `${commit}:${manifestPath}`)) as Manifest
    const stored = readSources(commit, `solutions/${id}`)
    for (const file of files) {
      const path = `solutions/${id}/${file}`
      const source = git('show', `${commit}:${paths.includes(path) ? path : `labs/${id}/${file}`}`)
      if (stored[file] === undefined || normalizeCode(stored[file]) !== normalizeCode(source))
        yield [path, Buffer.from(source)]
    }
  }
}
