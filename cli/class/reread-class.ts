/** Reads today's files for a command that changes a graded class, so that it never makes an import from outdated ones. */
import { isDeepStrictEqual } from 'node:util'
import { safeLine } from '../../shared/safe-text.ts'
import { requireColumns } from '../migrations/class-columns.ts'
import type { Context } from '../shared/context.ts'
import { CliError, UsageError } from '../shared/failure.ts'
import type { LockedClass } from './edit-class.ts'
import { gradeCommand } from './grades/class-settings.ts'
import { uploadId } from './history/upload-ids.ts'
import { planGrading, type GradingPlan } from './plan-grading.ts'
import type { SubmissionGrader } from './submission-grader.ts'
import { codeKey, workKey, type LabSubmission } from './submissions/lab-submission.ts'
import { timeOf } from './submissions/upload.ts'
import type { StoredTerm } from './term/assignment.ts'
import { holdExams } from './term/hold-exams.ts'

export interface ClassReading {
  readonly term: StoredTerm
  /** Set if the term is the stored one, which may be outdated. Its lines say why, and what to do. */
  readonly whyOutdated?: readonly string[] | undefined
}

/** Leaves new work undecided, instead of running it to choose among its files. */
const noGrader: SubmissionGrader = {
  grade: () => Promise.reject(new Error("its versions haven't been compared yet")),
  close: () => Promise.resolve(),
}

/** Plans the last run again. Only `class grade` may store an upload, grade it, or make an exam sheet. */
export async function rereadClass(context: Context, locked: LockedClass<unknown>): Promise<ClassReading> {
  const { state } = locked
  const stored = state.read()!
  const keepStored = (reason: string): ClassReading => {
    requireColumns(stored)
    const next = `Before you upload anything, grade again: ${gradeCommand(stored.settings, locked.folder)}`
    return { term: stored, whyOutdated: [safeLine(reason, Infinity), next] }
  }
  if (stored.settings.shard !== '1/1')
    return { term: stored, whyOutdated: ['Before you upload anything, merge the shards.'] }
  try {
    const plan = await planLastRun(stored, locked)
    if (plan.error !== undefined) throw plan.error
    // Work that the last run left without a result isn't new. Its grade stays empty, and a question says so.
    const known = new Set(stored.labSubmissions.map(identifyWork))
    const isNew = (work: LabSubmission): boolean =>
      !known.has(identifyWork(work)) && state.result(work.digest) === undefined
    if (plan.labSubmissions.some(isNew) || !isDeepStrictEqual(listUploads(plan.term), listUploads(stored)))
      return keepStored("Your files have work or submission times that Peerlab hasn't graded.")
    return { term: await holdExams(context, { ...plan, key: undefined }, locked) }
  } catch (error) {
    if (!(error instanceof CliError)) throw error
    return keepStored(`Peerlab couldn't use your files: ${error.message}`)
  }
}

function planLastRun({ settings }: StoredTerm, { folder, classFile }: LockedClass<unknown>): Promise<GradingPlan> {
  const { savedOptions, anyway = false, oralExams = false, asOf = Date.now(), readAt = asOf, gradedWith } = settings
  const inputs =
    settings.classFile === undefined
      ? { submissions: '', ...savedOptions, oralExams }
      : { submissions: classFile ?? settings.classFile }
  if (Object.values(inputs).includes('')) throw new UsageError("The results don't say how they were read.", '')
  const request = { ...inputs, out: folder, anyway, asOf: new Date(asOf).toISOString() }
  return planGrading(request, readAt, { grader: gradedWith.grader, createGrader: () => noGrader })
}

/** Undecided work has no digest, so its candidates identify it. */
function identifyWork(work: LabSubmission): string {
  return work.digest ?? JSON.stringify([workKey(work), codeKey(work), work.alternatives, work.undecided !== undefined])
}

function listUploads({ uploads }: StoredTerm): string[] {
  return uploads.map((each) => [uploadId(each), codeKey(each), each.state, timeOf(each).at].join()).sort()
}
