import { isStarterText } from '../../grading/lab/is-starter-text.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { Scan } from '../../../course/labs/submission/scan.ts'
import type { LabSubmission } from './lab-submission.ts'

/** An edited lab file in a download that isn't being graded for that lab. */
export interface OtherWork {
  readonly submission: string
  readonly lab: string
  readonly text: string
}

/** Looks only for each lab's main TypeScript file by name, which is quick, and enough for a note. */
export function findOtherWork(submission: string, { files }: Scan, labs: readonly Manifest[]): OtherWork[] {
  return files.flatMap((file) => {
    const lab = labs.find((each) => each.files[0] === file.name)
    if (lab === undefined || file.textOrEmpty === '' || isStarterText(file.textOrEmpty, lab)) return []
    return { submission, lab: lab.id, text: file.textOrEmpty }
  })
}

/** Returns the submissions with code that isn't stored, by lab. Changes to whitespace don't count. */
export function findUngraded(otherWork: readonly OtherWork[], stored: readonly LabSubmission[]): Map<string, string[]> {
  if (otherWork.length === 0) return new Map()
  const toKey = (lab: string, text: string): string => `${lab} ${text.replace(/\s+/g, '')}`
  const known = new Set(stored.flatMap(({ lab, files }) => files.map(({ text }) => toKey(lab, text))))
  const ungraded = otherWork.filter(({ lab, text }) => !known.has(toKey(lab, text)))
  const byLab = [...Map.groupBy(ungraded, ({ lab }) => lab)]
  return new Map(byLab.map(([lab, work]) => [lab, [...new Set(work.map(({ submission }) => submission))]]))
}
