/** Lists the stored uploads with what each one earns. */
import type { LabReport } from '../../grading/report.ts'
import { measureLateness } from '../grades/lateness.ts'
import { applyPenalty } from '../grades/points.ts'
import { studentWithId, type Student } from '../roster/student.ts'
import type { LabSubmission } from '../submissions/lab-submission.ts'
import { timeOf } from '../submissions/upload.ts'
import type { StoredTerm } from '../term/assignment.ts'
import type { GradedAssignment } from '../term/lab-grades.ts'
import { ownerFinder } from './follow-students.ts'
import { uploadId } from './upload-ids.ts'
import { isSetAside } from './upload-states.ts'

/** A group's upload has a row for each member, because their deadlines can differ. */
export interface UploadRow {
  /** Absent if the upload belongs to nobody in the roster. */
  readonly student?: Student
  readonly upload: LabSubmission
  /** Whether the last run read a download for its assignment. */
  readonly hasDownload: boolean
  /** Before the late penalty. Undefined if the code isn't graded. */
  readonly points: number | undefined
  readonly score: number | undefined
  /** Whether it's the student's best upload, and if so, whether a grade that was set by hand overrides it. */
  readonly result?: 'counted' | 'overridden'
}

/** Returns the rows by lab, student, and time. */
export function listUploadRows(
  term: StoredTerm,
  { assignment, grades }: GradedAssignment,
  reportOn: (upload: LabSubmission) => LabReport | undefined,
): UploadRow[] {
  const settings = { ...assignment.settings, timeZone: term.settings.timeZone }
  const { hasDownload = true } = assignment
  const findOwners = ownerFinder(settings.roster ?? [])
  return settings.labs.flatMap((lab, i) => {
    const uploads = withoutCopies(term.uploads.filter((each) => each.lab === lab && each.missing !== 'absent'))
    const owners = new Map(
      uploads.map((each) => [each, settings.roster ? findOwners(each) : [studentWithId(each.submission)]]),
    )
    const pointsOf = (upload: LabSubmission): number | undefined =>
      upload.missing ? undefined : reportOn(upload)?.score
    const rows = grades.all.flatMap(({ student, parts }) => {
      const grade = parts[i]!
      const best = grade.score === null ? undefined : grades.work?.get(student.id)?.[i]?.upload
      const result = grade.byHand || grade.isFromPlatform ? 'overridden' : 'counted'
      const isTeammate = ({ id, group }: Student): boolean =>
        id === student.id || (group !== '' && group === student.group)
      const own = uploads.filter((each) => owners.get(each)!.some(isTeammate))
      return own.map((upload): UploadRow => {
        const points = pointsOf(upload)
        const { penalty } = measureLateness(student, timeOf(upload), settings, grade.lateDays)
        const isBest = best !== undefined && copyKey(best) === copyKey(upload)
        return {
          student,
          upload,
          hasDownload,
          points,
          score: points && applyPenalty(points, penalty),
          ...(isBest && { result }),
        }
      })
    })
    const unowned = uploads.filter((each) => owners.get(each)!.length === 0)
    return [
      ...rows,
      ...unowned.map((upload) => ({ upload, hasDownload, points: pointsOf(upload), score: pointsOf(upload) })),
    ]
  })
}

/** An upload has a record for each download that has had it. We show the one that has the most say in the grade. */
function withoutCopies(uploads: readonly LabSubmission[]): LabSubmission[] {
  return [...Map.groupBy(uploads, copyKey).values()]
    .map((copies) => copies.find((each) => !each.isArchived) ?? copies.find((each) => !isSetAside(each)) ?? copies[0]!)
    .sort((a, b) => (timeOf(a).at ?? 0) - (timeOf(b).at ?? 0))
}

function copyKey(upload: LabSubmission): string {
  return `${uploadId(upload)} ${timeOf(upload).at}`
}
