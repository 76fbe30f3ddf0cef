import { readFileSync } from 'node:fs'
import { decodeText } from './decode-text.ts'

/** Reads a text file of a user, however it was saved: see {@link decodeText}. Throws what the system says. */
export function readText(path: string): string {
  return decodeText(readFileSync(path)).text
}
