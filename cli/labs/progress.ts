import { existsSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { readPassedInBrowser } from '../../course/labs/browser-progress.ts'
import { addDigests, readDigests, type Passes } from '../../course/labs/passes.ts'
import { isUntouchedLab } from '../../course/labs/untouched.ts'
import { workspaceRoot } from '../shared/project.ts'
import { readText } from '../../shared/read-text.ts'
import { replacePath } from '../../shared/replace-path.ts'

export interface LabProgress extends Passes {
  /** True if `passed` is about the code on the practice site. */
  readonly isFromBrowser?: boolean
  /** The number of hints revealed for each task. */
  readonly hints: { readonly [task: string]: number }
  /** The student's guess for each prediction. */
  readonly guesses?: { readonly [prediction: string]: number } | undefined
  /** When the student last worked on the lab, as an ISO 8601 timestamp in UTC. */
  readonly usedAt?: string
  /** The smallest failure that the fuzzer has found. */
  readonly find?: FuzzFailure
}

export interface FuzzFailure {
  /** The number of injected messages. */
  readonly messages: number
  /** The title of the violated property. */
  readonly property: string
  /** A link that replays the failure. */
  readonly replay: string
}

export type Progress = { readonly [lab: string]: LabProgress }

const emptyProgress: LabProgress = { passed: [], hints: {} }

/** Unknown fields are kept, since a newer release may need them. */
const progressSchema = v.record(
  v.string(),
  v.pipe(
    v.looseObject({
      passed: v.optional(v.array(v.string()), []),
      hints: v.optional(v.record(v.string(), v.number()), {}),
    }),
    v.transform((lab) => ({ ...lab, digests: readDigests(lab.passed, lab['digests']) })),
  ),
)

/** Stores a student's progress in a JSON file. It's only a convenience, and grades never depend on it. */
export class ProgressFile {
  readonly path: string
  readonly #workspace: string

  constructor(path = join(workspaceRoot, '.peerlab', 'progress.json')) {
    this.path = path
    this.#workspace = join(path, '..', '..')
  }

  /** A lab whose files are still the starter has passed nothing, whatever is stored. */
  of(lab: string): LabProgress {
    const stored = this.#read()[lab] ?? emptyProgress
    if (stored.passed.length === 0 || !isUntouchedLab(this.#workspace, lab)) return stored
    // If the student has worked on the lab, their code may come back from a stash or a branch, so we keep its results.
    if (stored.usedAt === undefined) this.amend(lab, (before) => ({ ...before, passed: [] }))
    return { ...stored, passed: [] }
  }

  /** Like {@link of}, but includes the results of code that the starter has replaced, as after `git stash`. */
  saved(lab: string): LabProgress {
    const stored = this.#read()[lab]
    return stored?.usedAt === undefined ? this.of(lab) : stored
  }

  /** Like {@link of}, but uses the practice site's results if more tasks pass there. */
  bestOf(lab: string): LabProgress {
    const own = this.of(lab)
    const passed = readPassedInBrowser(this.#workspace)[lab] ?? []
    return passed.length > own.passed.length ? { ...own, passed, digests: undefined, isFromBrowser: true } : own
  }

  /** The ID of the most recently used lab. */
  get last(): string | undefined {
    const labs = Object.entries(this.#read()).map(([lab, { usedAt = '' }]) => [usedAt, lab] as const)
    const [usedAt, lab] = labs.sort(([a], [b]) => (a < b ? -1 : 1)).at(-1) ?? ['']
    return usedAt === '' ? undefined : lab
  }

  update(lab: string, change: (before: LabProgress) => LabProgress): void {
    this.#write(lab, { ...change(this.saved(lab)), usedAt: new Date().toISOString() })
  }

  /** Saves the tasks that pass on the code with this digest, without making the lab the most recently used one. */
  record(lab: string, passed: readonly string[], digest: string): void {
    this.amend(lab, (before) => ({ ...before, passed, digests: addDigests(before, passed, digest) }))
  }

  /** Like {@link update}, but leaves the most recently used lab as it is, and never throws. */
  amend(lab: string, change: (before: LabProgress) => LabProgress): void {
    try {
      this.#write(lab, change(this.#read()[lab] ?? emptyProgress))
    } catch {
      // A read-only workspace still gets its grade and its list of labs.
    }
  }

  #write(lab: string, progress: LabProgress): void {
    const after = { ...this.#readOrThrow(), [lab]: progress }
    writeAtomically(this.path, `${JSON.stringify(after, null, 2)}\n`)
  }

  #read(): Progress {
    try {
      return this.#readOrThrow()
    } catch {
      return {} // A file that we can't read or move mustn't keep the student from their code.
    }
  }

  #readOrThrow(): Progress {
    if (!existsSync(this.path)) return {}
    const text = readText(this.path)
    try {
      return v.parse(progressSchema, JSON.parse(text))
    } catch {
      // Back up the corrupt file, without overwriting an earlier backup.
      let backup = `${this.path}.broken`
      for (let count = 2; existsSync(backup); count++) backup = `${this.path}.broken-${count}`
      replacePath(this.path, backup)
      return {}
    }
  }
}
