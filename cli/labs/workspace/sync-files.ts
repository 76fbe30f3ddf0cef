/**
 * Keeps Peerlab's files up to date in a directory that belongs to a user: a student's workspace, or a class repository.
 * We record the ID of every version that we provide, and only replace or delete a file that still matches one of them.
 */
import { createHash } from 'node:crypto'
import { existsSync, lstatSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { readText } from '../../../shared/read-text.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { removeAbandonedWrites, writeAtomically, type WriteOptions } from '../../../shared/write-atomically.ts'

/** File contents by relative path, with `/` as the separator. */
export type Files = ReadonlyMap<string, string | Uint8Array>

/** For each path, the {@link contentId} of every version that we have provided, oldest first. */
export type FileHistory = ReadonlyMap<string, readonly string[]>

export interface SyncPlan {
  readonly added: readonly string[]
  /** Unmodified files that have a new version. */
  readonly updated: readonly string[]
  /** Files that have a new version, but that the user has modified or deleted. */
  readonly kept: readonly string[]
}

/** Where we save the new versions of files that the user has modified, so that the user can compare them. */
export const newVersionsDir = '.peerlab/new'

/**
 * Writes are atomic, because a half-written file would look like the user's edit. We don't flush to disk, which is too
 * slow for thousands of files.
 */
const bulkWrite = { flush: false }

/**
 * Decides what to do with each file, without changing anything.
 *
 * @param isRestored Whether to write a file again if the user has deleted it.
 */
export function planSync(
  dir: string,
  files: Files,
  history: FileHistory,
  isRestored: (path: string) => boolean = () => false,
): SyncPlan {
  const plan = { added: [] as string[], updated: [] as string[], kept: [] as string[] }
  for (const [path, content] of files) {
    const latest = contentId(content)
    const current = fileId(dir, path)
    const provided = history.get(path) ?? []
    if (current === latest) continue
    if (current === undefined && (provided.length === 0 || isRestored(path))) plan.added.push(path)
    else if (current !== undefined && provided.includes(current)) plan.updated.push(path)
    else if (!provided.includes(latest)) plan.kept.push(path)
  }
  return plan
}

/**
 * Applies an update plan and returns the history to save. After an interruption, it's safe to create and apply a new
 * plan.
 */
export function applySync(dir: string, files: Files, history: FileHistory, plan: SyncPlan): FileHistory {
  const changed = new Set([...plan.added, ...plan.updated])
  const extended = new Map(history)
  for (const [path, content] of files) {
    if (changed.has(path)) replaceFile(join(dir, path), content, { ...bulkWrite, mode: modeOf(content) })
    else if (plan.kept.includes(path)) replaceFile(join(dir, newVersionsDir, path), content, bulkWrite)
    extended.set(path, [...new Set([...(history.get(path) ?? []), contentId(content)])])
  }
  return extended
}

/** A killed update leaves a temporary file beside the one that it was writing, which the next update writes again. */
function replaceFile(path: string, content: string | Uint8Array, options?: WriteOptions): void {
  writeAtomically(path, content, options)
  removeAbandonedWrites(dirname(path), [basename(path)])
}

/**
 * Makes scripts executable. Otherwise npm would change their mode, and git would see an edit that blocks the next pull.
 */
function modeOf(content: string | Uint8Array): number {
  return Buffer.from(content.slice(0, 2)).toString() === '#!' ? 0o777 : 0o666
}

/** Whether a file exists and matches a version that we provided. */
export function isUnmodified(dir: string, path: string, history: FileHistory): boolean {
  const id = fileId(dir, path)
  return id !== undefined && history.get(path)?.includes(id) === true
}

/** The ID that git would give this content. For text, it ignores the CRLF line endings of a Windows checkout. */
export function contentId(content: string | Uint8Array): string {
  const raw = Buffer.from(content)
  const bytes = raw.includes(0) ? raw : Buffer.from(raw.toString('latin1').replaceAll('\r\n', '\n'), 'latin1')
  return createHash('sha1').update(`blob ${bytes.length}\0`).update(bytes).digest('hex')
}

/** Undefined if the file doesn't exist. We never write links, so a link or directory gets an ID that matches nothing. */
export function fileId(dir: string, path: string): string | undefined {
  const file = join(dir, path)
  const stats = lstatSync(file, { throwIfNoEntry: false })
  if (stats === undefined) return undefined
  return stats.isFile() ? contentId(readFileSync(file)) : 'not a file'
}

/** Returns an empty history if the file doesn't exist, and throws if it's damaged. */
export function readHistory(file: string): FileHistory {
  if (!existsSync(file)) return new Map()
  const history = parseHistory(readText(file))
  if (history !== undefined) return history
  throw new ExecutionError(
    `${file} is damaged, so Peerlab can't tell which files you have changed.`,
    'Restore it from git, or delete it and run this command again.',
  )
}

/** Returns undefined if the text isn't a history. */
export function parseHistory(text: string): FileHistory | undefined {
  try {
    const entries = Object.entries(JSON.parse(text) as { [path: string]: string[] })
    return entries.every(([, ids]) => Array.isArray(ids)) ? new Map(entries) : undefined
  } catch {
    return undefined
  }
}

export function writeHistory(file: string, history: FileHistory): void {
  const lines = [...history].map(([path, ids]) => `  ${JSON.stringify(path)}: ${JSON.stringify(ids)}`).sort()
  const text = `{\n${lines.join(',\n')}\n}\n`
  if (fileId(file, '') !== contentId(text)) replaceFile(file, text)
}

export function mergeHistories(...histories: readonly FileHistory[]): FileHistory {
  const merged = new Map<string, readonly string[]>()
  for (const history of histories) {
    for (const [path, ids] of history) merged.set(path, [...new Set([...(merged.get(path) ?? []), ...ids])])
  }
  return merged
}
