import { availableParallelism } from 'node:os'
import { resolve } from 'node:path'
import type { Key } from '../grading/key.ts'
import { readManifestsFor, type Manifest } from '../grading/lab/manifest.ts'
import { atRevision, describeOldRevisions, parseRevision, revisionsOf } from '../grading/lab/revisions.ts'
import { parseCount } from '../shared/batch/parse-count.ts'
import { parseShard, type Shard } from '../shared/batch/shard.ts'
import { UsageError } from '../shared/failure.ts'
import { createSeedLookup } from './assigned-seeds.ts'
import { checkNextTerm } from './check-deadline.ts'
import { checkDownloads } from './check-download.ts'
import { declareFromFile } from './class-file/declare-from-file.ts'
import { checkMovedResults, findClassFile } from './class-file/find-class-file.ts'
import type { ClassFile } from './class-file/class-file.ts'
import type { DownloadCheck } from './class-overview.ts'
import type { CompareOptions } from './compare-candidates.ts'
import { declareFromFlags } from './flags/declare-from-flags.ts'
import { parseTimeEdits, TimeEditor } from './history/edit-times.ts'
import { describeHistory } from './history/history-notes.ts'
import { rejectLostDatabase } from './history/lost-database.ts'
import { readStoredClass, stateFile } from './history/state.ts'
import { note } from './messages/message.ts'
import { hasPlatform } from './outputs/upload-list.ts'
import { parseDateOption } from './parse-options.ts'
import type { GradingRequest } from './grade-options.ts'
import { graderDigest, gradingDigest, sandboxed } from './submission-grader.ts'
import type { LabSubmission } from './submissions/lab-submission.ts'
import type { StoredTerm } from './term/assignment.ts'
import { buildTerm, type BuiltTerm } from './term/build-term.ts'
import { chooseColumns } from './term/choose-columns.ts'
import type { DeclaredSettings, GradingDeclaration } from './term/declaration.ts'
import { describeImports } from './term/describe-imports.ts'
import { askForKey } from './term/hold-exams.ts'
import { countedLabSubmissions } from './term/lab-grades.ts'
import { spellingFor } from './spell-option.ts'

/** Everything that `class grade` needs in order to run. */
export interface GradingPlan extends RunOptions, Pick<DownloadCheck, 'error'>, Pick<GradingDeclaration, 'answers'> {
  /** The class that was in the results directory when this plan was made. */
  readonly earlier: StoredTerm | undefined
  /** The class with this run's assignments and downloads. */
  readonly term: BuiltTerm
  /** The labs to grade. */
  readonly manifests: readonly Manifest[]
  /** The work that counts toward grades, from this run's downloads or earlier ones. */
  readonly labSubmissions: readonly LabSubmission[]
  readonly key: Key | undefined
}

/** The validated options that say how to run, rather than what to grade. */
interface RunOptions {
  readonly dryRun: boolean
  readonly replaceGrades: boolean
  readonly oralExams: boolean
  /** The results directory. */
  readonly out: string
  readonly jobs: number
  readonly shard: Shard
}

/** By default, this grader's results count. */
type PlanOptions = Partial<CompareOptions>

/**
 * Reads and validates all input, so that we fail before grading or writing anything. If a submission has several
 * candidates for a lab, this runs the public tests to choose one, except in a dry run.
 *
 * @param now the current time, in ms since 1970
 */
export async function planGrading(
  request: GradingRequest,
  now = Date.now(),
  { createGrader = sandboxed, onStart, grader = graderDigest() }: PlanOptions = {},
): Promise<GradingPlan> {
  const file = findClassFile(request)
  const options = parseRunOptions(request, file)
  const { out, dryRun, jobs, shard } = options
  const earlier = out === '' ? undefined : readStoredClass(resolve(out))
  if (earlier === undefined && out !== '') rejectLostDatabase(resolve(out, stateFile))
  if (file !== undefined && request.out === undefined) checkMovedResults(file)
  const revisions = { ...revisionsOf(earlier?.settings), ...file?.revisions, ...parseRevision(request.revision) }
  const storedWork = [...(earlier?.uploads ?? []), ...(earlier?.labSubmissions ?? [])]
  const compare = dryRun ? undefined : { createGrader, grader, onStart, jobs, shard, earlier: storedWork }
  const run = { out, earlier, revisions, compare, anyway: request.anyway === true }
  const declaration = await (file === undefined ? declareFromFlags(request, run) : declareFromFile(file, run))

  const { key, answers, dateOrder: order } = declaration
  const oralExams = options.oralExams && key !== undefined
  const spell = spellingFor(declaration.settings)
  // A deadline has passed as of its own date and time, so --as-of is read in the same way.
  const dates = { zone: declaration.settings.timeZone, order, spell, isDeadline: true }
  const settings: DeclaredSettings = {
    ...declaration.settings,
    revisions,
    oralExams,
    asOf: parseDateOption('--as-of', request.asOf, dates) ?? now,
    readAt: now,
    gradedWith: { grader, key: key?.id ?? null },
    shard: `${shard.number}/${shard.count}`,
    ...(run.anyway && { anyway: true }),
  }
  const timeEditor = new TimeEditor(parseTimeEdits(request, declaration))
  const built = buildTerm({ ...declaration, settings, editTimes: (own) => timeEditor.apply(own) })
  const manifests = readManifestsFor(built.settings.labs).map((manifest) => atRevision(manifest, revisions))
  const { term, ...chosen } = chooseColumns(
    { ...built, labSubmissions: withDigests(built, manifests) },
    declaration.earlier,
    declaration.otherExports,
  )
  const check = checkDownloads(declaration, term, now)
  const notes = [
    ...describeOldRevisions(manifests, (choice) => spell('revision', choice)),
    ...describeTests(term, manifests, key),
    // Without a platform, this is more likely a workshop than a class with exams.
    ...(options.oralExams && !oralExams && hasPlatform(term)
      ? [
          'Not making oral exam sheets, because without a key, students could compute their own answers. Add --key to get them.',
        ]
      : []),
  ]
  const messages = [
    ...check.messages,
    ...describeHistory(term),
    ...declaration.messages,
    ...chosen.messages,
    ...describeImports(term),
    // A shard makes no sheets, and doesn't have the class's.
    ...(key === undefined && shard.count === 1 ? askForKey(term, resolve(out), answers) : []),
    ...timeEditor.describe(),
    ...notes.map((text) => note(text)),
  ]
  return {
    ...options,
    oralExams,
    out: resolve(out),
    earlier,
    term: { ...term, settings: { ...term.settings, messages } },
    manifests,
    labSubmissions: countedLabSubmissions(term),
    key,
    answers,
    // A shard in a new directory doesn't know the class's columns, so `class merge` checks them.
    error: check.error ?? (shard.count === 1 ? chosen.error : undefined) ?? checkNextTerm(earlier, term, out),
  }
}

function describeTests({ settings }: StoredTerm, manifests: readonly Manifest[], key: Key | undefined): string[] {
  const seeded = manifests.filter(({ assignsSeed }) => assignsSeed === true && settings.roster === null)
  const option = settings.classFile === undefined ? '--key' : 'a "key"'
  return [
    ...(key === undefined
      ? [`Running only the public tests, which students can see. Add ${option} to include hidden tests.`]
      : []),
    ...seeded.map(({ id }) => `Accepting any seed in ${id}. Add --roster to require each student's assigned seed.`),
  ]
}

/** Gives the work that counts the key of its result. Work whose file hasn't been chosen must not find one. */
function withDigests(term: StoredTerm, manifests: readonly Manifest[]): LabSubmission[] {
  const counted = new Set(countedLabSubmissions(term))
  const seedsOf = createSeedLookup(term)
  return term.labSubmissions.map((work) => {
    if (!counted.has(work) || work.undecided !== undefined) return work
    const manifest = manifests.find(({ id }) => id === work.lab)!
    return { ...work, digest: gradingDigest(work, manifest, term.settings.gradedWith, seedsOf(manifest, work)) }
  })
}

function parseRunOptions(request: GradingRequest, file: ClassFile | undefined): RunOptions {
  const { dryRun = false, replaceGrades = false } = request
  const out = request.out ?? file?.out ?? ''
  if (out === '' && !dryRun) {
    throw new UsageError('Missing required option --out.', 'Choose a directory for the results, as in --out grades.')
  }
  const shard = parseShard(request.shard)
  if (replaceGrades && shard.count > 1) {
    throw new UsageError('--replace-grades has no effect on a shard.', 'Pass it to "npx peerlab class merge" instead.')
  }
  if ((request.resetTimes ?? request.setTime) !== undefined && shard.count > 1) {
    throw new UsageError(
      "A shard can't change the times that the merged results have stored.",
      'Use --reset-times or --set-time on the merged results, without --shard.',
    )
  }
  const jobs = parseCount('--jobs', request.jobs) ?? availableParallelism()
  const oralExams = file === undefined && request.oralExams === true
  return { dryRun, replaceGrades, oralExams, out, jobs, shard }
}
