import { mkdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { Lock } from '../shared/batch/lock.ts'
import { StopSignals } from '../shared/batch/stop-signals.ts'
import type { Context } from '../shared/context.ts'
import { ExecutionError, exitCodes, UsageError } from '../shared/failure.ts'
import { formatCount } from '../shared/format.ts'
import { formatNames } from '../shared/format-names.ts'
import { safeLine } from '../../shared/safe-text.ts'
import { revisionsOf, type Revisions } from '../grading/lab/revisions.ts'
import type { ClassTerms } from './grades/class-terms.ts'
import { carryOverNotes } from './history/carry-over-notes.ts'
import { latestManualGrades } from './history/follow-students.ts'
import type { FormerStudent } from './history/history.ts'
import { storedClassIn } from './history/stored-class.ts'
import type { ManualGrade } from './grades/student-grade.ts'
import { awaitingSheets, oralCandidates, oralSheets, saveOralSheet } from './exam/oral-exams.ts'
import { printExamPaths } from './exam/prepare-class-exams.ts'
import { printQuestions } from './questions.ts'
import { ClassState, stateFile, type StoredResult } from './history/state.ts'
import { codeKey, contentHash, uploadName, type LabSubmission } from './submissions/lab-submission.ts'
import { labAssignments, type Assignment, type StoredTerm } from './term/assignment.ts'
import { rejectDeclaredClass } from './term/declare-from-flags.ts'
import { countedLabSubmissions } from './term/lab-grades.ts'
import { routeDownload } from './term/route-download.ts'
import { updateTerm, type AssignmentUpdate } from './term/update-term.ts'
import { writeOutputs } from './write-outputs.ts'
import { challengeIdOf } from '../../course/labs/challenges.ts'

export interface MergeRequest {
  readonly folders: readonly string[]
  readonly out?: string
  readonly replaceGrades?: boolean
}

/** One submission's work on one lab, with its result and the shard directory that it came from. */
interface ShardResult {
  readonly labSubmission: LabSubmission
  readonly graded: StoredResult
  readonly folder: string
}

/** Implements `peerlab class merge`. It validates every shard before it writes anything. */
export function mergeClasses(context: Context, { folders, out, replaceGrades }: MergeRequest): void {
  if (out === undefined || out === '')
    throw new UsageError(
      'Missing required option --out.',
      'Choose a directory for the merged results, as in --out grades.',
    )
  const target = resolve(out)
  if (folders.some((folder) => resolve(folder) === target)) {
    throw new UsageError(
      `The --out directory ${target} is one of the shards.`,
      'Merge into a different directory so that the shards stay unchanged.',
    )
  }
  const shards = readShards(folders)
  const { terms, found, manualGrades, formerStudents } = shards
  checkComplete(shards)
  mkdirSync(target, { recursive: true })
  const path = join(target, stateFile)
  const stop = new StopSignals()
  const lock = Lock.acquire(path, { operation: 'grading', onLost: () => stop.abort('lock') })
  let state: ClassState | undefined
  try {
    state = ClassState.open(path, { create: true })
    const earlier = storedClassIn(state)
    const settings = { ...terms, shard: '1/1', revisions: mergeRevisions(earlier?.terms ?? terms, terms) }
    const merged = updateTerm(earlier, settings, toUpdates(shards, earlier))
    const { labs } = merged.terms
    const byCode = Map.groupBy(found.values(), ({ labSubmission }) => codeKey(labSubmission))
    const results = merged.labSubmissions.flatMap((work) => {
      const copies = byCode.get(codeKey(work)) ?? []
      const { graded } =
        copies.find(({ labSubmission }) => labSubmission.submission === work.submission) ?? copies[0] ?? {}
      if (graded === undefined) return []
      const existing = state!.result(work.submission, work.lab)
      const wasRegraded = existing?.digest === graded.digest && existing.report.gradedAt > graded.report.gradedAt
      return wasRegraded ? [] : [{ submission: work.submission, ...graded }]
    })
    const known = new Set(merged.history.formerStudents.map(({ student }) => student.id))
    const history = {
      ...merged.history,
      formerStudents: [
        ...merged.history.formerStudents,
        ...formerStudents.filter(({ student }) => !known.has(student.id)),
      ],
    }
    state.store(
      { ...merged, history, manualGrades: latestManualGrades([...merged.manualGrades, ...manualGrades]) },
      results,
    )
    for (const sheet of folders.flatMap((folder) => oralSheets(folder).all())) saveOralSheet(target, sheet)
    for (const line of carryOverNotes(merged, target)) context.err.line(line)
    const { grades, notes } = writeOutputs(state, target, { replaceLabs: () => (replaceGrades === true ? labs : []) })
    for (const line of notes) context.out.line(line)
    context.out.line(
      `Merged ${formatCount(found.size, 'lab submissions')} from ${formatCount(folders.length, 'shards')}. ` +
        `To see the results, open ${join(target, 'index.html')}`,
    )
    if (merged.assignments.some(({ kind }) => kind === 'exam'))
      context.out.line('To update the exams, run "npx peerlab class grade" on these results, without --shard.')
    printExamPaths(context, state, target)
    reportMissingExams(context, shards)
    printQuestions(context.err, grades, {
      folder: target,
      anyway: terms.anyway === true,
      carried: { ...merged, history },
    })
  } finally {
    stop.dispose()
    state?.close()
    lock.release()
  }
}

/** Shards that were graded with flags hold one download, which joins the earlier assignments as it would unsharded. */
function toUpdates(
  { terms, assignments, found }: Shards,
  earlier: StoredTerm | undefined,
): readonly AssignmentUpdate[] {
  const path = terms.asked?.submissions
  const work = [...found.values()].map(({ labSubmission }) => labSubmission)
  if (terms.classFile === undefined) rejectDeclaredClass(earlier)
  if (terms.classFile === undefined && assignments.length === 1) {
    // Without --labs, each shard lists only the labs that it found in the download.
    const earlierLabs = terms.asked?.labs === undefined ? (earlier?.terms.labs ?? []) : []
    const labs = [...new Set([...earlierLabs, ...terms.labs])].sort()
    const [only] = labAssignments({ assignments })
    return routeDownload(earlier, { path, terms: { ...only!.terms, labs }, labSubmissions: work }).updates
  }
  return assignments.map((assignment) => {
    if (assignment.kind === 'labs') {
      const labSubmissions = work.filter(({ lab }) => assignment.labs.includes(lab))
      const hasStoredWork = earlier?.labSubmissions.some(({ lab }) => assignment.labs.includes(lab)) === true
      const labs = hasStoredWork && assignment.isOmitted !== true ? assignment.labs : assignment.terms.labs
      return { ...assignment, downloads: [{ path, terms: { ...assignment.terms, labs }, labSubmissions }] }
    }
    // Shards don't grade exams, because the sheets are in the merged results.
    const before = earlier?.assignments.find(({ name }) => name === assignment.name)
    return assignment.kind === 'exam' && before?.kind === 'exam' ? { ...assignment, scores: before.scores } : assignment
  })
}

/** The part of a class that its shards must agree on. */
type ShardSettings = Pick<StoredTerm, 'terms' | 'assignments'>

interface Shards extends ShardSettings {
  readonly found: ReadonlyMap<string, ShardResult>
  /** Work that a shard holds but hasn't graded yet. */
  readonly ungraded: readonly LabSubmission[]
  readonly manualGrades: readonly ManualGrade[]
  /** Only the former students who have a manual grade. */
  readonly formerStudents: readonly FormerStudent[]
  readonly missingExams: readonly MissingExam[]
}

interface MissingExam {
  readonly folder: string
  readonly student: string
}

function readShards(folders: readonly string[]): Shards {
  const found = new Map<string, ShardResult>()
  const ungraded: LabSubmission[] = []
  const manualGrades: ManualGrade[] = []
  const formerStudents: FormerStudent[] = []
  const missingExams: MissingExam[] = []
  let asOf = 0
  let first: (ShardSettings & { readonly folder: string }) | undefined
  for (const folder of folders) {
    const state = ClassState.open(join(resolve(folder), stateFile))
    try {
      const stored = storedClassIn(state)
      if (stored === undefined) throw new UsageError(`${folder} hasn't been graded yet.`, 'Grade this shard first.')
      const { terms } = stored
      first ??= { ...stored, folder }
      checkSettings(first, { ...stored, folder })
      manualGrades.push(...stored.manualGrades)
      formerStudents.push(...stored.history.formerStudents.filter((former) => former.setMarks.length > 0))
      if (terms.oralExams === true) {
        for (const { student } of awaitingSheets(folder, oralCandidates(state)))
          missingExams.push({ folder, student: student.id })
      }
      asOf = Math.max(asOf, terms.asOf ?? 0)
      for (const labSubmission of countedLabSubmissions(stored)) {
        const graded = state.result(labSubmission.submission, labSubmission.lab)
        if (graded === undefined) ungraded.push(labSubmission)
        else addResult(found, { labSubmission, graded, folder })
      }
    } finally {
      state.close()
    }
  }
  if (first === undefined)
    throw new UsageError(
      'No shard directories given.',
      'List them before the options, as in: npx peerlab class merge shard-* --out grades',
    )
  return {
    terms: { ...first.terms, ...(asOf === 0 ? {} : { asOf }) },
    assignments: first.assignments,
    found,
    ungraded,
    manualGrades,
    formerStudents,
    missingExams,
  }
}

/** Missing exams don't stop the merge, because the grades don't depend on them. */
function reportMissingExams({ err }: Context, { missingExams: missing }: Shards): void {
  if (missing.length === 0) return
  for (const [folder, exams] of Map.groupBy(missing, (exam) => exam.folder)) {
    const names = formatNames(exams.map(({ student }) => student))
    err.line(`The shard in ${folder} didn't finish the oral exams for ${names}.`)
  }
  err.line('The grades are complete. To get the missing exams, rerun each of these shards and merge again.')
  process.exitCode = exitCodes.couldNotRun
}

/**
 * Omits the grading settings that can differ between machines because they contain file dates, paths, or start times.
 */
type ComparedTerms = Omit<
  Required<ClassTerms>,
  'shard' | 'account' | 'asked' | 'asOf' | 'returns' | 'timeZone' | 'classFile' | 'oralExams'
>

const termNames: { readonly [name in keyof ComparedTerms]: string } = {
  labs: 'labs',
  roster: 'rosters',
  sheet: 'rosters',
  due: 'deadlines',
  late: 'late penalties',
  submissions: 'lists of submissions',
  owners: 'submission owners',
  unsure: 'submission owners',
  anyway: '--anyway settings',
  judgedBy: 'grader versions or keys',
  revisions: 'lab revisions',
}

/** New shard directories don't know the class's revisions, and must not ask its students for more than it did. */
function mergeRevisions(earlier: ClassTerms, shards: ClassTerms): Revisions {
  const revisions = { ...revisionsOf(earlier) }
  for (const [lab, revision] of Object.entries(revisionsOf(shards))) {
    const isGradedIn = ({ labs }: ClassTerms): boolean => labs.some((id) => lab === id || lab === challengeIdOf(id))
    if (!isGradedIn(shards)) continue
    if (isGradedIn(earlier) && revision > revisions[lab]!)
      throw new UsageError(
        `This class was given revision ${revisions[lab]} of ${lab}, but the shards were graded with revision ${revision}.`,
        `Grade the shards again with --revision ${lab}=${revisions[lab]}, or merge into a new directory.`,
      )
    revisions[lab] = revision
  }
  return revisions
}

function checkSettings(...shards: readonly (ShardSettings & { readonly folder: string })[]): void {
  const compare = (label: string, select: (shard: ShardSettings) => unknown): void => {
    if (shards.every((shard) => isDeepStrictEqual(select(shard), select(shards[0]!)))) return
    throw new UsageError(
      `${shards.map(({ folder }) => folder).join(' and ')} have different ${label}.`,
      'Grade every shard with the same version of Peerlab, the same options, and the same submissions.\n' +
        'To add up different assignments, list them in a class file instead: npx peerlab class init <dir>',
    )
  }
  for (const [name, label] of Object.entries(termNames) as [keyof typeof termNames, string][]) {
    compare(label, ({ terms }) => terms[name])
  }
  const withoutPaths = (assignment: Assignment): object => ({ ...assignment, origins: [] })
  compare('assignments', ({ assignments }) => assignments.map(withoutPaths))
}

function addResult(found: Map<string, ShardResult>, result: ShardResult): void {
  const { labSubmission, graded, folder } = result
  const key = JSON.stringify([labSubmission.submission, labSubmission.lab])
  const before = found.get(key)
  const isSame =
    before === undefined ||
    (contentHash(before.labSubmission) === contentHash(labSubmission) &&
      isDeepStrictEqual(verdictsOf(before.graded), verdictsOf(graded)))
  if (!isSame) {
    throw new UsageError(
      `${before.folder} and ${folder} have different results for ${safeLine(labSubmission.submission)} in ${labSubmission.lab}.`,
      'Either the files changed or one shard was regraded. Grade both shards again, or leave one out.',
    )
  }
  if (before === undefined) found.set(key, result)
}

function verdictsOf({ report }: StoredResult): unknown {
  return report.tasks.map(({ id, status, score }) => [id, status, score])
}

function checkComplete({ terms: { submissions }, found, ungraded }: Shards): void {
  const graded = new Set([...found.values()].map(({ labSubmission }) => labSubmission.submission))
  for (const work of ungraded)
    if (!found.has(JSON.stringify([work.submission, work.lab]))) graded.delete(uploadName(work))
  const missing = submissions.filter((name) => !graded.has(name))
  if (missing.length === 0) return
  const shown = missing.slice(0, 5).map((name) => safeLine(name, 60))
  const more = missing.length > shown.length ? ` and ${missing.length - shown.length} more` : ''
  throw new ExecutionError(
    `These shards have no results for ${missing.length} of ${formatCount(submissions.length, 'submissions')}: ${shown.join(', ')}${more}.`,
    'Include every shard, and make sure that each one has finished grading.',
  )
}
