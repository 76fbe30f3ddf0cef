import { fromLink } from '@peerlab/engine'
import { formatExplanation, plural } from '@peerlab/engine/judging'
import { testFileOf } from '../../course/labs/manifest.ts'
import { describeSearch, describeSearchLimits, listTriedFaults } from '../../course/labs/search-status.ts'
import { writeSearchTest } from '../../course/labs/search-test.ts'
import type { Output } from '../shared/output.ts'
import type { Context } from '../shared/context.ts'
import { exitCodes, UsageError } from '../shared/failure.ts'
import { Grader } from '../grading/grader.ts'
import { printable } from '../grading/printable.ts'
import type { TaskVerdict } from '../grading/report.ts'
import { resolveLab } from './resolve-lab.ts'
import { contractOf } from '../grading/lab/contract-of.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { ProgressFile, type FuzzFailure } from './progress.ts'
import { withFuzzer } from '../grading/lab/with-fuzzer.ts'
import { translateFailure } from './languages/translate.ts'
import { explanationLines, figureLines, sentenceLines } from './watch/failure-text.ts'
import { spaced } from './watch/terminal-text.ts'
import { describeRecovery } from './deleted-files.ts'

type SearchResult = TaskVerdict & { readonly message: string }

/** Implements `peerlab lab fuzz`, which searches for a failing run. The result doesn't affect the grade. */
export async function breakLab({ out }: Context, lab: string | undefined, seedText: string): Promise<void> {
  const seed = /^\d{1,15}$/.test(seedText) ? Number(seedText) : undefined
  if (seed === undefined)
    throw new UsageError(`Invalid value "${seedText}" for --seed.`, 'Use a non-negative integer, such as --seed 2.')
  const progress = new ProgressFile()
  const manifest = resolveLab(lab, progress)
  const { id } = manifest
  if ((await contractOf(id)).fuzzer === undefined) {
    out.line(`The search doesn't cover ${id}, so there is nothing to fuzz.`)
    return
  }
  out.line(`Searching for a run that breaks your ${manifest.exports[0]} class. This doesn't affect your grade.\n`)
  const verdict = await search(manifest, seed, out)
  const { replay, details, search: counts } = verdict
  if (verdict.status === 'passed') {
    const status = { kind: 'survived', seed, counts } as const
    out.line(`${describeSearch(status)} with seed ${seed}.`)
    for (const text of listTriedFaults(status)) out.line(`  ${text}`)
    out.line(describeSearchLimits(status))
    out.line(`To try others, change the seed: npx peerlab lab fuzz ${id} --seed ${seed + 1}`)
  } else {
    if (counts !== undefined) out.line(`${describeSearch({ kind: 'failed', seed, counts, failure: verdict })}.\n`)
    for (const line of failureLines(verdict, out)) out.line(line)
    // Code that doesn't load has neither, and there's no run to keep.
    if (details !== undefined || verdict.diagram !== undefined) {
      out.line(`\nTo keep this run as a test, paste this at the end of labs/${id}/${testFileOf(manifest)}:\n`)
      out.line(writeSearchTest(counts?.failedRun ?? { seed }, details?.explanation.property))
    }
    const recovery = counts === undefined ? describeRecovery(manifest) : undefined
    out.line(
      recovery ?? `\nFix the bug, then search again with the same seed: npx peerlab lab fuzz ${id} --seed ${seed}`,
    )
    process.exitCode = exitCodes.checksFailed
  }
  const failure = replay === undefined ? undefined : toFuzzFailure(replay, details?.explanation.property)
  const smallest = progress.of(id).find
  if (
    failure !== undefined &&
    failure.messages > 0 &&
    (smallest === undefined || failure.messages < smallest.messages)
  ) {
    progress.update(id, (before) => ({ ...before, find: failure }))
  } else if (smallest !== undefined) {
    out.line(
      `\nFrom an earlier search, the smallest counterexample so far has ${plural(smallest.messages, 'fault')}: ${smallest.property}`,
    )
    out.line(`  npx peerlab run "${smallest.replay}"`)
  }
}

/** Uses the same sandbox as the regular checks. */
async function search(manifest: Manifest, seed: number, out: Output): Promise<SearchResult> {
  const grader = new Grader()
  const showStatus = (text: string): void => {
    if (out.isLive) out.write(`\r\u001b[K${text}`)
  }
  try {
    const { tasks, language = 'ts' } = await grader.grade(withFuzzer(manifest, `fuzzer-${seed}`), {
      folder: foldersOf(manifest.id).work,
      diagrams: true,
      onSearchProgress: (counts) => showStatus(describeSearch({ kind: 'running', seed, counts })),
    })
    return { task: tasks[0]!.id, message: '', ...translateFailure(tasks[0]!, manifest, language) }
  } finally {
    showStatus('')
    await grader.close()
  }
}

function failureLines(failure: SearchResult, out: Output): string[] {
  const { diagram, details, message } = failure
  if (diagram === undefined || details === undefined) return [message]
  const { replay, debug } = details.explanation
  return spaced([
    [...sentenceLines(failure, out), ...explanationLines(diagram, out)],
    figureLines(diagram, out),
    diagram.code ? [printable(`${diagram.code.file}:${diagram.code.line}: ${diagram.code.note}`)] : [],
    [printable(formatExplanation({ console: details.explanation.console, replay, debug }))],
  ])
}

function toFuzzFailure(replay: string, property = ''): FuzzFailure {
  const { actions = [] } = fromLink(replay)
  const messages = actions.filter(({ input }) => /^(?:inject|crash-.+|.+-packet)$/.test(input.action)).length
  return { messages, property, replay }
}
