import { zipSync, strToU8 } from 'fflate'
import type { Score, Submission } from '../../../stage/protocol/submissions.ts'
import type { ScoreSubmission } from '../../../stage/submissions/session-submissions.ts'
import type { SubmissionGrader } from '../../class/submission-grader.ts'
import { readLabSubmissions } from '../../class/submissions/read-lab-submissions.ts'
import { CompilerUnavailable } from '../../grading/lab-program.ts'
import { findManifest } from '../../grading/lab/manifest.ts'
import { languageNames } from '../../grading/languages/language.ts'
import { describeFailure, passedTasks, type LabReport } from '../../grading/report.ts'
import type { PublicTests } from '../../grading/submission/choose-work.ts'
import { unpackArchive } from '../../grading/submission/entries.ts'

/** Returns a submission's files by their paths in a download. */
export function archiveEntries(filesByLab: Submission['files'], prefix = ''): [path: string, bytes: Uint8Array][] {
  return Object.entries(filesByLab).flatMap(([lab, files]) =>
    Object.entries(files).map(([path, text]): [string, Uint8Array] => [`${prefix}${lab}/${path}`, strToU8(text)]),
  )
}

/** Reads and grades one version as `class grade` does without a key, so that both give it the same score. */
export async function scoreSubmission(
  grader: SubmissionGrader,
  ...[{ lab, files }, signal]: Parameters<ScoreSubmission>
): ReturnType<ScoreSubmission> {
  const name = 'submission'
  const manifest = findManifest(lab)
  const root = await unpackArchive(name, zipSync(Object.fromEntries(archiveEntries(files)), { level: 0 }))
  const publicTests: PublicTests = async (candidateLab, candidate) => {
    const labSubmission = { submission: name, lab: candidateLab.id, files: candidate }
    return passedTasks(await grader.grade({ manifest: candidateLab, labSubmission, signal }))
  }
  try {
    const [labSubmission] = await readLabSubmissions({ name, root }, [manifest], { publicTests })
    return { score: toScore(await grader.grade({ manifest, labSubmission: labSubmission!, signal })) }
  } catch (error) {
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
