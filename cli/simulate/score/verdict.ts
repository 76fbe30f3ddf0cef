import { exitCodes } from '../../shared/failure.ts'
import type { Remark } from './remark.ts'
import type { TrialRun } from './check-trials.ts'

export interface FileReport {
  readonly file: string
  readonly arithmetic: readonly Remark[]
  readonly simulation: readonly Remark[]
  readonly runs: readonly TrialRun[]
}

/** `accepted` means that the only problems are those that the file accepts. */
export type Verdict = 'problems' | 'incomplete' | 'accepted' | 'clean'

export function decideVerdict(report: FileReport): Verdict {
  if (listFindings(report).length > 0) return 'problems'
  if (isIncomplete(report)) return 'incomplete'
  return listRemarks(report).some(({ accepted }) => accepted !== undefined) ? 'accepted' : 'clean'
}

/** Returns undefined if every file passes. A problem in one file takes priority over an incomplete check of the other. */
export function failureExitCode(reports: readonly FileReport[]): number | undefined {
  const verdicts = reports.map(decideVerdict)
  if (verdicts.includes('problems')) return exitCodes.checksFailed
  if (verdicts.includes('incomplete')) return exitCodes.couldNotRun
  return undefined
}

export function listFindings(report: FileReport): Remark[] {
  return listRemarks(report).filter(({ level }) => level === 'finding')
}

export function isIncomplete({ simulation }: FileReport): boolean {
  return simulation.some(({ level }) => level === 'incomplete')
}

function listRemarks({ arithmetic, simulation }: FileReport): Remark[] {
  return [...arithmetic, ...simulation]
}
