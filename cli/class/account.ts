import { formatCount, formatNumber } from '../shared/format.ts'
import { safeLine } from '../../shared/safe-text.ts'
import type { Facts } from './facts.ts'
import { listOf } from '../shared/list-of.ts'
import { calledAs } from './roster/student.ts'
import { destinationOf } from './outputs/fill-sheet.ts'

/** So many lines on single submissions are shown; the reports have all. */
const mostLines = 8

/** Says what was found and whose it is, as sentences: for the terminal and for the page. */
export function accountOf(facts: Facts): string[] {
  const { roster, submissions, due, marks, notRead, notStudents, remarks, withoutZone, sheet } = facts
  const having = marks.all.filter(({ submission }) => submission !== null)
  const missing = marks.all.filter(({ submission }) => submission === null)
  const strangers = marks.strangers.map(({ name }) => name)
  const byFiles = having.filter(({ handedInFrom }) => handedInFrom === 'files')
  const late = byFiles.filter(({ late: by }) => by > 0)
  return [
    roster === null
      ? `${formatCount(submissions.length, 'submissions')}, and no roster: each counts as one student.`
      : `${formatNumber(having.length)} of ${formatCount(roster.length, 'students')} have a submission.`,
    workOn(facts),
    ...lineOf(
      'Missing',
      missing.map(({ student }) => calledAs(student)),
    ),
    ...lineOf('Submissions without a student', strangers),
    ...lineOf('Submissions of teachers and test accounts, which are not graded', notStudents),
    ...lineOf('Files that belong to no submission', notRead, 100),
    ...lineOf("Skipping Teams drafts, which weren't turned in", facts.drafts ?? [], 100),
    ...lineOf(
      'Drafts that were never submitted, but are graded',
      having.flatMap(({ student }) => (student.status === 'draft' ? calledAs(student) : [])),
    ),
    ...shortened(troubles(facts), 'reasons'),
    ...shortened(handInRemarks(facts), 'remarks'),
    ...(byFiles.length === 0 || due === null
      ? []
      : [
          `${formatCount(byFiles.length, 'hand-in times')} come from the dates of files, ` +
            `${late.length === byFiles.length ? 'all' : formatNumber(late.length)} late.`,
        ]),
    ...remarks,
    ...(withoutZone === 0 || due === null
      ? []
      : [
          `${formatCount(withoutZone, 'moments')} in the roster have no time zone. Set it with --time-zone; the default is UTC.`,
        ]),
    ...(sheet === undefined ? [] : destinationOf(sheet, marks.all)),
  ]
}

function workOn({ counted: { workers }, isNamed }: Facts): string {
  if ([...workers.values()].every((count) => count === 0)) return 'No changed work was found.'
  const labs = [...workers].map(([lab, count]) => `${lab} (${count === 0 ? 'nobody' : formatCount(count, 'students')})`)
  return `Changed work was found for ${labs.join(', ')}.${isNamed ? '' : ' No other lab counts. To choose the labs yourself, use --labs.'}`
}

function lineOf(title: string, names: readonly string[], most?: number): string[] {
  return names.length === 0 ? [] : [`${title}: ${listOf(names, most)}.`]
}

/** Who has handed in one lab lacks the others, which needs no words; what is open is said in the end. */
function troubles({ labs, handIns, marks }: Facts): string[] {
  const counted = new Set(marks.all.flatMap(({ sources }) => sources))
  const all = handIns.filter(
    ({ submission, missing }) => counted.has(submission) && (missing === undefined || missing === 'untouched'),
  )
  return labs.flatMap((lab) => {
    const own = all.filter((each) => each.lab === lab && each.trouble !== undefined)
    return [...Map.groupBy(own, ({ trouble }) => trouble!)].map(
      ([trouble, all]) =>
        `${lab}: nothing to grade from ${listOf(all.map(({ submission }) => submission))}: ${safeLine(trouble, 200)}.`,
    )
  })
}

function handInRemarks({ handIns }: Facts): string[] {
  return handIns.flatMap(({ submission, lab, remarks = [] }) =>
    remarks.map((remark) => `${safeLine(submission, 60)}, ${lab}: ${safeLine(remark, 300)}.`),
  )
}

function shortened(lines: readonly string[], what: string): readonly string[] {
  const left = lines.length - mostLines
  return left <= 0
    ? lines
    : [...lines.slice(0, mostLines), `${formatNumber(left)} more ${what} of this kind are in the reports.`]
}
