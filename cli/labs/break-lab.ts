import { fromLink } from '@peerlab/engine'
import { fuzzerOf, plural } from '@peerlab/engine/judging'
import type { Context } from '../shared/context.ts'
import { exitCodes, UsageError } from '../shared/failure.ts'
import { Grader } from '../grading/grader.ts'
import type { LabReport } from '../grading/report.ts'
import { resolveLab } from './resolve-lab.ts'
import { contractOf } from '../grading/lab/contract-of.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { ProgressFile, type FuzzFailure } from './progress.ts'
import { withFuzzer } from '../grading/lab/with-fuzzer.ts'

/** Implements `peerlab lab fuzz`, which fuzzes the student's code. The result doesn't affect the grade. */
export async function breakLab({ out }: Context, lab: string | undefined, seedText: string): Promise<void> {
  const seed = /^\d{1,15}$/.test(seedText) ? Number(seedText) : undefined
  if (seed === undefined)
    throw new UsageError(`Invalid value "${seedText}" for --seed.`, 'Use a non-negative integer, such as --seed 2.')
  const progress = new ProgressFile()
  const manifest = resolveLab(lab, progress)
  const { id } = manifest
  if (fuzzerOf(await contractOf(id)) === undefined) {
    out.line(`The code in ${id} doesn't receive messages from other nodes, so there is nothing to fuzz.`)
    return
  }
  out.line(`Fuzzing your ${manifest.exports[0]} class. This doesn't affect your grade.\n`)
  const { tasks, measured } = await fuzz(manifest, seed)
  const { status, message = '', replay, details } = tasks[0]!
  if (status === 'passed') {
    out.line(`No failures found in ${measured[0]!.value} runs with seed ${seed}.`)
    out.line(`To try different messages, change the seed: npx peerlab lab fuzz ${id} --seed ${seed + 1}`)
  } else {
    out.line(message)
    out.line(`\nFix the bug, then rerun the fuzzer with the same seed: npx peerlab lab fuzz ${id} --seed ${seed}`)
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
    out.line(`\nThe smallest counterexample so far has ${plural(smallest.messages, 'message')}: ${smallest.property}`)
    out.line(`  npx peerlab run "${smallest.replay}"`)
  }
}

/** Uses the same sandbox as the regular checks. */
async function fuzz(manifest: Manifest, seed: number): Promise<LabReport> {
  const grader = new Grader()
  try {
    return await grader.grade(withFuzzer(manifest, `fuzzer-${seed}`), { folder: foldersOf(manifest.id).work })
  } finally {
    await grader.close()
  }
}

function toFuzzFailure(replay: string, property = ''): FuzzFailure {
  const { actions = [] } = fromLink(replay)
  const messages = actions.filter(({ input }) => input.action === 'inject').length
  return { messages, property, replay }
}
