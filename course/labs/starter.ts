import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readText } from '../../shared/read-text.ts'
import type { Manifest } from './manifest.ts'

/**
 * A lab's file as students begin with it, whatever was written into it since. The manifest knows it by its blob id: git
 * gives it back in a clone, and in an installed package nobody has touched it.
 *
 * @param root the folder of Peerlab
 * @returns undefined where neither the file nor git has it
 */
export function findStarter(root: string, { id, starter }: Manifest, file: string): string | undefined {
  const path = join(root, 'labs', id, file)
  const blob = starter[file]
  const text = existsSync(path) ? readText(path) : ''
  if (blobId(text) === blob) return text
  try {
    return execFileSync('git', ['cat-file', 'blob', String(blob)], {
      cwd: root,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    })
  } catch {
    return undefined
  }
}

/** The id under which git keeps this text, whatever line ends a checkout has given it. */
export function blobId(text: string): string {
  const bytes = Buffer.from(text.replaceAll('\r\n', '\n'))
  return createHash('sha1').update(`blob ${bytes.length}\0`).update(bytes).digest('hex')
}
