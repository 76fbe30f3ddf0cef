import { headlineText } from '../../../course/failures/headline.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import type { Score } from '../../../stage/protocol/submissions.ts'
import type { ScoredVersion, ScoreResult } from '../../../stage/submissions/session-submissions.ts'
import { readLabSubmissions } from '../../class/submissions/read-lab-submissions.ts'
import { GradingInterrupted } from '../../grading/grader.ts'
import { CompilerUnavailable } from '../../grading/lab-program.ts'
import { findManifest } from '../../grading/lab/manifest.ts'
import { atRevision, revisionsOf } from '../../grading/lab/revisions.ts'
import { languageNames } from '../../grading/languages/language.ts'
import { describeFailure, passedTasks, type LabReport, type TaskReport } from '../../grading/report.ts'
import type { PublicTests } from '../../grading/submission/choose-work.ts'
import { unpackArchive } from '../../grading/submission/entries.ts'
import { endSentence } from '../../shared/format.ts'
import { cachedGrader } from './cached-grader.ts'
import { packVersion } from './pack-version.ts'

const maxFailureChars = 400
const grader = cachedGrader()
/** The parent stops us by ending this process. */
const { signal } = new AbortController()

/** Reads and grades one version as the report does without a key, so that the report finds its result in the cache. */
export async function scoreSubmission({ lab, files, submittedAt }: ScoredVersion): Promise<ScoreResult> {
  const name = 'submission'
  const manifest = atRevision(findManifest(lab), revisionsOf())
  const root = await unpackArchive(name, packVersion(files, submittedAt))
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
    failure: failed && `The task “${failed.title}” fails: ${describeCause(failed)}`,
  }
}

function describeCause(task: TaskReport): string {
  if (task.diagram !== undefined) return safeLine(headlineText(task.diagram), maxFailureChars)
  const { expected } = task.details?.explanation ?? {}
  const happened = endSentence(describeFailure(task))
  return expected === undefined ? happened : `The check expected ${safeLine(expected)}, but ${happened}`
}
