/** The class page's tables of assignments and of students. */
import { mean, median } from '@peerlab/engine/measures'
import { html, type Markup } from '../../../shared/html.ts'
import { roundToHundredths } from '../grades/points.ts'
import { describePoints, hasTotal, type StudentGrade } from '../grades/student-grade.ts'
import type { LabSimilarity } from '../similarity/lab-similarity.ts'
import { formatTime } from '../term/format-time.ts'
import {
  countLetters,
  formatTermGrade,
  listLateDays,
  type AssignmentGrade,
  type TermGrade,
  type TermResults,
} from '../term/term-results.ts'
import { describeRules } from '../term/term-rules.ts'
import { studentFileName } from './file-names.ts'
import { labeledRemarks } from './term-gradebook.ts'
import { examPaths } from '../exam/exam-paths.ts'
import { minReportedHintShare } from '../similarity/provided-code.ts'
import { numberCells, numberHeaders, tablePanel, tableRow } from './html-page.ts'

export function formatAssignmentGrade({ status, percent, isDropped }: AssignmentGrade): string {
  if (status === 'excused') return 'excused'
  return percent === null ? 'not graded' : `${roundToHundredths(percent)}%${isDropped ? ' (dropped)' : ''}`
}

/** @param preparedExams The names of the exams whose sheets exist. */
export function assignmentsSection(term: TermResults, preparedExams: readonly string[] = []): Markup {
  const { assignments, students, timeZone, hasTermGrade } = term
  const rows = assignments.map(({ name, kind, labs, due, weight }, i) => {
    const percentages = students.flatMap((student) => student.assignments[i]!.percent ?? [])
    const lateCount = students.filter((student) => student.assignments[i]!.penalty > 0).length
    const average = (compute: typeof mean): string =>
      percentages.length === 0 ? '–' : `${Math.round(compute(percentages))}%`
    const contents = { labs: labs.join(', '), exam: `exam on ${labs.join(', ')}`, imported: 'imported' }[kind]
    return html`<tr>
      <td>
        ${name} ${hasTermGrade ? html`<small>${contents}</small>` : null}
        ${preparedExams.includes(name) ? examLinks(name) : null}
      </td>
      <td>${due === null ? '–' : formatTime(due, timeZone)}</td>
      ${numberCells(weight, `${percentages.length} of ${students.length}`, lateCount, average(median), average(mean))}
    </tr>`
  })
  const headers = ['assignment', `due (${timeZone})`, ...numberHeaders('weight', 'graded', 'late', 'median', 'mean')]
  return html`<h2 id="assignments">Assignments</h2>
    <p class="soft">The averages include late penalties, and count a missing lab as 0.</p>
    ${tablePanel(headers, rows, 'grades')}
    ${describeRules(term.rules).map((line) => html`<p class="soft">${line}.</p>`)}`
}

function examLinks(exam: string): Markup {
  const { sheets, keys } = examPaths(exam)
  return html`<small><a href="${sheets}">Sheets to print</a> · <a href="${keys}">Examiner’s keys</a></small>`
}

export function studentsSection(
  grades: readonly StudentGrade[],
  term: TermResults,
  similarities: readonly LabSimilarity[],
): Markup {
  const shown = hasTotal(grades[0]?.parts ?? []) ? term.assignments : []
  const headers = [term.hasTermGrade ? 'grade so far' : 'points', ...shown.map(({ name }) => name)]
  const rows = grades.map((grade, i) => {
    const own = term.students[i]!
    const { id, name, group } = grade.student
    const remarks = term.hasTermGrade ? [...describeLateDays(own), ...labeledRemarks(own)] : grade.remarks
    const points = describePoints(grade, '')
    const notes = [...remarks, ...describeSimilarity(grade, similarities)]
    return html`<tbody class="student">
      <tr>
        <td><a href="reports/${studentFileName(id)}.html">${id}</a> ${name}${group && ` (group ${group})`}</td>
        <td class="number"><b>${(term.hasTermGrade ? formatTermGrade(own) : points) ?? '–'}</b></td>
        ${numberCells(...shown.map((_, column) => formatAssignmentGrade(own.assignments[column]!)))}
      </tr>
      <tr>
        <td colspan="${headers.length + 1}">${notes.map((note) => html`<small>${note}</small>`)}</td>
      </tr>
    </tbody>`
  })
  return html`<h2 id="students">Students</h2>
    <p class="soft">
      Grades include late penalties. “Reference similarity” is the share of a student’s code that also appears in the
      reference solution or in one of the engine’s protocols. Keep in mind that students can read the engine’s source.
    </p>
    ${lettersTable(term)} ${tablePanel(['student', ...numberHeaders(...headers)], rows, 'grades')}`
}

function lettersTable(term: TermResults): Markup | null {
  const counts = countLetters(term)
  if (counts.length === 0) return null
  const row = tableRow(['students', ...numberCells(...counts.map(([, count]) => count))])
  return tablePanel(['letter', ...numberHeaders(...counts.map(([letter]) => letter))], [row], 'grades')
}

function describeLateDays(own: TermGrade): string[] {
  const spent = listLateDays(own)
  return spent.length === 0 ? [] : [`Late days: ${spent.join(', ')} (${own.lateDaysLeft} left)`]
}

function describeSimilarity({ sources }: StudentGrade, similarities: readonly LabSimilarity[]): string[] {
  const describe = (label: string, measure: 'referenceSimilarity' | 'hintShare', minimum: number): string[] => {
    const shares = similarities.flatMap((similarity, i) => {
      const share = similarity[measure].get(sources[i] ?? '')
      return share === undefined || share < minimum ? [] : `${Math.round(100 * share)}% in ${similarity.lab}`
    })
    return shares.length === 0 ? [] : [`${label}: ${shares.join(', ')}`]
  }
  return [
    ...describe('Reference similarity', 'referenceSimilarity', 0),
    ...describe('Matches the hints', 'hintShare', minReportedHintShare),
  ]
}
