import { availableParallelism } from 'node:os'
import { resolve } from 'node:path'
import type { Key } from '../grading/key.ts'
import { readManifests, type Manifest } from '../grading/lab/manifest.ts'
import { atRevision, describeOldRevisions, parseRevision, revisionsOf } from '../grading/lab/revisions.ts'
import { parseCount } from '../shared/batch/parse-count.ts'
import { parseShard, type Shard } from '../shared/batch/shard.ts'
import { CliError, UsageError } from '../shared/failure.ts'
import { checkDownload, type DownloadCheck } from './check-download.ts'
import { declareFromFile } from './class-file/declare-from-file.ts'
import { findClassFile } from './class-file/find-class-file.ts'
import type { CompareOptions } from './compare-candidates.ts'
import { carryOverNotes } from './history/carry-over-notes.ts'
import { readStoredClass } from './history/stored-class.ts'
import { parseDateOption } from './parse-options.ts'
import type { GradingRequest } from './saved-options.ts'
import { graderDigest, SandboxedGrader } from './submission-grader.ts'
import type { LabSubmission } from './submissions/lab-submission.ts'
import type { StoredTerm } from './term/assignment.ts'
import type { Declaration } from './term/declaration.ts'
import { declareFromFlags } from './term/declare-from-flags.ts'
import { countedLabSubmissions, gradeAssignments, type GradedAssignment } from './term/lab-grades.ts'
import { updateTerm, type UpdatedTerm } from './term/update-term.ts'

/** Everything that `class grade` needs in order to run. */
export interface GradingPlan extends DownloadCheck, Pick<Declaration, 'answers'> {
  /** The class that was in the results directory when this plan was made. */
  readonly earlier: StoredTerm | undefined
  /** The class with this run's assignments and downloads. */
  readonly term: UpdatedTerm
  /** The labs to grade. */
  readonly manifests: readonly Manifest[]
  /** The work that counts toward grades, from this run's downloads or earlier ones. */
  readonly labSubmissions: readonly LabSubmission[]
  /** Grades that have each student's submission and lateness, but no points yet. */
  readonly provisional: readonly GradedAssignment[]
  readonly dryRun: boolean
  readonly replaceGrades: boolean
  readonly oralExams: boolean
  readonly out: string
  readonly key: Key | undefined
  readonly jobs: number
  readonly shard: Shard
}

/**
 * Reads and validates all input, so that we fail before grading or writing anything. If a submission has several
 * candidates for a lab, this runs the public tests to choose one, except in a dry run.
 *
 * @param now the current time, in ms since 1970
 */
export async function planGrading(
  request: GradingRequest,
  now = Date.now(),
  { createGrader = () => new SandboxedGrader(undefined), onStart }: Partial<CompareOptions> = {},
): Promise<GradingPlan> {
  const file = findClassFile(request)
  const { out = file?.out ?? '', dryRun = false, replaceGrades = false, anyway = false } = request
  if (out === '' && !dryRun)
    throw new UsageError('Missing required option --out.', 'Choose a directory for the results, as in --out grades.')
  const shard = parseShard(request.shard)
  if (replaceGrades && shard.count > 1) {
    throw new UsageError('--replace-grades has no effect on a shard.', 'Pass it to "npx peerlab class merge" instead.')
  }
  const earlier = out === '' ? undefined : readStoredClass(resolve(out))
  const revisions = { ...revisionsOf(earlier?.terms), ...file?.revisions, ...parseRevision(request.revision) }
  const jobs = parseCount('--jobs', request.jobs) ?? availableParallelism()
  const compare = dryRun ? undefined : { createGrader, onStart, jobs, shard, earlier: earlier?.labSubmissions ?? [] }
  const run = { earlier, revisions, compare, anyway }
  const declaration = await (file === undefined ? declareFromFlags(request, run) : declareFromFile(file, run))

  const { key, answers } = declaration
  const oralExams = file === undefined && request.oralExams === true
  const settings = {
    ...declaration.settings,
    revisions,
    oralExams,
    asOf: parseDateOption('--as-of', request.asOf, { zone: declaration.settings.timeZone }) ?? now,
    judgedBy: { grader: graderDigest(), key: key?.id ?? null },
    shard: `${shard.number}/${shard.count}`,
    ...(anyway && { anyway }),
  }
  const term = updateTerm(earlier, settings, declaration.assignments)
  const manifests = readManifests()
    .filter(({ id }) => term.terms.labs.includes(id))
    .map((manifest) => atRevision(manifest, revisions))
  const provisional = gradeAssignments(term, () => undefined)
  const checks = checkDownloads(declaration, term, provisional)
  const account = [
    ...new Set(checks.flatMap((check) => check.account)),
    ...carryOverNotes(term, out),
    ...declaration.remarks,
    ...describeOldRevisions(manifests),
  ]
  return {
    earlier,
    term: { ...term, terms: { ...term.terms, account } },
    manifests,
    labSubmissions: countedLabSubmissions(term),
    provisional,
    answers,
    account,
    warning: checks.find(({ warning }) => warning !== undefined)?.warning,
    dryRun,
    replaceGrades,
    oralExams,
    out: resolve(out),
    key,
    jobs,
    shard,
  }
}

function checkDownloads(
  { downloads }: Declaration,
  term: StoredTerm,
  provisional: readonly GradedAssignment[],
): DownloadCheck[] {
  return downloads.map(({ assignment: name, download, locate }) => {
    const graded = provisional.find(({ assignment }) => assignment.name === name)!
    const label = term.terms.classFile === undefined ? '' : `${name}: `
    try {
      const { account, warning } = checkDownload(download, graded, term)
      return { account: account.map((line) => `${label}${line}`), warning: warning && locate(warning) }
    } catch (error) {
      throw error instanceof CliError ? locate(error) : error
    }
  })
}
