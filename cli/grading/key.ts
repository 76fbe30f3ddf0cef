import { createHash } from 'node:crypto'
import { fileKinds } from '../../shared/file-limits.ts'
import { decodeKey } from '../migrations/unmarked-key.ts'
import { UsageError } from '../shared/failure.ts'
import { formatArgument } from '../shared/format.ts'
import { readInput } from '../shared/read-input.ts'

/** An instructor's secret key, from which we derive the seeds, attackers, and bounds of the hidden tests. */
export interface Key {
  readonly bytes: Uint8Array
  /** A fingerprint of eight hex digits that identifies the key without revealing it. */
  readonly id: string
}

/** A shorter key could be guessed. */
const minKeyBytes = 16

/** It fails if the file exists, because a key can't be recovered. */
const createKeyScript =
  "fs.writeFileSync(process.argv[1], crypto.randomBytes(32).toString('hex'), { flag: 'wx', mode: 0o600 })"

/**
 * Reads a key from a text file and trims surrounding whitespace. The same text gives the same key in any Unicode
 * encoding, including PowerShell's UTF-16.
 */
export function readKey(file: string): Key {
  const fix =
    'If your class already has a key, find that file, because a new key changes the hidden tests.\n' +
    `To create one, run: node -e "${createKeyScript}" ${formatArgument(file)}`
  const bytes = Buffer.from(decodeKey(readInput(file, fileKinds.key, fix)).trim())
  if (bytes.length < minKeyBytes) {
    throw new UsageError(
      `The key in ${file} is only ${bytes.length} bytes long. It needs at least ${minKeyBytes} so that students can't guess it.`,
      fix,
    )
  }
  return { bytes, id: createHash('sha256').update('peerlab key id\0').update(bytes).digest('hex').slice(0, 8) }
}
