/** Three-way merges of a lab's work. Files merge whole, so the student never gets code that nobody wrote. */
import { isReleasedStarter } from '../../../course/labs/released-starters.ts'
import { hashFile } from '../../../course/labs/hash-file.ts'
import type { SharedWork } from '../../../stage/protocol/lab-workspace.ts'
import type { Files } from '../../../ui/labs/code/labs.ts'
import {
  addVersions,
  changedFiles,
  editFiles,
  haveSameText,
  withStarter,
  type Work,
} from '../../../ui/labs/code/work.ts'
import { addDiskVersion } from './disk-versions.ts'

type Numbers = SharedWork['hints']

interface Merge {
  readonly merged: SharedWork
  readonly hasConflict: boolean
}

/** Applies what has changed on disk since the last sync. The code that this replaces goes to the history. */
export function mergeFromDisk(stored: Work, onDisk: SharedWork, starter: Files): Work {
  const work = confirmSavedFiles(stored, onDisk.files, starter)
  const base = lastSynced(work, starter)
  // A missing file isn't an edit, since some editors remove a file while they save it.
  const synced = { ...onDisk, files: { ...starter, ...base.files, ...onDisk.files } }
  if (isSameWork(base, synced)) return work
  const { merged, hasConflict } = merge(base, work, synced)
  const result: Work = { ...editFiles(work, merged.files, starter), ...merged, synced }
  if (haveSameText(work.files, merged.files)) return result
  return keepReplaced({ ...result, isSavedFromBrowser: false }, work, starter, hasConflict)
}

/** What the workspace had at the last sync. Before the first, we assume that it has the starter. */
export function lastSynced(work: Work, starter: Files): SharedWork {
  return work.synced ?? withStarter(undefined, starter)
}

/** Recognizes our own save if its answer was lost, or if it failed after writing some of the files. */
function confirmSavedFiles(work: Work, onDisk: Files, starter: Files): Work {
  const { unconfirmed = {}, sentHashes } = work
  const unsaved = changedFiles(onDisk, unconfirmed)
  const saved = Object.entries(onDisk).filter(
    ([name, text]) => (name in unconfirmed && !(name in unsaved)) || sentHashes?.includes(hashFile(name, text)),
  )
  if (saved.length === 0) return work
  const base = lastSynced(work, starter)
  const synced = { ...base, files: { ...base.files, ...Object.fromEntries(saved) } }
  const remaining = sentHashes?.filter((hash) => saved.every(([name, text]) => hashFile(name, text) !== hash))
  return { ...work, synced, unconfirmed: unsaved, sentHashes: remaining, isSavedFromBrowser: true }
}

function keepReplaced(result: Work, previous: Work, starter: Files, hasConflict: boolean): Work {
  const isStarter = (name: string, text: string): boolean => text === starter[name] || isReleasedStarter(name, text)
  const replaced = Object.entries(changedFiles(result.files, previous.files))
  const ownFiles = replaced.filter(([name, text]) => !isStarter(name, text)).map(([name]) => name)
  if (ownFiles.length === 0) return result
  const kept = addVersions(result, [previous])
  if (hasConflict) return { ...kept, syncNotice: 'conflict' }
  if (ownFiles.some((name) => isStarter(name, result.files[name]!))) return { ...kept, syncNotice: 'reset' }
  // An editor with an outdated buffer can overwrite what the student typed here.
  return previous.isSavedFromBrowser ? kept : addDiskVersion(result, previous)
}

/** Adds work that the browser stored without a workspace. It only ever replaces starter code. */
export function mergeStandalone(work: Work, standalone: Work, starter: Files): Work {
  // Either side may have an outdated starter, which isn't an edit.
  const baseFiles = { ...starter, ...releasedStarters(work.files) }
  const edits = changedFiles({ ...starter, ...releasedStarters(standalone.files) }, standalone.files)
  const ours = { ...standalone, files: { ...baseFiles, ...edits } }
  const { merged, hasConflict } = merge(withStarter(undefined, baseFiles), ours, work)
  const result = addToHistory({ ...editFiles(work, merged.files, starter), ...merged }, standalone)
  if (hasConflict) return { ...result, syncNotice: 'conflict' }
  if (haveSameText(work.files, merged.files)) return result
  const { helpers = {} } = standalone
  return {
    ...result,
    helpers: { ...work.helpers, ...helpers },
    unsentHelpers: Object.keys(helpers),
    syncNotice: 'imported',
  }
}

function releasedStarters(files: Files): Files {
  return Object.fromEntries(Object.entries(files).filter(([name, text]) => isReleasedStarter(name, text)))
}

/** Keeps every version of the code in `other`. */
export function addToHistory(work: Work, other: Work): Work {
  const current = other.isUntouched ? [] : [other]
  const replaced = other.before ? [{ files: other.before }] : []
  return addVersions(work, [...current, ...replaced, ...(other.versions ?? [])])
}

export function isSameWork(a: SharedWork, b: SharedWork): boolean {
  return (
    haveSameText(a.files, b.files) &&
    a.passed.toSorted().join() === b.passed.toSorted().join() &&
    a.passed.every((task) => a.digests?.[task] === b.digests?.[task]) &&
    haveSameNumbers(a.hints, b.hints) &&
    haveSameNumbers(a.guesses, b.guesses)
  )
}

/** If both sides changed a file, theirs wins. */
function merge(base: SharedWork, ours: SharedWork, theirs: SharedWork): Merge {
  const ourChanges = changedFiles(base.files, ours.files)
  const theirChanges = changedFiles(base.files, theirs.files)
  const overwritten = Object.keys(changedFiles(ours.files, theirChanges))
  const ourNewDigests = Object.entries(ours.digests ?? {}).filter(([task, digest]) => digest !== base.digests?.[task])
  const merged = {
    files: { ...ours.files, ...theirChanges },
    // Our results say nothing about code that we haven't seen.
    passed: overwritten.length > 0 ? theirs.passed : mergeSets(base.passed, ours.passed, theirs.passed),
    digests: { ...ours.digests, ...theirs.digests, ...Object.fromEntries(overwritten.length > 0 ? [] : ourNewDigests) },
    hints: mergeNumbers(Math.max, base.hints, ours.hints, theirs.hints),
    guesses: mergeNumbers((ourGuess) => ourGuess, base.guesses, ours.guesses, theirs.guesses),
  }
  return { merged, hasConflict: overwritten.some((name) => name in ourChanges) }
}

function mergeSets(base: readonly string[], ours: readonly string[], theirs: readonly string[]): string[] {
  const isRemoved = (item: string): boolean => base.includes(item) && !(ours.includes(item) && theirs.includes(item))
  return [...new Set([...ours, ...theirs])].filter((item) => !isRemoved(item))
}

function mergeNumbers(
  resolve: (ours: number, theirs: number) => number,
  base: Numbers = {},
  ours: Numbers = {},
  theirs: Numbers = {},
): Numbers {
  const merged = { ...theirs }
  for (const [key, value] of Object.entries(ours))
    if (value !== base[key]) merged[key] = resolve(value, theirs[key] ?? value)
  return merged
}

function haveSameNumbers(a: Numbers = {}, b: Numbers = {}): boolean {
  return Object.keys({ ...a, ...b }).every((key) => a[key] === b[key])
}
