/** One missed repair doesn't show whether a threshold is too low, inverted, or never reached, so we try other counts. */
import type { RunSpec } from '@peerlab/engine'
import {
  act,
  addNote,
  gather,
  type ContractTask,
  type Finding,
  type SlotRow,
  type SubjectFactory,
} from '@peerlab/engine/judging'
import { run, storageEvidence, withSeededPieces } from './evidence.ts'
import { missedRepairRule } from './properties.ts'

/** A default run has this many disks. */
const diskCount = 32

/** Adds to a task's finding, and never changes whether the task passes. */
export function withThresholdProbe(task: ContractTask): ContractTask {
  return {
    ...task,
    async check(subject, stage) {
      const outcome = await task.check(subject, stage)
      const { finding } = outcome
      const hasWaited = finding?.rule === missedRepairRule && finding.focus?.method === '#piecesToRebuild'
      return hasWaited ? { finding: await probeThreshold(finding, subject) } : outcome
    },
  }
}

async function probeThreshold(finding: Finding, subject: SubjectFactory): Promise<Finding> {
  const { needed, total } = finding.spec.parameters as Readonly<Record<'needed' | 'total', number>>
  if (total > diskCount) return finding
  const spec = run(finding.spec.seed, { needed, total, duration: 2000 })
  const rows: SlotRow[] = []
  for (const count of [total - 1, needed + 1, needed]) {
    const repairs = await startsRepair(leavePieces(spec, count), count, subject)
    if (repairs === undefined) return finding
    const isFailingCount = count === needed + 1
    if (repairs && isFailingCount)
      return addNote(finding, `In a separate run with ${count} pieces and no duplicates, it did repair.`)
    const isWrong = !repairs && count <= needed + 1
    rows.push({
      label: `${count} left`,
      slots: [{ label: repairs ? 'repairs' : 'waits', ...(isWrong && { emphasis: 'wrong' }) }],
    })
  }
  if (await startsRepair(leaveOnlyHolders(spec, needed + 1), needed + 1, subject))
    return addNote(finding, 'In a separate run with the empty disks offline, it did repair, as if it counted disks.')
  const name = `Your keeper's decisions, with needed = ${needed}`
  return { ...finding, focus: { ...finding.focus, figure: { kind: 'slots', name, rows } } }
}

/** Returns undefined if the keeper threw, or never saw this number of pieces. */
async function startsRepair(spec: RunSpec, count: number, subject: SubjectFactory): Promise<boolean | undefined> {
  const { rolls, failure } = storageEvidence(gather(spec, await subject(), 'FileKeeper'))
  const roll = rolls.find(({ left }) => left.size === count)
  return failure === undefined && roll !== undefined ? roll.fetched.length > 0 : undefined
}

/** Puts one distinct piece on each of the first `count` disks, before the second roll call. */
function leavePieces(spec: RunSpec, count: number): RunSpec {
  const pieces = Array.from({ length: count }, (_, piece) => ({ disk: piece + 1, piece }))
  return withSeededPieces(spec, pieces)
}

/** Also crashes the other disks, and runs long enough for their requests to time out. */
function leaveOnlyHolders(spec: RunSpec, count: number): RunSpec {
  const { actions = [] } = leavePieces(spec, count)
  const crashes = Array.from({ length: diskCount - count }, (_, i) => act(1000, 'crash', { node: diskCount - i }))
  return { ...spec, parameters: { ...spec.parameters, duration: 4000 }, actions: [...actions, ...crashes] }
}
