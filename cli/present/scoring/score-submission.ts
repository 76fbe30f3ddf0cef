import { zipSync } from 'fflate'
import type { Score } from '../../../stage/protocol/submissions.ts'
import type { ScoreResult } from '../../../stage/submissions/session-submissions.ts'
import type { Version } from '../../../stage/submissions/submission-log.ts'
import { sandboxed } from '../../class/submission-grader.ts'
import { readLabSubmissions } from '../../class/submissions/read-lab-submissions.ts'
import { GradingInterrupted } from '../../grading/grader.ts'
import { CompilerUnavailable } from '../../grading/lab-program.ts'
import { findManifest } from '../../grading/lab/manifest.ts'
import { languageNames } from '../../grading/languages/language.ts'
import { describeFailure, passedTasks, type LabReport } from '../../grading/report.ts'
import type { PublicTests } from '../../grading/submission/choose-work.ts'
import { unpackArchive } from '../../grading/submission/entries.ts'
import { endSentence } from '../../shared/format.ts'
import { archiveEntries } from './submissions-download.ts'

const grader = sandboxed()
/** The parent stops us by ending this process. */
const { signal } = new AbortController()

/** Reads and grades one version as `class grade --anyway` does without a key, so that both give it the same score. */
export async function scoreSubmission({ lab, files }: Pick<Version, 'lab' | 'files'>): Promise<ScoreResult> {
  const name = 'submission'
  const manifest = findManifest(lab)
  const root = await unpackArchive(name, zipSync(Object.fromEntries(archiveEntries(files)), { level: 0 }))
  const publicTests: PublicTests = async (candidateLab, candidate) => {
    const labSubmission = { submission: name, lab: candidateLab.id, files: candidate }
    return passedTasks(await grader.grade({ manifest: candidateLab, labSubmission, signal }))
  }
  try {
    const [labSubmission] = await readLabSubmissions({ name, root }, [manifest], { publicTests, anyway: true })
    return { score: toScore(await grader.grade({ manifest, labSubmission: labSubmission!, signal })) }
  } catch (error) {
    if (error instanceof GradingInterrupted) return { problem: endSentence(`Scoring stopped: ${error.message}`) }
    if (!(error instanceof CompilerUnavailable) || error.unsupportedLanguage === undefined) throw error
    return { problem: `The presenter's computer has no working ${languageNames[error.unsupportedLanguage]} compiler.` }
  }
}

function toScore(report: LabReport): Score {
  const failed = report.tasks.find(({ status }) => status !== 'passed')
  return {
    points: report.score,
    maxPoints: report.max,
    tasksPassed: passedTasks(report).length,
    medal: report.challenge?.medal,
    failure: failed && `${failed.id}: ${describeFailure(failed)}`,
  }
}
