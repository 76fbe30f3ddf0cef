/** Ties each passed task to the code that passed it. The browser, the terminal, and Vitest share these rules. */
import { hashFile } from './hash-file.ts'
import type { Manifest } from './manifest.ts'
import type { Program } from './program.ts'

/** Both fields are part of the stored formats. */
export interface Passes {
  /** The tasks that passed their last check. They decide where a student can go, even if the code has changed since. */
  readonly passed: readonly string[]
  /** The {@link digestOf} the code that passed each task. Optional in lab progress. */
  readonly digests?: { readonly [task: string]: string } | undefined
}

/** The passes that can't be presented as current. */
export interface Outdated {
  readonly tasks: readonly string[]
  /** It's `unchecked` if the code may be the same, as when a pass has no digest or the lab has a new revision. */
  readonly reason: 'changed' | 'unchecked'
}

/** Stands for code that we couldn't identify. It matches no digest, not even itself. */
export const unknownDigest = ''

const digestFormat = /^\d+:([A-Za-z0-9+/]{43}=)$/

/** Identifies a revision of a lab and the student's files, whatever their order and line endings. */
export function digestOf({ revision = 1 }: Pick<Manifest, 'revision'>, files: Program['files']): string {
  const hashes = Object.entries(files).map(([path, text]) => hashFile(path, text))
  return `${revision}:${hashFile('', hashes.sort().join('\n'))}`
}

/** Returns the digests after a check in which these tasks passed. */
export function addDigests({ digests }: Passes, tasks: readonly string[], digest: string): Passes['digests'] {
  return { ...digests, ...Object.fromEntries(tasks.map((task) => [task, digest])) }
}

/** Reads the stored digests of the passed tasks. A malformed one becomes {@link unknownDigest}. */
export function readDigests(passed: readonly string[], stored: unknown): Passes['digests'] {
  if (stored === undefined) return undefined
  const isRecord = typeof stored === 'object' && stored !== null && !Array.isArray(stored)
  const digests: Record<string, string> = {}
  for (const task of passed) {
    const digest: unknown = isRecord ? Reflect.get(stored, task) : unknownDigest
    if (digest !== undefined) digests[task] = typeof digest === 'string' ? digest : unknownDigest
  }
  return digests
}

interface TaskList {
  readonly tasks: readonly { readonly id: string }[]
}

/**
 * Returns undefined if every pass is known to hold for the current code.
 *
 * @param readDigest returns the current code's digest. We only call it if a task has passed.
 */
export function findOutdated(lab: TaskList, passes: Passes, readDigest: () => string): Outdated | undefined {
  const { passed, digests = {} } = passes
  const done = lab.tasks.map(({ id }) => id).filter((id) => passed.includes(id))
  if (done.length === 0) return undefined
  const current = readDigest()
  const tasks = done.filter((id) => current === unknownDigest || digests[id] !== current)
  if (tasks.length === 0) return undefined
  return {
    tasks,
    reason: tasks.some((id) => haveOtherFiles(digests[id] ?? unknownDigest, current)) ? 'changed' : 'unchecked',
  }
}

/** Returns the words that go beside an outdated score. */
export function describeOutdated(reason: Outdated['reason']): string {
  return reason === 'changed' ? 'code changed' : 'not checked'
}

function haveOtherFiles(a: string, b: string): boolean {
  const [left, right] = [a, b].map((digest) => digestFormat.exec(digest)?.[1])
  return left !== undefined && right !== undefined && left !== right
}
