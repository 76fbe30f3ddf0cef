import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { workspaceRoot } from '../shared/project.ts'
import { readText } from '../../shared/read-text.ts'
import { replacePath } from '../../shared/replace-path.ts'

/** What a student has done in one lab. */
export interface LabProgress {
  /** The tasks that passed when they were judged last. */
  readonly passed: readonly string[]
  /** How many hints were shown, by task. */
  readonly hints: { readonly [task: string]: number }
  /** When it was worked on last, as ISO 8601 in UTC. */
  readonly usedAt?: string
  /** The smallest thing that the fuzzer has broken the code with. */
  readonly find?: Find
}

export interface Find {
  /** How many messages it takes. */
  readonly messages: number
  /** What did not hold. */
  readonly property: string
  /** The run that shows it. */
  readonly replay: string
}

export type Progress = { readonly [lab: string]: LabProgress }

const none: LabProgress = { passed: [], hints: {} }

/** Keeps progress in a small file. It is a convenience: marks never come from it. */
export class ProgressFile {
  readonly path: string

  constructor(path = join(workspaceRoot, '.peerlab', 'progress.json')) {
    this.path = path
  }

  of(lab: string): LabProgress {
    return this.#read()[lab] ?? none
  }

  /** The lab that was worked on last. */
  get last(): string | undefined {
    const labs = Object.entries(this.#read()).map(([lab, { usedAt = '' }]) => [usedAt, lab] as const)
    const [usedAt, lab] = labs.sort(([a], [b]) => (a < b ? -1 : 1)).at(-1) ?? ['']
    return usedAt === '' ? undefined : lab
  }

  update(lab: string, change: (before: LabProgress) => LabProgress): void {
    const progress = this.#read()
    const after = { ...progress, [lab]: { ...change(progress[lab] ?? none), usedAt: new Date().toISOString() } }
    writeAtomically(this.path, `${JSON.stringify(after, null, 2)}\n`)
  }

  #read(): Progress {
    if (!existsSync(this.path)) return {}
    const text = readText(this.path)
    try {
      return JSON.parse(text) as Progress
    } catch {
      // Set the damaged file aside, without replacing one that was set aside earlier.
      let backup = `${this.path}.broken`
      for (let count = 2; existsSync(backup); count++) backup = `${this.path}.broken-${count}`
      replacePath(this.path, backup)
      return {}
    }
  }
}
