import type { Context } from '../shared/context.ts'
import { indented, statusSymbol } from './show-task.ts'
import { formatQuestions } from '../grading/format-questions.ts'
import { maxPoints, type Manifest } from '../grading/lab/manifest.ts'
import { languageNames } from '../grading/languages/index.ts'
import type { LabReport } from '../grading/report.ts'
import { medalIn } from '../grading/challenge.ts'
import { describeMedal, isChallengeId } from '../../course/labs/challenges.ts'

/** Prints a lab's score, followed by each task's score and failure message. `isBrief` explains only the first failure. */
export function showReport({ out, plain }: Context, report: LabReport, { isBrief = false } = {}): void {
  const { lab, score, max, tasks, challenge, questions = [], language, languageNote } = report
  const isChallenge = isChallengeId(lab)
  const result = isChallenge ? describeMedal(medalIn(report)) : `${score} of ${max} points`
  out.line(`${out.bold(lab)}  ${result}${language === undefined ? '' : ` (${languageNames[language]})`}`)
  if (languageNote !== undefined) out.line(languageNote)
  const firstFailure = tasks.find(({ status }) => status !== 'passed')
  for (const task of tasks) {
    const points = isChallenge ? '' : `  ${out.dim(`${task.score} of ${task.max}`)}`
    out.line(`${statusSymbol(task, out, plain)} ${task.title}${points}`)
    if (isBrief && task !== firstFailure) continue
    // Other kinds of failure already include the debug command in their message.
    const debug = task.status === 'timed-out' ? `\ndebug     npx peerlab lab debug ${lab}/${task.id}` : ''
    if (task.message !== undefined) out.line(`${indented(task.message + debug)}\n`)
  }
  if (challenge !== undefined) {
    out.line(`${out.bold(challenge.lab)}  ${describeMedal(challenge.medal)} ${out.dim('(not part of the score)')}`)
    if (challenge.message !== undefined) out.line(`${indented(challenge.message)}\n`)
  }
  if (questions.length > 0) out.line(`\n${formatQuestions(questions)}`)
}

/**
 * Summarizes the sandbox and the tests that were used. The details are in SECURITY.md. `isBrief` leaves out which
 * protections are missing and why, because the system's errors look like a failure to a student.
 */
export function showIsolation({ out }: Context, { isolation, terms }: LabReport, { isBrief = false } = {}): void {
  const missing = isBrief
    ? 'fewer protections on this system: see "npx peerlab doctor"'
    : `unavailable: ${isolation.missing.join('; ')}`
  const protections = isolation.missing.length === 0 ? 'all protections active' : missing
  out.line(
    out.dim(`Graded in a sandbox (${protections}) with ${terms.seeds} tests${terms.key ? `, key ${terms.key}` : ''}.`),
  )
}

/** Repeats the scores that their failures have pushed off the screen. */
export function showUnfinished({ out }: Context, reports: readonly LabReport[]): void {
  const unfinished = reports.filter(({ score, max }) => score < max)
  for (const { lab, score, max } of unfinished) out.line(`You have ${score} of ${max} points in ${lab}.`)
  if (unfinished[0] !== undefined) out.line(`Next: npx peerlab lab watch ${unfinished[0].lab}`)
}

/** Prints the combined score of several labs. A lab without a report earns nothing. */
export function showTotal({ out }: Context, manifests: readonly Manifest[], reports: readonly LabReport[]): void {
  const score = reports.reduce((sum, report) => sum + report.score, 0)
  const max = manifests.reduce((sum, manifest) => sum + maxPoints(manifest), 0)
  out.line(`${out.bold('total')}  ${score} of ${max} points`)
}
