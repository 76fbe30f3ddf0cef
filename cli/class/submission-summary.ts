import { formatCount, formatNumber } from '../shared/format.ts'
import { fullLine } from '../../shared/safe-text.ts'
import type { ClassOverview } from './class-overview.ts'
import { formatNames } from '../shared/format-names.ts'
import { displayName } from './roster/student.ts'
import { describeGradeColumns } from './outputs/fill-sheet.ts'

/** The maximum number of per-submission notes in the summary. The student reports contain all of the notes. */
const maxLines = 8

/** Summarizes which submissions were found and who they belong to, for the terminal and the HTML summary. */
export function summarizeSubmissions(overview: ClassOverview): string[] {
  const { roster, submissions, due, grades, notRead, staffSubmissions, remarks, withoutZone, sheet, spell } = overview
  const submitted = grades.all.filter(({ submission }) => submission !== null)
  const missing = grades.all.filter(
    ({ student, submission, isExcused, timeAdvice }) =>
      submission === null && !isExcused && !timeAdvice && student.mightBe === undefined,
  )
  const excused = grades.all.filter(({ isExcused }) => isExcused).map(({ student }) => displayName(student))
  const unmatched = grades.unmatched.map(({ name }) => name)
  const datedByFiles = submitted.filter(({ handedInFrom }) => handedInFrom === 'files')
  const late = datedByFiles.filter(({ late: lateMs }) => lateMs > 0)
  return [
    roster === null
      ? `Found ${formatCount(submissions.length, 'submissions')}. There's no roster, so each submission counts as one student.`
      : `Found submissions for ${formatNumber(submitted.length)} of ${formatCount(roster.length, 'students')}.`,
    describeLabs(overview),
    ...listLine(
      'Students with no submission',
      missing.map(({ student }) => displayName(student)),
    ),
    ...listLine('Excused students', excused),
    ...listLine('Submissions that match no student', unmatched),
    ...listLine('Skipping submissions from staff and test accounts', staffSubmissions),
    ...listLine("Files that aren't part of any submission", notRead, 100),
    ...listLine("Skipping Teams drafts, which weren't turned in", overview.drafts ?? [], 100),
    ...listLine(
      'Drafts that were never submitted but will be graded',
      submitted.flatMap(({ student }) => (student.status === 'draft' ? displayName(student) : [])),
    ),
    ...truncateLines(problemLines(overview), 'problems'),
    ...truncateLines(remarkLines(overview), 'remarks'),
    ...(datedByFiles.length === 0 || due === null
      ? []
      : [
          `Using file dates for ${formatCount(datedByFiles.length, 'submission times')} ` +
            `(${late.length === datedByFiles.length ? 'all' : formatNumber(late.length)} late).`,
        ]),
    ...listLine(
      'Late by a file date',
      overview.late === null ? [] : late.map(({ student }) => displayName(student)),
      30,
    ),
    ...remarks,
    ...(withoutZone === 0 || due === null
      ? []
      : [
          `The roster has ${formatCount(withoutZone, 'timestamps')} with no time zone. Peerlab assumes UTC unless you set ${spell('timeZone')}.`,
        ]),
    ...(sheet === undefined ? [] : describeGradeColumns(sheet, overview.labs, spell)),
  ]
}

function describeLabs({ counted: { studentCounts }, labsSpecified, grades }: ClassOverview): string {
  if ([...studentCounts.values()].every((count) => count === 0)) return 'Found no work beyond the starter code.'
  // The counts leave out teammates who uploaded nothing themselves.
  const role = grades.all.some(({ student }) => student.group !== '') ? 'uploaded by ' : ''
  const labs = [...studentCounts].map(([lab, count]) => `${lab} (${role}${formatCount(count, 'students')})`)
  return `Found work for ${labs.join(', ')}.${labsSpecified ? '' : ' Other labs will be skipped. To choose the labs yourself, use --labs.'}`
}

function listLine(title: string, names: readonly string[], limit?: number): string[] {
  return names.length === 0 ? [] : [`${title}: ${formatNames(names, limit)}.`]
}

/**
 * Skips missing labs, because it's normal to submit one lab at a time. Also skips ambiguous labs, which we ask about
 * later.
 */
function problemLines({ labs, labSubmissions, grades }: ClassOverview): string[] {
  const counted = new Set(grades.all.flatMap(({ sources }) => sources))
  const all = labSubmissions.filter(
    ({ submission, missing }) => counted.has(submission) && (missing === undefined || missing === 'untouched'),
  )
  return labs.flatMap((lab) => {
    const withProblems = all.filter((each) => each.lab === lab && each.trouble !== undefined)
    return [...Map.groupBy(withProblems, ({ trouble }) => trouble!)].map(
      ([trouble, all]) =>
        `${lab}: nothing to grade from ${formatNames(all.map(({ submission }) => submission))}: ${fullLine(trouble)}.`,
    )
  })
}

function remarkLines({ labSubmissions }: ClassOverview): string[] {
  return labSubmissions.flatMap(({ submission, lab, remarks = [] }) =>
    remarks.map((remark) => `${fullLine(submission)}, ${lab}: ${fullLine(remark)}.`),
  )
}

function truncateLines(lines: readonly string[], noun: string): readonly string[] {
  const omitted = lines.length - maxLines
  return omitted <= 0
    ? lines
    : [...lines.slice(0, maxLines), `See the reports for ${formatCount(omitted, `more ${noun}`)}.`]
}
