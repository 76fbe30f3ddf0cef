import { cpSync, type CopySyncOptions } from 'node:fs'
import { basename } from 'node:path'
import { isJunk } from './junk-files.ts'

/**
 * Leaves out the files that operating systems and editors leave behind. The filter also makes Node copy in JavaScript,
 * which matters on Windows, where its native copy can crash on a path that isn't ASCII.
 */
export function copyDirectory(source: string | URL, target: string, options: CopySyncOptions = {}): void {
  const isWanted = (name: string): boolean => !isJunk(name) || name === basename(String(source))
  const filter = (from: string, to: string): boolean => isWanted(basename(from)) && (options.filter?.(from, to) ?? true)
  cpSync(source, target, { recursive: true, ...options, filter })
}
