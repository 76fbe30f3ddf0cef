import { existsSync } from 'node:fs'
import { plainText } from '../../course/labs/code-spans.ts'
import type { Context } from '../shared/context.ts'
import { UsageError } from '../shared/failure.ts'
import { didYouMean } from '../shared/suggest.ts'
import { resolveLab } from './resolve-lab.ts'
import type { Manifest, ManifestTask } from '../grading/lab/manifest.ts'
import { labLanguage } from './languages/lab-language.ts'
import { nextTask } from './next-step.ts'
import { ProgressFile } from './progress.ts'
import { readHints } from './read-lab-text.ts'
import { hintName } from '../../course/labs/text/hint.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'

/** Implements `peerlab lab hint`, which prints the hints revealed so far for a task, plus the next one. */
export function showHint({ out }: Context, lab: string | undefined, taskId: string | undefined): void {
  const progress = new ProgressFile()
  const manifest = resolveLab(lab, progress)
  const task = taskId === undefined ? nextTask(manifest, progress.of(manifest.id)) : findTask(manifest, taskId)
  if (task === undefined) {
    out.line(`You've passed every task in ${manifest.id}, so there are no hints to show.`)
    return
  }
  const hints = readHints(manifest, task.id, labLanguage(manifest))
  const seen = progress.of(manifest.id).hints[task.id] ?? 0
  const shown = Math.min(seen + 1, hints.length)
  progress.update(manifest.id, (before) => ({ ...before, hints: { ...before.hints, [task.id]: shown } }))
  out.line(`${out.bold(task.title)} (${manifest.id}, task ${task.id})`)
  for (const [index, { text }] of hints.slice(0, shown).entries())
    out.line(`  ${hintName(hints, index)}: ${plainText(text).replaceAll('\n', '\n  ')}`)
  const next = hints[shown]
  if (next) out.line(out.dim(`  Run this command again for ${next.isAnswer ? 'the answer' : 'the next hint'}.`))
  else if (!existsSync(foldersOf(manifest.id).solution)) out.line(out.dim('  There are no more hints.'))
  else
    out.line(out.dim(`  There are no more hints. If you're still stuck, run: npx peerlab lab solution ${manifest.id}`))
}

function findTask({ id: lab, tasks }: Manifest, id: string): ManifestTask {
  const found = tasks.find((task) => task.id === id)
  if (found !== undefined) return found
  const ids = tasks.map((task) => task.id)
  throw new UsageError(`${lab} has no task "${id}".${didYouMean(id, ids)}`, `Available tasks: ${ids.join(', ')}`)
}
