import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { transformSync } from 'esbuild'

/** Oldest first, because each directory holds only the files that changed since the previous release. */
export const releases = ['1ec9040', 'ebacf80', '991f7a0', 'b385bb4', '493f770', '3a8eec4']

/** The contents of a lab's files, by name. */
export type Sources = Readonly<Record<string, string>>

/** Copies a release's files over those of the earlier ones. */
export function copyRelease(release: string, dir: string): void {
  for (const layer of releases.slice(0, releases.indexOf(release) + 1)) {
    rmSync(join(dir, 'workspace'), { recursive: true, force: true })
    const source = join(import.meta.dirname, layer)
    const isNewClass = existsSync(join(source, 'class.key'))
    if (isNewClass) rmSync(join(dir, 'class-in'), { recursive: true, force: true })
    cpSync(source, dir, { recursive: true, filter: (path) => path !== join(source, 'solutions') })
  }
}

/** Reads a directory as it was in a release. It's empty if the directory didn't exist yet. */
export function readSources(release: string, path: string): Sources {
  const sources: Record<string, string> = {}
  for (const layer of releases.slice(0, releases.indexOf(release) + 1)) {
    const dir = join(import.meta.dirname, layer, path)
    if (!existsSync(dir)) continue
    for (const name of readdirSync(dir)) sources[name] = readFileSync(join(dir, name), 'utf8')
  }
  return sources
}

/** Removes comments, types, formatting, and local names, since they can't affect a grade. */
export function normalizeCode(source: string): string {
  return transformSync(source, { loader: 'ts', minify: true }).code
}
