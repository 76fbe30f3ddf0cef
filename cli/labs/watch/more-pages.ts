/** Everything that doesn't fit on the main screen of `lab watch`. */
import { formatExplanation, plural } from '@peerlab/engine/judging'
import { printable } from '../../grading/printable.ts'
import type { Output } from '../../shared/output.ts'
import { explanationLines, figureLines, handlerStateLines, placeLines, sentenceLines } from './failure-text.ts'
import { earlierCodeBlocks, formatHint } from './hint-text.ts'
import { metricLines } from './results-screen.ts'
import { heightOf, markdownLines, wrap } from './terminal-text.ts'
import type { WatchView } from './watch-view.ts'

/**
 * @param hints The number of hints that the student has seen for the current task.
 * @param opensWithTask Set this if the main screen left out some of the task's text.
 */
export function moreBlocks(view: WatchView, hints: number, out: Output, opensWithTask = false): string[][] {
  const { manifest, current, passed, text, language } = view
  const task = manifest.tasks[current]
  const taskText = text.tasks[current]
  const section = (heading: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [...wrap(out.bold(heading), out.columns), ...lines]
  const quoted = (body: string): string[] => (body === '' ? [] : wrap(printable(body), out.columns, '  '))
  const taskList = manifest.tasks.flatMap(({ id, title, points, tier }, i) => {
    const mark = passed.includes(id) ? out.blue('✓') : i === current ? out.orange('✗') : out.dim('·')
    return wrap(
      title + (manifest.graded ? out.dim(`  ${plural(points, `${tier} point`)}`) : ''),
      out.columns,
      `${mark} `,
    )
  })
  const requirement = taskText?.requirement ? `\n\nTo pass: ${taskText.requirement}` : ''
  const seenHints = (taskText?.hints ?? []).slice(0, hints)
  const lesson = task ? section(task.title, markdownLines(taskText!.text + requirement, out)) : metricLines(view, out)
  const details = splitSections(taskText?.details)
  const background = splitSections(task ? text.intro : text.outro).filter((part) => !details.includes(part))
  return [
    opensWithTask ? lesson : [],
    section(
      `${language === 'ts' ? 'Type errors' : 'Compiler warnings'} (these don't affect your grade)`,
      quoted(view.typeErrors.join('\n')),
    ),
    section('Console output', quoted(view.printed)),
    // An answer may be too long for the task's screen.
    ...seenHints.map((hint, i) => (hint.isAnswer ? formatHint(hint, i, out) : [])),
    ...earlierCodeBlocks(view, seenHints, out),
    ...details.map((part) => markdownLines(part, out)),
    ...failureBlocks(view, out),
    opensWithTask ? [] : lesson,
    ...seenHints.map((hint, i) => (hint.isAnswer ? [] : formatHint(hint, i, out))),
    section('Tasks', taskList),
    ...background.map((part) => markdownLines(part, out)),
  ]
}

function splitSections(markdown = ''): string[] {
  return markdown.split(/^(?=## )/m).map((part) => part.trim())
}

/** Starts a new page instead of splitting a block, unless the block is longer than a page. */
export function paginate(blocks: readonly (readonly string[])[], rows: number, columns: number): string[][] {
  const pages: string[][] = []
  let free = 0
  for (const block of blocks.filter(({ length }) => length > 0)) {
    const height = heightOf(block, columns)
    if (height >= free && (height <= rows || free < 4)) free = 0
    for (const line of free === 0 ? block : ['', ...block]) {
      const needed = heightOf([line], columns)
      if (needed > free) {
        pages.push([])
        free = rows
      }
      pages.at(-1)!.push(line)
      free -= needed
    }
  }
  return pages
}

export function failureBlocks(view: WatchView, out: Output): string[][] {
  const { manifest, current, failure } = view
  if (failure === undefined) return []
  const { diagram, details, seed } = failure
  const { replay, dashboard, console } = details?.explanation ?? {}
  const command = `npx peerlab run ${manifest.id}/${failure.task ?? manifest.tasks[current]?.id}`
  const facts = [
    ...(diagram?.setting ? [`The check failed ${diagram.setting}.`] : []),
    ...(replay ? [`replay (seed ${seed}): ${command}`] : []),
    ...((dashboard ?? console) ? [formatExplanation({ dashboard, console })] : []),
  ]
  return [
    [...sentenceLines(failure, out), ...explanationLines(diagram, out)],
    figureLines(diagram, out),
    handlerStateLines(diagram?.state, out),
    placeLines(view, out, { hasContext: true }),
    facts.flatMap((fact) => wrap(printable(fact), out.columns)),
  ]
}
