/** Reads the directories of a merge, and checks that they add up to one class. */
import { join, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { fullLine } from '../../../shared/safe-text.ts'
import type { LabReport } from '../../grading/report.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import { formatNames } from '../../shared/format-names.ts'
import { formatArgument, formatCount } from '../../shared/format.ts'
import { awaitingSheets, oralCandidates } from '../exam/oral-exams.ts'
import type { ClassSettings } from '../grades/class-settings.ts'
import { ungradedError } from '../history/lost-database.ts'
import { readSnapshot, requireResults, stateFile, type Results } from '../history/state.ts'
import { contentHash, uploadName, workKey, type LabSubmission } from '../submissions/lab-submission.ts'
import type { StoredTerm } from '../term/assignment.ts'
import { countedLabSubmissions } from '../term/lab-grades.ts'
import { isWholeClass, type MergeSource } from './merge-manual-grades.ts'

/** One submission's work on one lab, with its result and the shard directory that it came from. */
interface ShardResult {
  readonly labSubmission: LabSubmission
  readonly report: LabReport
  readonly folder: string
}

/** The part of a class that its shards must agree on. */
type ShardSettings = Pick<StoredTerm, 'settings' | 'assignments'>

export interface Shard extends MergeSource {
  /** The results of its work, whether or not that work counts now. */
  readonly results: Results
  /** The students whose oral exams it didn't finish. */
  readonly missingExams: readonly string[]
}

export interface CombinedShards extends ShardSettings {
  readonly work: readonly LabSubmission[]
}

export function readShard(folder: string): Shard {
  const path = join(resolve(folder), stateFile)
  requireResults(path)
  const { term: stored, results } = readSnapshot(path, {}) ?? {}
  if (stored === undefined || results === undefined) throw ungradedError(path, 'Grade this shard first.')
  const candidates =
    stored.settings.oralExams === true ? oralCandidates(stored, { result: (digest = '') => results.get(digest) }) : []
  return { folder, stored, results, missingExams: awaitingSheets(folder, candidates).map(({ student }) => student.id) }
}

/** Throws unless the shards have the same settings, agree on their results, and cover every submission. */
export function combineShards(shards: readonly Shard[]): CombinedShards {
  const first = shards[0]!
  const found = new Map<string, ShardResult>()
  const ungraded: LabSubmission[] = []
  for (const shard of shards) {
    checkSettings(first, shard)
    for (const labSubmission of countedLabSubmissions(shard.stored)) {
      const report = shard.results.get(labSubmission.digest ?? '')
      if (report === undefined) ungraded.push(labSubmission)
      else addResult(found, { labSubmission, report, folder: shard.folder })
    }
  }
  const asOf = Math.max(...shards.map(({ stored }) => stored.settings.asOf ?? 0))
  const settings = { ...first.stored.settings, ...(asOf !== 0 && { asOf }) }
  const work = Array.from(found.values(), (each) => each.labSubmission)
  const unfinished = ungraded.filter((each) => !found.has(workKey(each)))
  checkComplete(settings, work, unfinished)
  return { settings, assignments: first.stored.assignments, work }
}

/** Whether the directory has all the results of a class file, as an assistant's copy does. */
export function isClassCopy(source: MergeSource): boolean {
  return isWholeClass(source) && source.stored.settings.classFile !== undefined
}

/** Leaves out the settings that can differ between machines because they contain file dates, paths, or start times. */
const settingNames: { readonly [name in keyof ClassSettings]?: string } = {
  labs: 'labs',
  roster: 'rosters',
  sheet: 'rosters',
  due: 'deadlines',
  late: 'late penalties',
  rules: 'drops, late days, or letters',
  submissions: 'lists of submissions',
  owners: 'submission owners',
  anyway: '--anyway settings',
  gradedWith: 'grader versions or keys',
  revisions: 'lab revisions',
}

function checkSettings(first: Shard, other: Shard): void {
  const compare = (label: string, select: (shard: ShardSettings) => unknown): void => {
    if (isDeepStrictEqual(withoutPast(select(first.stored)), withoutPast(select(other.stored)))) return
    throw new UsageError(
      `${first.folder} and ${other.folder} have different ${label}.`,
      isClassCopy(first) && isClassCopy(other)
        ? 'If these are copies of one class, merge into the one that is up to date, as in: ' +
            `npx peerlab class merge ${formatArgument(other.folder)} --out ${formatArgument(first.folder)}`
        : 'Grade every shard with the same version of Peerlab, the same options, and the same submissions.\n' +
            'To add up different assignments, list them in a class file instead: npx peerlab class init <dir>',
    )
  }
  for (const [name, label] of Object.entries(settingNames) as [keyof typeof settingNames, string][]) {
    compare(label, ({ settings }) => settings[name])
  }
  compare('assignments', ({ assignments }) => assignments)
}

/** Drops file dates, and what a shard remembers from its earlier runs, because another may be in a new directory. */
function withoutPast(settings: unknown): unknown {
  const remembered = [
    'missingRows',
    'earlierRows',
    'earlierNames',
    'sheets',
    'heldInputs',
    'targets',
    'rivals',
    'download',
  ]
  return JSON.parse(
    JSON.stringify(settings ?? null, (key, value: unknown) => (remembered.includes(key) ? undefined : value)),
  )
}

function addResult(found: Map<string, ShardResult>, result: ShardResult): void {
  const { labSubmission, folder } = result
  const key = workKey(labSubmission)
  const before = found.getOrInsert(key, result)
  if (isDeepStrictEqual(summarize(before), summarize(result))) return
  throw new UsageError(
    `${before.folder} and ${folder} have different results for ${fullLine(labSubmission.submission)} in ${labSubmission.lab}.`,
    'Either the files changed or one shard was regraded. Grade both shards again, or leave one out.',
  )
}

function summarize({ labSubmission, report }: ShardResult): unknown {
  return [contentHash(labSubmission), report.tasks.map(({ id, status, score }) => [id, status, score])]
}

function checkComplete({ submissions }: ClassSettings, work: LabSubmission[], unfinished: LabSubmission[]): void {
  const graded = new Set(work.map(uploadName))
  for (const each of unfinished) graded.delete(uploadName(each))
  const missing = submissions.filter((name) => !graded.has(name))
  if (missing.length === 0) return
  throw new ExecutionError(
    `These shards have no results for ${missing.length} of ${formatCount(submissions.length, 'submissions')}: ${formatNames(missing, 5)}.`,
    'Include every shard, and make sure that each one has finished grading.',
  )
}
