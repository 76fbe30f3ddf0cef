import { closeSync, existsSync, openSync, readSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { decodeKey } from '../migrations/unmarked-key.ts'
import { UsageError } from './failure.ts'

const sourceName = /\.(?:[cm]?[jt]sx?|vue|md)$/i
const projectName = /^(?:package(?:-lock)?|tsconfig|manifest|progress|\.peerlab-class)\.json$|\.sqlite$/i
const sweepStart = /^\{"scenario":"[^\n]*"version":"/
const key = /^[\da-f]{64}\s*$/

/** Recognizes our own output formats, so that a command can overwrite its earlier output under any file name. */
const outputStarts = [
  /^%PDF-/,
  /^PK/,
  /^<(?:\?xml|svg|!doctype html)/i,
  /^\{\s*"/,
  /^\{const peerlabSimulator=/,
  /^id,score,/,
  /^(?:\w+,)*measure,unit,runs,/,
]

/**
 * Throws if writing to `path` would destroy something that can't be regenerated: a file that the command reads, source
 * code, a project file, a grading key, or a sweep's results. One wrong tab completion is enough to cause that.
 *
 * @param option The option that specified the path, such as `--out`.
 * @param others The other files that the command reads or writes.
 */
export function protectUserFiles(option: string, path: string, others: readonly (string | undefined)[] = []): void {
  const stats = statSync(path, { throwIfNoEntry: false })
  if (stats?.isFile() === false) return // writing to a device or a pipe destroys nothing
  const fix = `Choose a different file for ${option}.`
  if (others.some((other) => other !== undefined && identityOf(other) === identityOf(path)))
    throw new UsageError(`${option} points to a file that this command already uses: ${path}`, fix)
  const kind = stats === undefined || stats.size === 0 ? undefined : protectedKind(realpathSync(path))
  if (kind !== undefined) throw new UsageError(`${option} would overwrite ${kind}: ${path}`, fix)
}

function protectedKind(path: string): string | undefined {
  if (projectName.test(basename(path))) return 'a project file'
  const start = readStart(path)
  if (sweepStart.test(start)) return 'the results of a sweep'
  // Any text can be a key, so only its name may give it away.
  if (key.test(start) || path.endsWith('.key')) return 'a grading key'
  if (sourceName.test(path) && !outputStarts.some((pattern) => pattern.test(start))) return 'a source file'
  return undefined
}

/**
 * Returns an ID that's the same for every path to a file, including links and case variants on a case-insensitive disk.
 */
function identityOf(path: string): string {
  if (!existsSync(path)) {
    const dir = dirname(resolve(path))
    return join(existsSync(dir) ? realpathSync(dir) : dir, basename(path))
  }
  const { dev, ino } = statSync(path, { bigint: true })
  // Some network file systems report an inode number of 0 for every file.
  return ino === 0n ? realpathSync(path) : `${dev}:${ino}`
}

function readStart(path: string): string {
  const bytes = Buffer.alloc(4096)
  const file = openSync(path, 'r')
  try {
    // The file may be a key, in any of a key's encodings.
    return decodeKey(bytes.subarray(0, readSync(file, bytes)))
  } finally {
    closeSync(file)
  }
}
