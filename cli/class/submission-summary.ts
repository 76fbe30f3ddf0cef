import { formatCount, formatNumber } from '../shared/format.ts'
import type { ClassOverview } from './class-overview.ts'
import { formatNames } from '../shared/format-names.ts'
import { displayName } from './roster/student.ts'
import { note, type Message } from './messages/message.ts'

/** Summarizes which submissions were found and who they belong to, for the terminal and the HTML summary. */
export function summarizeSubmissions(overview: ClassOverview): Message[] {
  const { roster, submissions, due, grades, notRead, staffSubmissions } = overview
  const submitted = grades.all.filter(({ submission }) => submission !== null)
  const missing = grades.all.filter(
    ({ student, submission, isExcused }) => submission === null && !isExcused && student.mightBe === undefined,
  )
  const datedByFiles = submitted.filter(({ handedInFrom }) => handedInFrom === 'files')
  const lines = [
    (roster === null
      ? `Found ${formatCount(submissions.length, 'submissions')}. There's no roster, so each submission counts as one student. `
      : `Found submissions for ${formatNumber(submitted.length)} of ${formatCount(roster.length, 'students')}. `) +
      describeLabs(overview),
    ...listLine(
      'Students with no submission',
      missing.map(({ student }) => displayName(student)),
    ),
    ...listLine('Skipping submissions from staff and test accounts', staffSubmissions),
    ...listLine("Files that aren't part of any submission", notRead, 100),
    ...listLine("Skipping Teams drafts, which weren't turned in", overview.drafts ?? [], 100),
    ...listLine(
      'Drafts that were never submitted but will be graded',
      submitted.flatMap(({ student }) => (student.status === 'draft' ? displayName(student) : [])),
    ),
    ...(datedByFiles.length === 0 || due === null
      ? []
      : [`Using file dates for ${formatCount(datedByFiles.length, 'submission times')}.`]),
  ]
  return [...lines.map((text) => note(text)), ...describeFiles(overview)]
}

function describeLabs({ counted: { studentCounts }, labsSpecified, grades }: ClassOverview): string {
  if (studentCounts.values().every((count) => count === 0)) return 'Found no work beyond the starter code.'
  // The counts leave out teammates who uploaded nothing themselves.
  const role = grades.all.some(({ student }) => student.group !== '') ? 'uploaded by ' : ''
  const labs = [...studentCounts].map(([lab, count]) => `${lab} (${role}${formatCount(count, 'students')})`)
  return `Found work for ${labs.join(', ')}.${labsSpecified ? '' : ' Other labs will be skipped. To choose the labs yourself, use --labs.'}`
}

function listLine(title: string, names: readonly string[], limit?: number): string[] {
  return names.length === 0 ? [] : [`${title}: ${formatNames(names, limit)}.`]
}

/** It's normal to submit one lab at a time, and an unclear one gets a question, so this skips both. */
function describeFiles({ labs, labSubmissions, grades }: ClassOverview): Message[] {
  const counted = new Map(labs.map((lab, i) => [lab, new Set(grades.all.map(({ sources }) => sources[i]))]))
  return labSubmissions.flatMap(({ submission, lab, missing, trouble, remarks = [] }) => {
    const toNote = (text: string, detail: string): Message =>
      note(text, { details: [`${submission}, ${lab}: ${detail}`] })
    const isEmpty =
      trouble !== undefined && counted.get(lab)?.has(submission) && (missing === undefined || missing === 'untouched')
    return [
      ...(isEmpty ? [toNote('Nothing to grade:', trouble)] : []),
      ...remarks.map((each) => toNote('How Peerlab chose the files:', each)),
    ]
  })
}
