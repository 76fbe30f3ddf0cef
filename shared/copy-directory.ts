import { cpSync, type CopySyncOptions } from 'node:fs'

/** On Windows, Node's native copy can crash on a path that isn't ASCII. Any filter makes it copy in JavaScript instead. */
export function copyDirectory(source: string | URL, target: string, options: CopySyncOptions = {}): void {
  cpSync(source, target, { recursive: true, filter: () => true, ...options })
}
