import { fromLink } from '@peerlab/engine'
import { fuzzerOf, plural } from '@peerlab/engine/judging'
import type { Context } from '../shared/context.ts'
import { exitCodes, WrongUse } from '../shared/failure.ts'
import { Grader } from '../grading/grader.ts'
import type { LabReport } from '../grading/report.ts'
import { askedLab } from './asked-lab.ts'
import { contractOf } from '../grading/lab/contract-of.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { ProgressFile, type Find } from './progress.ts'
import { withFuzzer } from '../grading/lab/with-fuzzer.ts'

/** `peerlab lab break`: a fuzzer sends the student's nodes what no contract sends. It costs no points. */
export async function breakLab({ out }: Context, lab: string | undefined, seedText: string): Promise<void> {
  const seed = /^\d{1,15}$/.test(seedText) ? Number(seedText) : undefined
  if (seed === undefined) throw new WrongUse(`--seed is "${seedText}".`, 'Use a whole number from 0, such as --seed 2.')
  const progress = new ProgressFile()
  const manifest = askedLab(lab, progress)
  const { id } = manifest
  if (fuzzerOf(await contractOf(id)) === undefined) {
    out.line(`The code of ${id} gets no messages from other nodes, so there is nothing to fuzz.`)
    return
  }
  out.line(`A fuzzer sends messages to your ${manifest.exports[0]}. This costs no points.\n`)
  const { tasks, measured } = await fuzz(manifest, seed)
  const { status, message = '', replay } = tasks[0]!
  if (status === 'passed') {
    out.line(`Nothing found in ${measured[0]!.value} tries with seed ${seed}.`)
    out.line(`A new seed sends different messages: npx peerlab lab break ${id} --seed ${seed + 1}`)
  } else {
    out.line(message)
    out.line(`\nFix it, and run the same fuzzer again: npx peerlab lab break ${id} --seed ${seed}`)
    process.exitCode = exitCodes.checksFailed
  }
  const find = replay === undefined ? undefined : findIn(replay, message)
  const best = progress.of(id).find
  if (find !== undefined && find.messages > 0 && (best === undefined || find.messages < best.messages)) {
    progress.update(id, (before) => ({ ...before, find }))
  } else if (best !== undefined) {
    out.line(`\nYour best find so far took ${plural(best.messages, 'message')}: ${best.property}`)
    out.line(`  npx peerlab run "${best.replay}"`)
  }
}

/** In the same sandbox as the checks. */
async function fuzz(manifest: Manifest, seed: number): Promise<LabReport> {
  const grader = new Grader()
  try {
    return await grader.grade(withFuzzer(manifest, `fuzzer-${seed}`), { folder: foldersOf(manifest.id).work })
  } finally {
    await grader.close()
  }
}

function findIn(replay: string, message: string): Find {
  const { actions = [] } = fromLink(replay)
  const messages = actions.filter(({ input }) => input.action === 'inject').length
  return { messages, property: /^property +(.*)$/m.exec(message)?.[1] ?? '', replay }
}
