import { mean, median } from '@peerlab/engine/measures'
import { formatNames } from '../../shared/format-names.ts'
import type { TermResults } from '../term/term-results.ts'
import { histogram } from './histogram.ts'
import { historySection } from './history-section.ts'
import type { UploadRow } from '../history/upload-rows.ts'
import { html, type Markup } from '../../../shared/html.ts'
import type { FailureGroup, ItemStatistics, SubmissionReport } from './item-analysis.ts'
import { hasTotal, type StudentGrade } from '../grades/student-grade.ts'
import type { ClassGrades } from '../grades/compute-grades.ts'
import { similaritySection } from './similarity-section.ts'
import { classPageStyle } from './class-page-style.ts'
import type { ClassSettings } from '../grades/class-settings.ts'
import type { LabSimilarity } from '../similarity/lab-similarity.ts'
import { examsSection } from '../exam/exam-links.ts'
import { medalsSection } from './medals.ts'
import { notesSection, questionsSection } from './message-sections.ts'
import type { Entry } from '../messages/describe.ts'
import { bulletList, htmlPage, meterCell, numberCells, numberHeaders, tablePanel, tableRow } from './html-page.ts'
import { assignmentsSection, studentsSection } from './term-section.ts'
import { listIsolation } from './student-report.ts'
import { roundToHundredths } from '../grades/points.ts'

export interface PageData {
  readonly grades: ClassGrades
  readonly term: TermResults
  /** The work that counts toward a grade. */
  readonly rows: readonly SubmissionReport[]
  readonly items: readonly ItemStatistics[]
  readonly failures: readonly FailureGroup[]
  readonly similarities: readonly LabSimilarity[]
  readonly settings: ClassSettings
  /** The questions and notes. */
  readonly entries: readonly Entry[]
  /** The IDs of the students who have an oral exam page. Default: none. */
  readonly examined?: readonly string[]
  /** The names of the class file's exams that have sheets. Default: none. */
  readonly preparedExams?: readonly string[]
  /** Only a class file has these. */
  readonly files?: Markup | undefined
  /** Default: none. */
  readonly uploadRows?: readonly UploadRow[]
}

const maxFailureGroups = 40

/**
 * Renders the class summary as a self-contained page with no scripts or network requests. The output is deterministic.
 */
export function renderClassPage(data: PageData): string {
  const { grades, term, settings, entries, similarities, examined = [], uploadRows = [] } = data
  const showsTotals = hasTotal(grades.all[0]?.parts ?? [])
  const sections = [
    ['assignments', 'Assignments', showsTotals ? assignmentsSection(term, data.preparedExams) : null],
    ['files', 'Files', data.files],
    ['scores', 'Scores', showsTotals ? scores(data) : null],
    ['students', 'Students', studentsSection(grades.all, term, similarities)],
    ['notes', 'Notes', notesSection(entries)],
    ['history', 'Stored uploads', historySection(uploadRows, settings.timeZone)],
    ['tasks', 'Tasks', tasks(data.items)],
    ['failures', 'Failures', failures(data.failures)],
    ['similar', 'Similar code', similaritySection(similarities)],
    ['medals', 'Medals', medalsSection(grades.all)],
    ['exams', 'Oral exams', examsSection(examined)],
    ['how', 'Grading environment', environmentSection(data)],
  ] as const
  const content = html`<h1>Class summary</h1>
    <p class="soft">${settings.labs.join(', ')}</p>
    <nav>${sections.flatMap(([id, name, section]) => (section ? html`<a href="#${id}">${name}</a>` : []))}</nav>
    ${questionsSection(entries)} ${showsTotals ? keyStatistics(data) : null}
    ${sections.map(([, , section]) => html`${section} `)}`
  return htmlPage(`Class summary: ${settings.labs.join(', ')}`, classPageStyle, content)
}

function keyStatistics(data: PageData): Markup {
  const { all } = data.grades
  const submitted = all.filter(({ submission }) => submission !== null).length
  const manual = all.filter(hasWork).length - submitted
  const pending = all.filter(({ score }) => score === null).length
  const shares = shownFractions(data)
  const students = [all.length === 1 ? 'student' : 'students', all.length] as const
  const statistics: readonly (readonly [string, string | number])[] = data.term.hasTermGrade
    ? [
        [
          'assignments graded',
          `${data.term.assignments.filter(({ isGraded }) => isGraded).length} of ${data.term.assignments.length}`,
        ],
        ['median grade so far', formatAverage(median, shares)],
        ['mean grade so far', formatAverage(mean, shares)],
      ]
    : [
        ['submitted', submitted],
        ...(manual === 0 ? [] : [['with only a manual grade', manual] as const]),
        ...(pending === 0 ? [] : [['not graded yet', pending] as const]),
        ['median of graded work', formatAverage(median, shares)],
        ['mean of graded work', formatAverage(mean, shares)],
        ['mean, counting missing work as 0', formatAverage(mean, scoreFractions(all))],
      ]
  return html`<div class="figures">
    ${[students, ...statistics].map(([name, value]) => html`<div class="panel"><b>${value}</b>${name}</div>`)}
  </div>`
}

/** Returns the weighted grades if a class file declares weights, or else the scores of graded work, from 0 to 1. */
function shownFractions({ grades, term }: PageData): number[] {
  if (!term.hasTermGrade) return scoreFractions(grades.all.filter(hasWork))
  return term.students.flatMap(({ grade }) => (grade === null ? [] : grade / 100))
}

/** A manual grade counts too, because the instructor has seen the work. */
function hasWork({ submission, parts }: StudentGrade): boolean {
  return submission !== null || parts.some(({ byHand }) => byHand !== undefined)
}

/** Returns each score as a fraction of its maximum. */
function scoreFractions(grades: readonly StudentGrade[]): number[] {
  return grades.flatMap(({ score, max }) => (score === null || max === 0 ? [] : [score / max]))
}

function formatAverage(average: (values: readonly number[]) => number, shares: readonly number[]): string {
  return shares.length === 0 ? 'none' : `${Math.round(100 * average(shares))}%`
}

function scores(data: PageData): Markup {
  const { term } = data
  return html`<h2 id="scores">Scores</h2>
    <p class="soft">
      ${term.hasTermGrade ? 'Weighted grades so far' : 'Scores of the students with graded work'}, after late penalties.
    </p>
    <div class="panel">${histogram(shownFractions(data))}</div>`
}

function tasks(items: readonly ItemStatistics[]): Markup {
  const rows = items.map(({ lab, task, title, graded, passed, mean, max, discrimination }) => {
    const numbers = numberCells(`${roundToHundredths(mean)} of ${max}`, discrimination?.toFixed(2) ?? 'n/a')
    return tableRow([lab, html`<td>${title} <code>${task}</code></td>`, meterCell(passed, graded), ...numbers])
  })
  return html`<h2 id="tasks">Tasks</h2>
    <p class="soft">
      Discrimination is the correlation between passing a task and the score on the lab’s other tasks (the corrected
      item-total correlation). A value near 1 means that stronger students pass the task. If it’s near 0 or negative,
      review the task. It’s unreliable with fewer than about 30 submissions, and doesn’t apply if all or none of them
      passed.
    </p>
    ${tablePanel(['lab', 'task', 'passed', ...numberHeaders('mean', 'discrimination')], rows)}`
}

function failures(groups: readonly FailureGroup[]): Markup {
  const shown = groups.slice(0, maxFailureGroups)
  const omitted = groups.length - shown.length
  const headers = [...numberHeaders('count'), 'lab, task', 'result', 'reason', 'submissions']
  const rows = shown.map(({ lab, task, status, reason, submissions }) => {
    const place = html`<td>${lab} ${task === null ? 'all tasks' : html`<code>${task}</code>`}</td>`
    return tableRow([...numberCells(submissions.length), place, status, reason, formatNames(submissions, 5)])
  })
  return html`<h2 id="failures">Most common failures</h2>
    <p class="soft">Grouped by task and by the check that failed. Each submission counts once.</p>
    ${shown.length === 0 ? html`<div class="panel">No failures.</div>` : tablePanel(headers, rows)}
    ${omitted > 0 ? html`<p class="soft">${omitted} more not shown.</p>` : null}`
}

function environmentSection({ rows }: PageData): Markup {
  const reports = rows.map((row) => row.report)
  const terms = reports.map(
    ({ terms: { grader, seeds, key } }) => `Grader version ${grader}, ${seeds} tests${key ? `, key ${key}` : ''}.`,
  )
  return html`<h2 id="how">Grading environment</h2>
    <div class="panel">
      ${[...new Set(terms)].sort().map((text) => html`<p>${text}</p>`)}
      ${listIsolation(reports).flatMap(([title, texts]) => [html`<p><b>${title}</b></p>`, bulletList(texts.sort())!])}
    </div>`
}
