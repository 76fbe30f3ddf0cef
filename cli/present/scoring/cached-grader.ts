/** The server's scorers and the report share their results, under the digests that a class uses. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { graderDigest, gradingDigest, hashGrader, sandboxed, type CreateGrader } from '../../class/submission-grader.ts'
import { isFinal, type LabReport } from '../../grading/report.ts'
import { sessionsDir } from '../room/saved-room.ts'

/** It has a file for each result, so that several processes can write at once. */
const cacheDir = join(sessionsDir, 'results')

export const cachedGrader: CreateGrader = (key) => {
  const grader = sandboxed(key)
  return {
    async grade(request) {
      const { labSubmission, manifest, assignedSeeds, signal } = request
      const runsNothing = labSubmission.trouble !== undefined && labSubmission.challenge === undefined
      if (runsNothing || labSubmission.undecided !== undefined) return await grader.grade(request)
      const gradedWith = { grader: graderDigest(), key: key?.id ?? null }
      const path = join(cacheDir, `${gradingDigest(labSubmission, manifest, gradedWith, assignedSeeds)}.json`)
      const cached = readResult(path)
      if (cached !== undefined) return cached
      const report = await grader.grade(request)
      // If the presenter has edited a check since this process started, we can't tell which version ran.
      if (!signal.aborted && isFinal(report) && hashGrader() === gradedWith.grader) writeResult(path, report)
      return report
    },
    close: () => grader.close(),
  }
}

function readResult(path: string): LabReport | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as LabReport
  } catch {
    return undefined
  }
}

function writeResult(path: string, report: LabReport): void {
  try {
    writeAtomically(path, JSON.stringify(report), { mode: 0o600, flush: false })
  } catch {
    // A full disk only costs us the time to grade this code again.
  }
}
