/** One lab on a student's page: its tasks, and why each failed one failed. */
import { failureHtml } from '../../../course/failures/failure-html.ts'
import { describeMedal } from '../../../course/labs/challenges.ts'
import { html, type Markup } from '../../../shared/html.ts'
import { truncateText } from '../../../shared/safe-text.ts'
import type { ChallengeResult, LabReport, TaskReport } from '../../grading/report.ts'
import type { LabGrade } from '../grades/student-grade.ts'
import { maxMessageLength } from './student-report.ts'

/** @param isApart whether the page has a total that leaves this lab out */
export function labSection(
  { lab, points, max, byHand, isGraded }: LabGrade,
  report: LabReport | null,
  isApart = false,
): Markup {
  const heading = html`<h3 class="row">
    <span>${report?.title ?? lab}${isApart ? ' (extra)' : ''}</span>
    <span>${points === null ? 'no grade yet' : `${points} of ${max}`}</span>
  </h3>`
  if (points === null) return heading
  if (!isGraded)
    return html`${heading}
      <p>We found no work for this lab.</p>`
  return html`${heading}${byHand && html`<p>Your instructor set this grade: ${byHand.why}</p>`}${report && results(report)}`
}

function results({ lab, tasks, measured, output, challenge, terms }: LabReport): Markup {
  const measurements = measured.map(
    ({ name, value, limit }) => html`<p class="soft">${name}: ${Number(value.toFixed(2))} (limit: ${limit})</p>`,
  )
  return html`<p class="soft">Lab ${lab}, graded on the ${terms.seeds} tests.</p>
    ${tasks.map((task) => taskRow(task, tasks))} ${measurements}
    ${output === '' ? null : collapsed('Output from your code', preformatted(output))}
    ${challenge && challengeSection(challenge)}`
}

function taskRow(task: TaskReport, tasks: readonly TaskReport[]): Markup {
  const { status, title, score, max } = task
  const isPassed = status === 'passed'
  return html`<div class="item">
    <div class="row">
      <b class="${isPassed ? 'passed' : 'failed'}" role="img" aria-label="${status}">${isPassed ? '✓' : '✗'}</b>
      <span>${title}</span> <span>${score} of ${max}</span>
    </div>
    ${isPassed ? null : failureOnce(task, tasks)}
  </div>`
}

/** One bug often fails several tasks, so only the first failure of each rule is expanded. */
function failureOnce(task: TaskReport, tasks: readonly TaskReport[]): Markup {
  const cause = ({ details, message }: TaskReport): string | undefined => details?.rule ?? message
  const first = tasks.find((other) => other.status !== 'passed' && cause(other) === cause(task))!
  return first === task ? failure(task) : collapsed(`Fails the same check as “${first.title}”`, failure(task))
}

function failure({ diagram, details, message = '' }: TaskReport): Markup {
  const fullMessage = collapsed('Full message', preformatted(message))
  if (diagram !== undefined) {
    const { code } = diagram
    const location = code && html`<p class="soft">${code.file}, line ${code.line}: ${code.note}</p>`
    return html`<div class="failure">${failureHtml(diagram)}${location}${fullMessage}</div>`
  }
  if (details === undefined) return preformatted(message)
  const { expected = '', happened = '' } = details.explanation
  return html`<div class="failure">
    <dl>
      <dt class="soft">Expected</dt>
      <dd>${truncateText(expected, maxMessageLength)}</dd>
      <dt class="soft">What happened</dt>
      <dd>${truncateText(happened, maxMessageLength)}</dd>
    </dl>
    ${fullMessage}
  </div>`
}

function challengeSection({ lab, medal, message }: ChallengeResult): Markup {
  return html`<h3>${lab}: ${describeMedal(medal)}</h3>
    <p class="soft">Challenges don’t affect your grade.</p>
    ${message && collapsed('What the next medal needs', preformatted(message))}`
}

export function collapsed(summary: string, content: Markup): Markup {
  return html`<details>
    <summary class="soft">${summary}</summary>
    ${content}
  </details>`
}

function preformatted(text: string): Markup {
  return html`<pre>${truncateText(text, maxMessageLength)}</pre>`
}
