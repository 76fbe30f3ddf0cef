import { codeKey, uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import type { StoredTerm } from '../term/assignment.ts'
import type { Download } from './route-download.ts'

/**
 * Without a roster, a submission's name is its student's ID. If a submission has gone from the download that it came
 * from, and exactly one new name there has its code, this returns the stored class with everything under that name.
 */
export function followRenamedUploads(earlier: StoredTerm, download: Download): StoredTerm {
  const { settings, labSubmissions, manualGrades, history } = earlier
  if (settings.roster !== null || download.settings.roster !== null) return earlier
  const newNames = findNewNames(labSubmissions, download.labSubmissions)
  const rename = (name: string): string => newNames.get(name) ?? name
  const renameWork = (work: LabSubmission): LabSubmission =>
    work.supersededBy === undefined
      ? { ...work, submission: rename(work.submission) }
      : { ...work, supersededBy: rename(work.supersededBy) }
  return {
    ...earlier,
    settings: { ...settings, submissions: settings.submissions.map(rename) },
    uploads: earlier.uploads.map(renameWork),
    labSubmissions: labSubmissions.map(renameWork),
    manualGrades: manualGrades.map((grade) => ({ ...grade, student: rename(grade.student) })),
    history: { ...history, students: history.students.map(([id, each]) => [rename(id), each]) },
  }
}

function findNewNames(stored: readonly LabSubmission[], listed: readonly LabSubmission[]): Map<string, string> {
  const storedNames = new Set(stored.map(uploadName))
  const listedNames = new Set(listed.map(uploadName))
  const gone = stored.filter((work) => work.download === listed[0]?.download && !listedNames.has(uploadName(work)))
  const byCode = Map.groupBy(gone, codeKey)
  const links = listed
    .filter(({ submission, missing }) => missing === undefined && !storedNames.has(submission))
    .flatMap((work) => (byCode.get(codeKey(work)) ?? []).map((copy) => [uploadName(copy), work.submission] as const))
  return new Map(links.filter(([from, to]) => links.every(([a, b]) => (a === from) === (b === to))))
}
