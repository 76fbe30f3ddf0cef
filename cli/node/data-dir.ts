import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileKinds } from '../../shared/file-limits.ts'
import { readText } from '../../shared/read-text.ts'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { ExecutionError } from '../shared/failure.ts'
import { isRunning } from '../shared/is-running.ts'

/** Claims a node's directory for this process, and returns a function that releases it. */
export function lockDataDir(dir: string): () => void {
  mkdirSync(dir, { recursive: true, mode: 0o700 })
  const file = join(dir, 'peerlab-node.pid')
  if (existsSync(file)) {
    const pid = Number(readFileSync(file, 'utf8'))
    if (pid !== process.pid && isRunning(pid)) {
      throw new ExecutionError(
        `Another node (process ${pid}) is using ${dir}.`,
        `To run a second node, give it its own directory with --data <dir>. If that process isn't a node, delete ${file}.`,
      )
    }
    rmSync(file)
  }
  writeFileSync(file, String(process.pid), { flag: 'wx' })
  return () => rmSync(file, { force: true })
}

/** Returns the node's Ed25519 secret key. A damaged key is never replaced, because it's the node's identity. */
export function getOrCreateKey(dir: string): Uint8Array {
  const file = join(dir, 'node.key')
  if (!existsSync(file)) writeAtomically(file, `${randomBytes(32).toString('hex')}\n`, { mode: 0o600 })
  const hex = readText(file, fileKinds.key).trim()
  if (/^[\da-f]{64}$/i.test(hex)) return Uint8Array.fromHex(hex)
  throw new ExecutionError(
    `${file} doesn't contain a key of 64 hex digits.`,
    'Restore the file, or delete it to give your node a new identity.',
  )
}
