import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { tidyUp } from './remove-folder.ts'

/** Folders with a module. */
const kept: string[] = []

/** Writes code as a module, and returns its address. Threads load it too, so it stays until this process ends. */
export function keepModule(code: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-module-'))
  if (kept.length === 0) process.once('exit', () => kept.forEach(tidyUp))
  kept.push(folder)
  const file = join(folder, 'module.mjs')
  writeFileSync(file, code)
  return pathToFileURL(file).href
}
