/**
 * Starters, known-wrong solutions, and bots are derived from the reference solution, and their lines don't match the
 * author's file. We track where each line came from, so that an error can point to the line that the author edits.
 */
import { applyMistake, type Mistake } from '@peerlab/engine/judging'

export interface LineOrigin {
  /** A file and line, such as `solutions/acks/courier.ts:31`. */
  readonly location: string
  /** The location of the patch that changed this line, if any. */
  readonly patch?: string
}

export interface DerivedFile {
  readonly text: string
  /** One entry for each line of `text`. */
  readonly origins: readonly LineOrigin[]
}

/** Maps the name under which each file was run to the file. */
export type DerivedFiles = ReadonlyMap<string, DerivedFile>

/** @param lineNumbers the line in `path` that each line of `text` came from. By default, they're the same. */
export function derivedFrom(
  path: string,
  text: string,
  lineNumbers: readonly number[] = text.split('\n').map((_, i) => i + 1),
): DerivedFile {
  return { text, origins: lineNumbers.map((line) => ({ location: `${path}:${line}` })) }
}

/**
 * Applies each change to the first file that contains its text. Throws the same errors as {@link applyMistake}.
 *
 * @param patch where the patch is defined, such as `solutions/acks/mistakes.ts:4`
 */
export function applyPatch(
  files: DerivedFiles,
  { name, changes }: Pick<Mistake, 'name' | 'changes'>,
  patch: string,
): DerivedFiles {
  const patched = new Map(files)
  for (const change of changes) {
    const entries = [...patched]
    const [path, file] = entries.find(([, { text }]) => text.includes(change[0])) ?? entries[0]!
    patched.set(path, edited(file, applyMistake(file.text, { name, changes: [change] }), patch))
  }
  return patched
}

/** Follows the lines through one edit. A new line gets the origin of the line that it replaces or precedes. */
function edited(file: DerivedFile, text: string, patch: string): DerivedFile {
  const before = file.text.split('\n')
  const after = text.split('\n')
  const shorter = Math.min(before.length, after.length)
  let head = 0
  let tail = 0
  while (head < shorter && before[head] === after[head]) head++
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  const end = before.length - tail
  let next = head
  const middle = after.slice(head, after.length - tail).map((line, i, lines): LineOrigin => {
    const kept = before.slice(0, end).indexOf(line, next)
    if (kept >= 0) {
      next = kept + 1
      return file.origins[kept]!
    }
    const origin = file.origins[Math.min(next, before.length - 1)]!
    if (next < end - 1 && !lines.includes(before[next]!, i)) next++
    return { ...origin, patch }
  })
  return { text, origins: [...file.origins.slice(0, head), ...middle, ...file.origins.slice(end)] }
}

/** Replaces each location in a derived file, such as `courier.ts:28:5`, with its origin. */
export function withOrigins(message: string, files: DerivedFiles): string {
  return message.replace(/(?<=^|[\s(])([^\s():]+):(\d+)(?::\d+)?/g, (whole, name: string, line: string) => {
    const origin = files.get(name)?.origins[Number(line) - 1]
    if (origin === undefined) return whole
    return origin.patch === undefined ? origin.location : `${origin.location} (changed by ${origin.patch})`
  })
}
