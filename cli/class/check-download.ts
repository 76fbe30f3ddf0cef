import type { CliError } from '../shared/failure.ts'
import { formatNames } from '../shared/format-names.ts'
import { describeAssumedZone, describeEarlyDownload } from './check-deadline.ts'
import { checkTimes } from './check-times.ts'
import { locateError, withLine } from './class-file/values.ts'
import type { ClassOverview, DownloadCheck } from './class-overview.ts'
import type { Doubt } from './grades/class-settings.ts'
import type { ReadDownload } from './read-download.ts'
import { studentDeadline, displayName } from './roster/student.ts'
import { listSanityQuestions, runSanityChecks } from './sanity-checks.ts'
import { selectLabs } from './select-labs.ts'
import { summarizeSubmissions } from './submission-summary.ts'
import { findUngraded } from './submissions/other-work.ts'
import type { AssignmentSettings, StoredTerm } from './term/assignment.ts'
import type { GradingDeclaration } from './term/declaration.ts'
import { markSkipped } from './term/doubts.ts'
import { countedLabSubmissions, type GradedAssignment } from './term/lab-grades.ts'
import { checkTimeProblems } from './time-problems.ts'
import { wordingFor } from './spell-option.ts'

/**
 * Summarizes the downloads once they're part of the term. Throws if a grade depends on a time that we can't read.
 *
 * @param now in ms since 1970
 */
export function checkDownloads(
  { downloads, earlier }: GradingDeclaration,
  term: StoredTerm,
  provisional: readonly GradedAssignment[],
  now: number,
): DownloadCheck & { readonly doubts: readonly Doubt[] } {
  const doubts = new Map<string, Doubt>()
  const lines = new Set<string>()
  const warnings: CliError[] = []
  for (const { assignment: name, download, source } of downloads) {
    const graded = provisional.find(({ assignment }) => assignment.name === name)!
    const check = (): CheckedDownload => checkDownload(download, graded, term, earlier)
    const { summary, warning, assumed } = source ? withLine(source, check) : check()
    const all = downloads.filter(({ assignment }) => assignment === name).map((each) => each.download)
    const deadline = { ...graded.assignment.settings, timeZone: term.settings.timeZone }
    // A later --as-of only tries out the term, when no download could be newer.
    const early = describeEarlyDownload(all, graded.grades.all, deadline, Math.min(now, term.settings.asOf ?? now))
    for (const text of [...assumed, ...early]) doubts.set(`${name} ${text}`, { assignment: name, text })
    for (const line of summary) lines.add(source ? `${name}: ${line}` : line)
    if (warning !== undefined) warnings.push(source ? locateError(source, warning) : warning)
  }
  // With flags, a run only reads one assignment's download.
  const others = provisional
    .map(({ assignment }) => assignment.name)
    .filter((name) => name !== downloads[0]?.assignment)
  const stored = term.settings.hasTermGrade ? [] : (earlier?.settings.doubts ?? [])
  const kept = stored.filter(({ assignment }) => others.includes(assignment))
  return { summary: [...lines], warning: warnings[0], doubts: [...kept, ...doubts.values()] }
}

interface CheckedDownload extends DownloadCheck {
  readonly assumed: readonly string[]
}

function checkDownload(
  download: ReadDownload,
  { assignment, grades }: GradedAssignment,
  term: StoredTerm,
  earlier: StoredTerm | undefined,
): CheckedDownload {
  const { settings } = assignment
  const { timeZone, rules } = term.settings
  const { findings, labSubmissions } = download
  const times = checkTimes(download, term, earlier)
  const overview: ClassOverview = {
    ...settings,
    ...findings,
    ...(!term.settings.hasTermGrade && term.settings.sheet && { sheet: term.settings.sheet }),
    labs: download.settings.labs,
    earlierLabs: download.settings.labs.filter((lab) => !settings.labs.includes(lab)),
    labSubmissions,
    grades,
    spell: wordingFor(term.settings).spell,
    remarks: [
      ...findings.remarks,
      ...checkTimeProblems(download.timeProblems, grades.all, { ...settings, timeZone, rules }),
      ...times.summary,
      ...describeStaleExtensions(settings, timeZone),
      ...describeOtherWork(download, term),
    ],
  }
  // The summary counts the work in all of the assignment's downloads together.
  const requested = findings.counted.manifests
  const counted = selectLabs(countedLabSubmissions(term), { requested, labsSpecified: true })
  const skipped = settings.anyway === true ? [...times.serious, ...listSanityQuestions(overview)] : []
  return {
    summary: summarizeSubmissions({ ...overview, counted }),
    warning: settings.anyway === true ? undefined : (times.warning ?? runSanityChecks(overview)),
    assumed: [
      ...(findings.disputedOwners ?? []),
      ...(timeZone === undefined ? describeAssumedZone(overview) : []),
      ...skipped.map(({ message }) => markSkipped(message)),
    ],
  }
}

function describeStaleExtensions({ roster, due }: AssignmentSettings, timeZone: string | undefined): string[] {
  const stale = (roster ?? []).filter(
    ({ extension }) =>
      extension && 'until' in extension && extension.until !== studentDeadline({ extension }, due, timeZone),
  )
  if (stale.length === 0) return []
  return [`Ignoring extensions that end before the deadline: ${formatNames(stale.map(displayName))}.`]
}

function describeOtherWork({ otherWork }: ReadDownload, { settings, labSubmissions }: StoredTerm): string[] {
  const fix = wordingFor(settings).otherWork
  return [...findUngraded(otherWork, labSubmissions)].map(
    ([lab, names]) => `Not grading the work on ${lab} from ${formatNames(names)}. To count it, ${fix}.`,
  )
}
