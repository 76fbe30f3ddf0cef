import type { Manifest } from '../../../course/labs/manifest.ts'
import { digestOf, readDigests, unknownDigest, type Passes } from '../../../course/labs/passes.ts'
import { findProgram } from '../../../course/labs/program.ts'
import { summarizeProgress, type LabProgress } from '../../../course/labs/progress-summary.ts'
import type { SharedWork } from '../../../stage/protocol/lab-workspace.ts'
import type { Files } from './labs.ts'
import { isReleasedStarter } from '../../../course/labs/released-starters.ts'

/** A student's work in one lab. Every field is part of the stored format. */
export interface Work extends Passes {
  readonly files: Files
  /** The files that the student has added and imported, as of the last sync or loaded archive. */
  readonly helpers?: Files | undefined
  /** The helpers that this page has replaced, and that a workspace has yet to save. */
  readonly unsentHelpers?: readonly string[] | undefined
  /** The digest of the code that last failed each task. Without it, a failure looks like a task that nobody checked. */
  readonly failures?: Passes['digests']
  /** How many hints were shown, by task. */
  readonly hints: { readonly [task: string]: number }
  /** The student's guess for each prediction. */
  readonly guesses?: { readonly [prediction: string]: number } | undefined
  /** When `files` last changed, in ms since the epoch. Optional in the practice site's storage. */
  readonly editedAt?: number | undefined
  /** When the student last loaded files, in ms since the epoch. */
  readonly loadedAt?: number | undefined
  /** True while `files` is an unmodified copy of the starter code, in which case newer starter code may replace it. */
  readonly isUntouched?: boolean | undefined
  /** The files and helpers that Undo restores. Set when the files are replaced, and cleared by the next edit. */
  readonly before?: Files | undefined
  /** Earlier versions of the files, most recent first. Only the student can delete one, unless it `isFromDisk`. */
  readonly versions?: readonly Version[] | undefined
  /** What the workspace had at the last sync, which tells us which side has changed since. */
  readonly synced?: SharedWork | undefined
  /** The files of a write that the workspace hasn't confirmed. It may have saved them anyway. */
  readonly unconfirmed?: Files | undefined
  /** The hashes of the files that a page sent as it was hidden or closed, without waiting for an answer. */
  readonly sentHashes?: readonly string[] | undefined
  /** True if the latest change to the workspace's files came from this browser. */
  readonly isSavedFromBrowser?: boolean | undefined
  /** What a sync did to the code. It stays until the student dismisses it. */
  readonly syncNotice?: 'conflict' | 'imported' | 'reset' | undefined
  /** For work without a workspace, its `editedAt` (or 0) when a workspace imported it. */
  readonly importedEditAt?: number | undefined
}

export interface Version extends Pick<Work, 'files' | 'editedAt'> {
  /** True if another program both wrote and replaced these files. The history keeps a limited number of those. */
  readonly isFromDisk?: boolean | undefined
}

/** The key of a lab's work in `localStorage`. Workspaces that take turns on a port share an origin, but not their keys. */
export function workStorageKey(lab: string, workspace?: string): string {
  return workspace === undefined ? `peerlab.practice.${lab}` : `peerlab.workspace.${workspace}.${lab}`
}

/** Fills in any files that the stored work lacks from the lab's current starter code. */
export function withStarter(work: Work | undefined, starter: Files): Work {
  if (work === undefined) return { files: starter, passed: [], hints: {}, isUntouched: true }
  const { isUntouched = isUnflaggedStarter(work), ...rest } = work
  // In a workspace, newer starter code has to come from the disk, or it would look like an edit.
  const files = isUntouched && work.synced === undefined ? starter : { ...starter, ...work.files }
  return { ...rest, files, ...(haveSameText(files, starter) && { isUntouched: true }) }
}

/** The releases that stored no timestamp didn't store `isUntouched` either. */
function isUnflaggedStarter({ editedAt, files }: Work): boolean {
  return editedAt === undefined && Object.entries(files).every(([name, text]) => isReleasedStarter(name, text))
}

/** Returns the lab's own files, starting with the main file, and the helpers that it imports. */
export function allFiles({ files, helpers }: Pick<Work, 'files' | 'helpers'>): Files {
  if (helpers === undefined) return files
  return { ...files, ...findProgram(Object.keys(files)[0]!, (path) => files[path] ?? helpers[path]).files }
}

export function digestOfWork(lab: Pick<Manifest, 'files' | 'revision'>, work: Work): string {
  const files = allFiles(work)
  return digestOf(lab, findProgram(lab.files[0]!, (path) => files[path]).files)
}

/** Sorts a lab's tasks by their result on the code with this digest. */
export function resultsOf({ tasks }: Pick<Manifest, 'tasks'>, work: Work, digest: string) {
  const ids = tasks.map(({ id }) => id)
  const passed = ids.filter((id) => work.passed.includes(id) && work.digests?.[id] === digest)
  const failed = ids.filter((id) => !passed.includes(id) && work.failures?.[id] === digest)
  return { passed, failed, unchecked: ids.filter((id) => !passed.includes(id) && !failed.includes(id)) }
}

export function summarizeWork(lab: Omit<Manifest, 'starter'>, work: Work | undefined): LabProgress {
  if (work === undefined || (work.isUntouched && work.passed.length === 0))
    return summarizeProgress(lab, { passed: [] }, () => unknownDigest)
  const digest = digestOfWork(lab, work)
  const { passed, unchecked } = resultsOf(lab, work, digest)
  if (unchecked.length === 0) return summarizeProgress(lab, { ...work, passed }, () => digest)
  return { ...summarizeProgress(lab, work, () => digest), unchecked: unchecked.length }
}

/** Records what the student typed. */
export function editFiles(work: Work, files: Files, starter: Files): Work {
  if (haveSameText(work.files, files)) return work
  // Stored work may have the replaced files only in `before`.
  const { before: _, isUntouched: __, ...rest } = addVersions(work, work.before ? [{ files: work.before }] : [])
  return { ...rest, files, editedAt: Date.now(), ...(haveSameText(files, starter) && { isUntouched: true }) }
}

/** Replaces the files and their helpers, and keeps the current code as one version unless it's unmodified starter code. */
export function replaceFiles(work: Work, files: Files, starter: Files, helpers = work.helpers): Work {
  const edited = editFiles(work, files, starter)
  const changed = Object.keys(changedFiles(work.helpers ?? {}, helpers ?? {}))
  const unsentHelpers = [...new Set([...(work.unsentHelpers ?? []), ...changed])]
  const replaced = changed.length === 0 ? edited : { ...edited, helpers, unsentHelpers }
  const overwritten = changedFiles(helpers ?? {}, work.helpers ?? {})
  if (haveSameText(work.files, starter) || (edited === work && Object.keys(overwritten).length === 0)) return replaced
  // A workspace's other helpers stay on disk.
  const before = { ...(work.synced === undefined ? allFiles(work) : work.files), ...overwritten }
  return { ...addVersions(replaced, [{ files: before, editedAt: work.editedAt }]), before }
}

/** Like {@link replaceFiles}, but replaces only the files and helpers that have these paths. */
export function overlayFiles(work: Work, added: Files, starter: Files): Work {
  const entries = Object.entries(added)
  const files = { ...work.files, ...Object.fromEntries(entries.filter(([path]) => path in starter)) }
  const helpers = { ...work.helpers, ...Object.fromEntries(entries.filter(([path]) => !(path in starter))) }
  // The notice says what's in the editor, which is about to change.
  return { ...replaceFiles(work, files, starter, helpers), syncNotice: undefined }
}

/**
 * Merges two copies of a lab's work without losing a version from either copy. The most recently edited files become
 * the current files. If the timestamps don't show which files are newer, `local` wins.
 */
export function mergeWork(local: Work, other: Work): Work {
  const isOtherNewer = local.isUntouched || (other.editedAt ?? -Infinity) > (local.editedAt ?? Infinity)
  const [newer, older] = isOtherNewer && !other.isUntouched ? [other, local] : [local, other]
  const isSame = haveSameText(newer.files, older.files)
  const versions = [
    ...(isSame || older.isUntouched ? [] : [older]),
    ...(older.versions ?? []),
    ...(older.before ? [{ files: older.before }] : []),
  ]
  return {
    ...addVersions(newer, versions),
    passed: isSame ? [...new Set([...newer.passed, ...older.passed])] : newer.passed,
    digests: older.digests ? { ...older.digests, ...newer.digests } : newer.digests,
    hints: mergeCounts(newer.hints, older.hints),
  }
}

/** Keeps each of the given versions in the work's history until the student deletes it. */
export function addVersions(work: Work, added: readonly Version[]): Work {
  const versions = [...(work.versions ?? [])]
  for (const { files, editedAt } of added.toReversed()) {
    const index = versions.findIndex((existing) => haveSameText(existing.files, files))
    if (index === -1) versions.unshift({ files, editedAt })
    else if (versions[index]!.isFromDisk) versions[index] = { files, editedAt }
  }
  return versions.length === 0 ? work : { ...work, versions }
}

/** Ignores line endings, because the editor normalizes them. */
export function haveSameText(a: Files, b: Files): boolean {
  return Object.keys({ ...a, ...b }).every((name) => normalize(a[name]) === normalize(b[name]))
}

/** Returns the files of `after` whose text isn't the same in `before`. */
export function changedFiles(before: Files, after: Files): Files {
  return Object.fromEntries(Object.entries(after).filter(([name, text]) => normalize(text) !== normalize(before[name])))
}

function normalize(text: string | undefined): string | undefined {
  return text?.replaceAll(/\r\n?/g, '\n')
}

type Counts = { readonly [name: string]: number }

/** Merges counters that only ever grow. */
export function mergeCounts(a: Counts, b: Counts): Counts {
  const larger = Object.entries(b).filter(([name, count]) => !(a[name]! >= count))
  return { ...a, ...Object.fromEntries(larger) }
}

/** Returns undefined if the text isn't stored work. Unknown fields are preserved, since a newer release may need them. */
export function parseWork(text: string): Work | undefined {
  let stored: Partial<Work>
  try {
    stored = (JSON.parse(text) ?? {}) as Partial<Work>
  } catch {
    return undefined
  }
  const { files, helpers, passed, digests, hints, before, versions, ...rest } = stored
  if (!isFiles(files)) return undefined
  if (versions !== undefined && !(Array.isArray(versions) && versions.every((version) => isFiles(version?.files))))
    return undefined
  const tasks = Array.isArray(passed) ? passed.filter((task) => typeof task === 'string') : []
  return {
    ...rest,
    files,
    passed: tasks,
    ...(digests !== undefined && { digests: readDigests(tasks, digests) }),
    hints: typeof hints === 'object' && hints !== null ? hints : {},
    ...(isFiles(helpers) && { helpers }),
    ...(isFiles(before) && { before }),
    ...(versions && { versions }),
  }
}

function isFiles(value: unknown): value is Files {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
  const texts = Object.values(value)
  return texts.length > 0 && texts.every((text) => typeof text === 'string')
}
