import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { directoriesFor } from '../../shared/directories.ts'
import { filesUnder, namesIn } from '../../shared/list-files.ts'
import { Grader, type Submission } from '../grading/grader.ts'
import type { Key } from '../grading/key.ts'
import { makeReport, type LabReport } from '../grading/report.ts'
import { challengeResult } from '../grading/challenge.ts'
import { findManifest, type Manifest } from '../grading/lab/manifest.ts'
import { moduleRoots } from '../shared/module-roots.ts'
import packageJson from '../package.json' with { type: 'json' }
import { projectRoot } from '../shared/project.ts'
import { gradeFiles } from '../labs/grade-submission.ts'
import type { ClassSettings } from './grades/class-settings.ts'
import { contentHash, type LabSubmission } from './submissions/lab-submission.ts'
import { atChallengeRevision } from '../grading/lab/revisions.ts'

export interface GradeRequest {
  readonly manifest: Manifest
  readonly labSubmission: LabSubmission
  /** The tasks to grade. Default: every task in the manifest. */
  readonly tasks?: readonly string[]
  readonly assignedSeeds?: Submission['assignedSeeds']
  /** Aborts grading. */
  readonly signal: AbortSignal
}

/** Grades lab submissions one at a time. */
export interface SubmissionGrader {
  /** If the request is aborted, the returned report is incomplete. */
  grade(request: GradeRequest): Promise<LabReport>
  /** Releases the grader's resources. Callers must always call this. */
  close(): Promise<void>
}

export type CreateGrader = (key?: Key) => SubmissionGrader

export const sandboxed: CreateGrader = (key) => new SandboxedGrader(key)

/**
 * Grades a copy of each lab submission in a fresh temporary directory. No other class code calls the grader directly.
 */
export class SandboxedGrader implements SubmissionGrader {
  readonly #key: Key | undefined
  readonly #grader: Grader

  constructor(key: Key | undefined) {
    this.#key = key
    // We already run one grader per CPU core, so each grader runs its tasks sequentially.
    this.#grader = new Grader({ concurrency: 1, ...(key === undefined ? {} : { key }) })
  }

  async grade(request: GradeRequest): Promise<LabReport> {
    const report = await this.#grade(request)
    const { labSubmission, tasks, signal } = request
    // Regrading a single task keeps the stored medal.
    if (labSubmission.challenge === undefined || tasks !== undefined) return report
    const { lab } = labSubmission.challenge
    const grading = this.#grade({
      manifest: atChallengeRevision(findManifest(lab), request.manifest),
      labSubmission: { submission: labSubmission.submission, ...labSubmission.challenge },
      signal,
    })
    return { ...report, challenge: await challengeResult(lab, grading) }
  }

  async #grade({ manifest, labSubmission, tasks, assignedSeeds, signal }: GradeRequest): Promise<LabReport> {
    if (labSubmission.trouble !== undefined) return ungradableReport(manifest, labSubmission.trouble, this.#key, tasks)
    if (labSubmission.undecided !== undefined) throw new Error(labSubmission.undecided)
    return await gradeFiles(this.#grader, manifest, labSubmission.files, {
      assignedSeeds,
      diagrams: true,
      signal,
      ...(tasks === undefined ? {} : { tasks }),
    })
  }

  async close(): Promise<void> {
    await this.#grader.close()
  }
}

/** Builds the report for work that can't be graded, in which every task is missing for the given reason. */
function ungradableReport(manifest: Manifest, reason: string, key?: Key, tasks?: readonly string[]): LabReport {
  const taskIds = tasks ?? manifest.tasks.map(({ id }) => id)
  const verdicts = taskIds.map((task) => ({ task, status: 'missing', message: reason }) as const)
  return makeReport(manifest, verdicts, {
    output: '',
    isolation: { inForce: [], missing: [], doesNotHold: [] },
    terms: { grader: packageJson.version, seeds: key ? 'public and hidden' : 'public', ...(key && { key: key.id }) },
    gradedAt: new Date().toISOString(),
    seconds: 0,
  })
}

/** Hashes everything that a grade depends on: the submitted files, the lab, the key, the grader, and any seeds. */
export function gradingDigest(
  labSubmission: LabSubmission,
  manifest: Manifest,
  { grader, key }: ClassSettings['gradedWith'],
  assignedSeeds: readonly number[] = [],
): string {
  const { id, files, tasks } = manifest
  const lab = {
    id,
    files,
    revision: manifest.revision,
    exports: manifest.exports,
    tasks: tasks.map(({ id: task, points, tier }) => [task, points, tier]),
  }
  const text = JSON.stringify([
    contentHash(labSubmission),
    lab,
    key,
    grader,
    ...assignedSeeds,
    ...(labSubmission.challenge ? [contentHash(labSubmission.challenge), manifest.challengeRevision] : []),
  ])
  return createHash('sha256').update(text).digest('hex')
}

let cachedDigest: string | undefined
const versionFile = join(projectRoot, 'engine', 'core', 'version.ts')

/** Returns {@link hashGrader} as it was on the first call. */
export function graderDigest(): string {
  return (cachedDigest ??= hashGrader())
}

/**
 * Hashes the grading code and the versions of its libraries. Peerlab's own version doesn't count, so a release that
 * changes neither keeps a class's results.
 */
export function hashGrader(): string {
  const engineManifest = JSON.parse(readFileSync(join(projectRoot, 'engine', 'package.json'), 'utf8')) as {
    readonly dependencies: object
  }
  const { '@peerlab/engine': _, ...libraries } = { ...packageJson.dependencies, ...engineManifest.dependencies }
  const hash = createHash('sha256').update(JSON.stringify(libraries))
  for (const root of moduleRoots()) {
    const labs = namesIn(join(root, 'labs')).map((lab) => join('labs', lab, 'contract'))
    const sourceFolders = root === projectRoot ? directoriesFor('grades') : ['protocols', 'scenarios']
    for (const folder of [...sourceFolders, ...labs.sort()]) {
      const names = filesIn(join(root, folder)).filter((name) => name !== versionFile)
      for (const name of names.sort()) {
        const text = readFileSync(name, 'utf8').replaceAll('\r\n', '\n')
        hash.update(`\0${name.slice(root.length).replaceAll('\\', '/')}\0${text}`)
      }
    }
  }
  return hash.digest('hex')
}

/** Lists the full paths of the source files under a directory, or nothing if the directory doesn't exist. */
function filesIn(folder: string): string[] {
  const isInPackage = (path: string): boolean => /node_modules|\btarget\b/.test(relative(folder, dirname(path)))
  return filesUnder(folder).filter((path) => /\.(?:ts|rs|go)$/.test(path) && !isInPackage(path))
}
