/** Parses a lab's tasks.md, and its solution's answers.md. The format is described in docs/writing-modules.md. */
import { describeEdit, parseEdit, type CodeEdit } from './code-edit.ts'
import { givesAnswer, type Hint } from './hint.ts'
import { LabTextError, within } from './lab-text-error.ts'
import { markdown, splitSections, type Section } from './sections.ts'

export interface TaskSource {
  readonly id: string
  /** The words after the ID in the task's heading. It may be empty. */
  readonly summary: string
  /** What to do, in Markdown. */
  readonly text: string
  /** What the checks measure, in Markdown. It may be empty. */
  readonly requirement: string
  readonly hints: readonly Hint[]
}

const partHeadings = ['Checked', 'Hint', 'Answer']

/** Throws a {@link LabTextError} for a part that students would never see. */
export function parseTasks(source: string): TaskSource[] {
  const tasks = splitSections(source, 'h2')
    .slice(1)
    .map((section) => within(`"## ${section.heading}"`, () => parseTask(section)))
  for (const task of tasks) {
    if (task !== tasks.find(({ id }) => id === task.id))
      throw new LabTextError(`task "${task.id}" has two sections. Merge them`)
  }
  return tasks
}

/** Tells the format from a document that only happens to be named tasks.md. */
export function hasHintSections(source: string): boolean {
  return splitSections(source, 'h3').some(isHintSection)
}

/** Leaves the rest of the file as it was written. */
export function tasksWithoutAnswers(source: string): string {
  const kept = splitSections(source, 'h2')
    .flatMap((task) => splitSections(task.source, 'h3'))
    .filter((part) => !isHintSection(part) || !givesAnswer(parseHint(part)))
  return kept.map((part) => part.source).join('')
}

const isHintSection = ({ heading }: Section): boolean => heading === 'Hint' || heading === 'Answer'

function parseTask({ heading, body }: Section): TaskSource {
  const [id = '', ...summary] = heading.split(':')
  const [text, ...parts] = splitSections(body, 'h3')
  for (const part of parts) {
    if (!partHeadings.includes(part.heading))
      throw new LabTextError(`"### ${part.heading}" must be one of: ${partHeadings.join(', ')}`)
    if (part.heading === 'Answer' && part !== parts.at(-1))
      throw new LabTextError('"### Answer" must be the last part of its task')
  }
  const requirements = parts.filter((part) => part.heading === 'Checked')
  return {
    id: id.replaceAll('`', '').trim(),
    summary: summary.join(':').trim(),
    text: text!.body,
    requirement: requirements.map((part) => unwrap(part.body)).join(' '),
    hints: parts.filter(isHintSection).map(parseHint),
  }
}

function parseHint({ heading, body }: Section): Hint {
  const lines = body.split('\n')
  const blocks: string[] = []
  const edits: CodeEdit[] = []
  for (const { type, tag, level, map, info, content } of markdown.parse(body, {})) {
    if (level > 0 || map === null) continue
    if (tag === 'code') {
      const code = content.trimEnd()
      const edit = parseEdit(info, code)
      if (edit !== undefined) {
        edits.push(edit)
        blocks.push(describeEdit(edit))
      }
      if (code !== '') blocks.push(`\`\`\`\n${code}\n\`\`\``)
    } else if (!content.startsWith('<!--')) {
      const prose = lines.slice(...map).join('\n')
      blocks.push(type === 'paragraph_open' ? unwrap(prose) : prose.trim())
    }
  }
  return { text: blocks.join('\n'), isAnswer: heading === 'Answer', edits }
}

const unwrap = (text: string): string => text.replaceAll(/\s*\n\s*/g, ' ')
