/** Lists directories without the files that operating systems and editors leave in them. */
import { existsSync, readdirSync, statSync, type Dirent } from 'node:fs'
import { join } from 'node:path'
import { isJunk } from './junk-files.ts'

/** Returns a directory's entries, sorted by name, or none if it doesn't exist. */
export function entriesIn(directory: string): Dirent[] {
  if (!existsSync(directory)) return []
  return readdirSync(directory, { withFileTypes: true })
    .filter(({ name }) => !isJunk(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}

/** Returns the sorted names in a directory, or none if it doesn't exist. */
export function namesIn(directory: string): string[] {
  return entriesIn(directory).map(({ name }) => name)
}

/** Returns the paths of the regular files at any depth, or none if the directory doesn't exist. */
export function filesUnder(directory: string): string[] {
  return entriesIn(directory).flatMap((entry) => {
    const path = join(directory, entry.name)
    if (entry.isDirectory()) return filesUnder(path)
    return entry.isFile() ? [path] : []
  })
}

/** Follows symbolic links. */
export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile()
}
