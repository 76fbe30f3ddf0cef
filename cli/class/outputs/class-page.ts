import { mean, median } from '@peerlab/engine/measures'
import type { LabReport } from '../../grading/report.ts'
import type { TermResults } from '../term/term-results.ts'
import { histogram } from './histogram.ts'
import { html, type Markup } from '../../../shared/html.ts'
import type { FailureGroup, ItemStatistics, SubmissionReports } from './item-analysis.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import type { ClassGrades } from '../grades/compute-grades.ts'
import { similaritySection } from './similarity-section.ts'
import { classPageStyle } from './class-page-style.ts'
import type { ClassSettings } from '../grades/class-settings.ts'
import type { LabSimilarity } from '../similarity/lab-similarity.ts'
import { examsSection } from '../exam/exam-links.ts'
import { medalsSection } from './medals.ts'
import { reviewSection } from './review-list.ts'
import { htmlPage } from './html-page.ts'
import { assignmentsSection, studentsSection } from './term-section.ts'
import { uploadsSection, type Upload } from './uploads-section.ts'

export interface PageData {
  readonly grades: ClassGrades
  readonly term: TermResults
  /** The work that counts toward a grade. */
  readonly rows: readonly SubmissionReports[]
  readonly items: readonly ItemStatistics[]
  readonly failures: readonly FailureGroup[]
  readonly similarities: readonly LabSimilarity[]
  readonly settings: ClassSettings
  /** The results directory, which the suggested commands name. */
  readonly out: string
  /** The IDs of the students who have an oral exam page. Default: none. */
  readonly examined?: readonly string[]
  /** The names of the class file's exams that have sheets. Default: none. */
  readonly preparedExams?: readonly string[]
  /** Default: none. */
  readonly uploads?: readonly Upload[]
}

const maxFailureGroups = 40

const sections = [
  ['assignments', 'Assignments'],
  ['files', 'Files'],
  ['scores', 'Scores'],
  ['students', 'Students'],
  ['tasks', 'Tasks'],
  ['failures', 'Failures'],
  ['similar', 'Similar code'],
  ['medals', 'Medals'],
  ['exams', 'Oral exams'],
  ['how', 'Grading environment'],
] as const

/**
 * Renders the class summary as a self-contained page with no scripts or network requests. The output is deterministic.
 */
export function renderClassPage(data: PageData): string {
  const { settings, examined = [], uploads = [] } = data
  const medals = medalsSection(data.grades.all)
  const isEmpty: { readonly [id: string]: boolean } = {
    exams: examined.length === 0,
    medals: medals === null,
    files: uploads.length === 0,
  }
  const shownSections = sections.filter(([id]) => !isEmpty[id])
  const content = html`<h1>Class summary</h1>
    <p class="soft">${settings.labs.join(', ')}</p>
    <nav>${shownSections.map(([id, name]) => html`<a href="#${id}">${name}</a>`)}</nav>
    ${reviewSection(data.grades, data.out)}${keyStatistics(data)} ${assignmentsSection(data.term, data.preparedExams)}
    ${uploadsSection(uploads)} ${scores(data)} ${studentsSection(data.grades.all, data.term, data.similarities)}
    ${list('Submissions', settings.summary ?? [])} ${tasks(data.items)} ${failures(data.failures)}
    ${similaritySection(data.similarities)} ${medals}${examsSection(examined)} ${environmentSection(data)}`
  return htmlPage(`Class summary: ${settings.labs.join(', ')}`, classPageStyle, content)
}

function keyStatistics(data: PageData): Markup {
  const { all } = data.grades
  const submitted = all.filter(hasSubmitted)
  const pending = all.filter(({ score }) => score === null).length
  const shares = shownFractions(data)
  const statistics: readonly (readonly [string, string | number])[] = data.term.hasTermGrade
    ? [
        ['students', all.length],
        [
          'assignments graded',
          `${data.term.assignments.filter(({ isGraded }) => isGraded).length} of ${data.term.assignments.length}`,
        ],
        ['median grade so far', formatAverage(median, shares)],
        ['mean grade so far', formatAverage(mean, shares)],
      ]
    : [
        ['students', all.length],
        ['submitted', submitted.length],
        ...(pending === 0 ? [] : [['not graded yet', pending] as const]),
        ['median of submitted work', formatAverage(median, shares)],
        ['mean of submitted work', formatAverage(mean, shares)],
        ['mean, counting missing work as 0', formatAverage(mean, scoreFractions(all))],
      ]
  return html`<div class="figures">
    ${statistics.map(([name, value]) => html`<div class="panel"><b>${value}</b>${name}</div>`)}
  </div>`
}

/** Returns the weighted grades if a class file declares weights, or else the scores of submitted work, from 0 to 1. */
function shownFractions({ grades, term }: PageData): number[] {
  if (!term.hasTermGrade) return scoreFractions(grades.all.filter(hasSubmitted))
  return term.students.flatMap(({ grade }) => (grade === null ? [] : grade / 100))
}

/** A manual grade counts as a submission, because the instructor has seen the work. */
function hasSubmitted({ submission, parts }: StudentGrade): boolean {
  return submission !== null || parts.some(({ byHand }) => byHand !== undefined)
}

/** Returns each score as a fraction of its maximum. */
function scoreFractions(grades: readonly StudentGrade[]): number[] {
  return grades.flatMap(({ score, max }) => (score === null || max === 0 ? [] : [score / max]))
}

function formatAverage(average: (values: readonly number[]) => number, shares: readonly number[]): string {
  return shares.length === 0 ? 'none' : percent(average(shares))
}

function scores(data: PageData): Markup {
  const { grades, term, settings } = data
  const missing = grades.all.filter((grade) => !hasSubmitted(grade) && grade.score !== null && settings.labs.length > 0)
  return html`<h2 id="scores">Scores</h2>
    <p class="soft">
      ${term.hasTermGrade ? 'Weighted grades so far' : 'Scores of the students who submitted work'}, after late
      penalties.
    </p>
    <div class="panel">${histogram(shownFractions(data))}</div>
    ${warningList(
      term.hasTermGrade ? 'No labs submitted:' : 'Nothing submitted (0 points):',
      missing.map(({ student }) => student.id),
    )}
    ${warningList(
      'Submissions that match no student:',
      grades.unmatched.map(({ name }) => name),
    )}`
}

function warningList(title: string, all: readonly string[]): Markup | null {
  return all.length === 0 ? null : html`<p><span class="warn">${title}</span> ${nameList(all)}</p>`
}

function tasks(items: readonly ItemStatistics[]): Markup {
  return html`<h2 id="tasks">Tasks</h2>
    <p class="soft">
      Discrimination is the correlation between passing a task and the score on the lab’s other tasks (the corrected
      item-total correlation). A value near 1 means that stronger students pass the task. If it’s near 0 or negative,
      review the task. It’s unreliable with fewer than about 30 submissions, and doesn’t apply if all or none of them
      passed.
    </p>
    <div class="panel wide" tabindex="0">
      <table>
        <tr>
          <th>lab</th>
          <th>task</th>
          <th>passed</th>
          <th class="number">mean</th>
          <th class="number">discrimination</th>
        </tr>
        ${items.map(
          ({ lab, task, title, graded, passed, share, mean, max, discrimination }) =>
            html`<tr>
              <td>${lab}</td>
              <td>${title} <code>${task}</code></td>
              <td class="bar">
                <span class="meter"><i style="width:${Math.round(100 * (share ?? 0))}%"></i></span>
                ${share === null ? 'none' : percent(share)} <span class="soft">${passed} of ${graded}</span>
              </td>
              <td class="number">${mean === null ? 'none' : round(mean)} of ${max}</td>
              <td class="number">${discrimination === null ? 'n/a' : discrimination.toFixed(2)}</td>
            </tr> `,
        )}
      </table>
    </div>`
}

function failures(groups: readonly FailureGroup[]): Markup {
  const shown = groups.slice(0, maxFailureGroups)
  const omitted = groups.length - shown.length
  return html`<h2 id="failures">Most common failures</h2>
    <p class="soft">Grouped by task and by the check that failed. Each submission counts once.</p>
    <div class="panel wide" tabindex="0">
      ${
        shown.length === 0
          ? html`No failures.`
          : html`<table>
              <tr>
                <th class="number">count</th>
                <th>lab, task</th>
                <th>result</th>
                <th>reason</th>
                <th>submissions</th>
              </tr>
              ${shown.map(
                ({ lab, task, status, reason, submissions }) =>
                  html`<tr>
                    <td class="number">${submissions.length}</td>
                    <td>${lab} ${task === null ? 'all tasks' : html`<code>${task}</code>`}</td>
                    <td>${status}</td>
                    <td>${reason}</td>
                    <td>${nameList(submissions, 5)}</td>
                  </tr> `,
              )}
            </table>`
      }${omitted > 0 ? html`<p class="soft">${omitted} more not shown.</p>` : null}
    </div>`
}

function environmentSection({ rows }: PageData): Markup {
  const reports = rows.flatMap((row) => row.reports)
  const terms = distinct(reports, ({ terms: { grader, seeds, key } }) => [
    `Grader version ${grader}, ${seeds} tests${key === undefined ? '' : `, key ${key}`}.`,
  ])
  const inForce = distinct(reports, ({ isolation }) => isolation.inForce)
  const missing = distinct(reports, ({ isolation }) => isolation.missing)
  const doesNotHold = distinct(reports, ({ isolation }) => isolation.doesNotHold)
  return html`<h2 id="how">Grading environment</h2>
    <div class="panel">
      ${terms.map((text) => html`<p>${text}</p>`)}
      ${list('Active sandbox protections', inForce)}${list('Unavailable on this system', missing)}${list('Not protected against', doesNotHold)}
    </div>`
}

function distinct(reports: readonly LabReport[], pick: (report: LabReport) => readonly string[]): string[] {
  return [...new Set(reports.flatMap(pick))].sort()
}

function list(title: string, texts: readonly string[]): Markup | null {
  if (texts.length === 0) return null
  return html`<p><b>${title}</b></p>
    <ul>
      ${texts.map((text) => html`<li>${text}</li>`)}
    </ul>`
}

function nameList(all: readonly string[], limit = 200): Markup {
  const omitted = all.length - limit
  return html`${all.slice(0, limit).join(', ')}${omitted > 0 ? ` and ${omitted} more` : ''}`
}

function percent(share: number): string {
  return `${Math.round(share * 100)}%`
}

function round(value: number): number {
  return Math.round(value * 100) / 100
}
