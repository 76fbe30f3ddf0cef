/** A student's report as a self-contained page. */
import { html, type Markup } from '../../../shared/html.ts'
import { roundToHundredths } from '../grades/points.ts'
import { describePoints, hasTotal, isSkipped, type StudentGrade } from '../grades/student-grade.ts'
import { displayName } from '../roster/student.ts'
import { formatTimes } from '../term/format-time.ts'
import {
  findTermGrade,
  formatTermGrade,
  type AssignmentGrade,
  type TermGrade,
  type TermResults,
} from '../term/term-results.ts'
import { examSection } from './exam-section.ts'
import { bulletList, htmlPage } from './html-page.ts'
import { labSection } from './lab-section.ts'
import { studentPageStyle } from './student-page-style.ts'
import { explainLateDays, explainRules } from './term-explanation.ts'
import { formatAssignmentGrade } from './term-section.ts'

/**
 * Shows only this student's results, with all of their text escaped.
 *
 * @param assignment Limits the page to the assignment with this name. Default: the whole term.
 */
export function studentPage(grade: StudentGrade, term: TermResults, assignment?: string): string {
  const own = findTermGrade(term, grade.student)
  const name = displayName(grade.student)
  const { group } = grade.student
  const sections = term.assignments.flatMap((summary, i) =>
    assignment === undefined || summary.name === assignment
      ? assignmentSection(grade, term, own.assignments[i]!, i)
      : [],
  )
  // The platform gives a group's reports to all of its members, who must not learn about each other's other work.
  const showsLateDays =
    group === '' && term.assignments.some((each) => each.name === assignment && each.kind === 'labs')
  const points = describePoints(grade) ?? 'No grade yet'
  const content = html`<h1>${name}</h1>
    ${term.hasTermGrade && assignment === undefined ? termSummary(own, term) : html`<p class="total"><b>${points}</b></p>`}
    ${group === '' ? null : html`<p class="soft">Group ${group}: one submission counts for every member.</p>`}
    ${showsLateDays ? paragraphs(explainLateDays(own, term.rules)) : null} ${sections}`
  return htmlPage(`Grades: ${name}`, studentPageStyle, content)
}

function termSummary(own: TermGrade, term: TermResults): Markup {
  const rows = term.assignments.map(
    ({ name, weight }, i) =>
      html`<div class="row item">
        <a href="#assignment-${i}">${name}</a> <span class="soft">weight ${weight}</span>
        <span>${formatAssignmentGrade(own.assignments[i]!)}</span>
      </div>`,
  )
  const grade = formatTermGrade(own)
  const total =
    grade === undefined ? html`<b>No grade yet</b>` : html`<b>${grade}</b> The weighted mean of your grades so far`
  return html`<p class="total">${total}</p>
    ${rows} ${paragraphs(explainRules(own, term))}`
}

function paragraphs(texts: readonly string[]): Markup[] {
  return texts.map((text) => html`<p class="soft">${text}</p>`)
}

function assignmentSection(grade: StudentGrade, term: TermResults, own: AssignmentGrade, index: number): Markup {
  const { name, kind, labs } = term.assignments[index]!
  const { score, max, status, remarks } = own
  const labSections = grade.parts.flatMap((part, i) =>
    kind === 'labs' && status !== 'excused' && labs.includes(part.lab) && !isSkipped(part)
      ? labSection(part, grade.labs[i] ?? null, part.isExtra && hasTotal(grade.parts))
      : [],
  )
  const result = score === null ? formatAssignmentGrade(own) : `${roundToHundredths(score)} of ${max}`
  // Such an assignment is named after all of its labs, and the page already starts with its points.
  const heading = grade.parts.some(({ isExtra }) => isExtra)
    ? html`<h2>Labs</h2>`
    : html`<h2 class="row" id="assignment-${index}"><span>${name}</span> <span>${result}</span></h2>`
  return html`${heading} ${times(own, term.timeZone)} ${bulletList(remarks)}
  ${labSections}${own.review && examSection(own.review)}`
}

function times({ deadline, submittedAt }: AssignmentGrade, timeZone: string): Markup | null {
  const facts: string[] = []
  const [due, submitted] = formatTimes(deadline ?? submittedAt ?? 0, submittedAt ?? 0, timeZone)
  if (deadline !== null) facts.push(`Your deadline: ${due}`)
  if (submittedAt !== null) facts.push(`Submitted: ${submitted}`)
  return facts.length === 0 ? null : html`<p class="soft">${facts.join(' · ')} (${timeZone})</p>`
}
