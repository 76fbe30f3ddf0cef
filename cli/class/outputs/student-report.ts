import { cutText, safeLine, safeText } from '../../../shared/safe-text.ts'
import type { Isolation } from '../../grading/sandbox/isolation.ts'
import type { LabReport, TaskReport } from '../../grading/report.ts'
import { markdownBlock, markdownText } from './markdown.ts'
import { durationOf } from '../marks/lateness.ts'
import type { LabMark, Mark } from '../marks/mark.ts'
import { calledAs } from '../roster/student.ts'

/** What is told of one task, at most: a message may quote anything. In UTF-16 code units. */
const longestMessage = 10_000
/** Of a folder or a person: file systems take 255 bytes. */
const longestName = 300

/** What a student is told, in Markdown. Texts of theirs are only texts in it. */
export function studentReport(mark: Mark): string {
  const { student, labs, parts, score, max } = mark
  const lines = [
    `# ${markdownText(calledAs(student))}: ${score === null ? 'no mark yet' : `${score} of ${max} points`}`,
    '',
    ...circumstances(mark).flatMap((line) => [`- ${line}`]),
    ...parts.flatMap((part, i) => labLines(part, labs[i] ?? null)),
    ...isolationLines(labs.flatMap((lab) => lab?.isolation ?? [])),
  ]
  return `${lines
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .trimEnd()}\n`
}

/** The same for programs. Names that others have chosen are one line. */
export function studentJson({ student, labs, ...mark }: Mark): string {
  const { id, name, group } = student
  const handedIn = mark.handedIn === null ? null : new Date(mark.handedIn).toISOString()
  const submission = mark.submission === null ? null : safeLine(mark.submission, longestName)
  const sources = mark.sources.map((source) => safeLine(source, longestName))
  const own = { id: safeLine(id, longestName), name: safeLine(name, longestName), group: safeLine(group, longestName) }
  const all = { student: own, ...mark, submission, sources, handedIn, labs }
  const asText = (_: string, value: unknown): unknown => (typeof value === 'string' ? safeText(value) : value)
  return `${JSON.stringify(all, asText, 2)}\n`
}

function circumstances({ student, submission, handedIn, late, penalty, remarks }: Mark): string[] {
  return [
    ...(submission === null || submission === student.id ? [] : [`Handed in as ${markdownText(submission)}`]),
    ...(student.group === '' ? [] : [`Group ${markdownText(student.group)}: one submission counts for all of it`]),
    ...(handedIn === null ? [] : [`Handed in at ${new Date(handedIn).toISOString()}`]),
    ...(late === 0 || penalty > 0 ? [] : [`Late by up to ${durationOf(late)}, for which no points are taken off`]),
    ...remarks.map(markdownText),
  ]
}

function labLines({ lab, max, byHand }: LabMark, report: LabReport | null): string[] {
  const byInstructor =
    byHand === undefined
      ? []
      : [
          '',
          `**${byHand.points} of ${max} points**, set by hand: ${markdownText(byHand.why)}`,
          ...(report ? ['', 'As judged:'] : []),
        ]
  if (report === null) return byHand === undefined ? [] : ['', `## ${lab}`, ...byInstructor]
  return ['', `## ${lab}: ${markdownText(report.title)}`, ...byInstructor, '', ...judgedLines(report)]
}

function judgedLines({ score, max, tasks, measured, terms, output }: LabReport): string[] {
  return [
    `${score} of ${max} points. Judged in ${terms.seeds} networks by version ${markdownText(terms.grader)} of the grader.`,
    '',
    '| task | result | points |',
    '|---|---|---|',
    ...tasks.map((task) => `| ${markdownText(task.title)} | ${task.status} | ${task.score} of ${task.max} |`),
    ...measured.flatMap(({ name, value, limit }) => ['', `${markdownText(name)}: ${value} (at most ${limit})`]),
    ...failureLines(tasks),
    ...(output === '' ? [] : ['', 'What the code printed:', '', markdownBlock(cutText(output, longestMessage))]),
  ]
}

/** A file that cannot be loaded fails every task for the same reason: that is said once. */
function failureLines(tasks: readonly TaskReport[]): string[] {
  const byMessage = new Map<string, string[]>()
  for (const { title, status, message } of tasks) {
    if (status === 'passed' || message === undefined) continue
    byMessage.set(message, [...(byMessage.get(message) ?? []), title])
  }
  return [...byMessage].flatMap(([message, titles]) => {
    const title =
      titles.length === tasks.length && titles.length > 1 ? 'All tasks' : titles.map(markdownText).join('; ')
    return ['', `### ${title}`, '', markdownBlock(cutText(message, longestMessage))]
  })
}

function isolationLines(isolations: readonly Isolation[]): string[] {
  const parts = [
    ['In force', isolations.flatMap(({ inForce }) => inForce)],
    ['Not offered by the system', isolations.flatMap(({ missing }) => missing)],
    ['Not held', isolations.flatMap(({ doesNotHold }) => doesNotHold)],
  ] as const
  const lines = parts.flatMap(([title, texts]) =>
    texts.length === 0 ? [] : [`- ${title}: ${[...new Set(texts)].map(markdownText).join('; ')}`],
  )
  return lines.length === 0 ? [] : ['', '## How it was judged', '', ...lines]
}
