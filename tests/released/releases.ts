import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, posix, relative } from 'node:path'
import { transformSync } from 'esbuild'
import { unzipSync } from 'fflate'
import { filesUnder } from '../../shared/list-files.ts'

/** The commits that wrote the stored data. Oldest first, because each has only what changed since the previous one. */
export const releases = [
  '1ec9040',
  'ebacf80',
  '991f7a0',
  'b385bb4',
  '493f770',
  '3a8eec4',
  'ba20092',
  'a5f0013',
  'cc16300',
  '73637a2',
  'be86743',
  '6ee3370',
  '539d2a6',
  '455c8c8',
  'd317648',
  '910d66a',
]

/** The contents of a lab's files, by name. */
export type Sources = Readonly<Record<string, string>>

export const archivePath = join(import.meta.dirname, 'code.zip')

/** Every release's TypeScript files, by paths that start with the release. */
export const archivedCode = unzipSync(readFileSync(archivePath))

/** Reads the files that are new in a release, from its directory and from the archive, by their path in the release. */
export function newFiles(release: string): Map<string, Buffer> {
  const files = new Map<string, Buffer>()
  for (const [path, bytes] of Object.entries(archivedCode)) {
    if (path.startsWith(`${release}/`)) files.set(posix.relative(release, path), Buffer.from(bytes))
  }
  const dir = join(import.meta.dirname, release)
  for (const file of filesUnder(dir)) files.set(relative(dir, file).replaceAll('\\', '/'), readFileSync(file))
  return files
}

export function releasesWith(path: string): string[] {
  return releases.filter((release) => newFiles(release).has(path))
}

/** Copies a release's files over those of the earlier ones. */
export function copyRelease(release: string, dir: string): void {
  for (const layer of layersOf(release)) {
    const files = newFiles(layer)
    const replaced = ['workspace', 'term', ...(files.has('class.key') ? ['class-in'] : [])]
    for (const name of replaced) rmSync(join(dir, name), { recursive: true, force: true })
    for (const [path, bytes] of files) {
      if (!path.startsWith('solutions/')) write(join(dir, path), bytes)
    }
  }
}

/** Reads a directory as it was in a release. It's empty if the directory didn't exist yet. */
export function readSources(release: string, dir: string): Sources {
  const files = layersOf(release).flatMap((layer) => [...newFiles(layer)])
  const inDir = files.filter(([path]) => posix.dirname(path) === dir)
  return Object.fromEntries(inDir.map(([path, bytes]) => [basename(path), bytes.toString()]))
}

/** Removes comments, types, formatting, and local names, since they can't affect a grade. */
export function normalizeCode(source: string): string {
  return transformSync(source, { loader: 'ts', minify: true }).code
}

function layersOf(release: string): string[] {
  return releases.slice(0, releases.indexOf(release) + 1)
}

function write(file: string, bytes: Buffer): void {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, bytes)
}
