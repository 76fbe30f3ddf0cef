import { strToU8 } from 'fflate'
import { zipOf } from '../platforms/write-package.ts'
import type { ClassTerms } from '../marks/class-terms.ts'
import type { Mark } from '../marks/mark.ts'
import { fileNameOf } from './file-names.ts'

/**
 * The reports as an archive that goes back to the students: each lies where their submission lay in the platform's download,
 * which is how Moodle, Canvas and Brightspace know whose a file is. Who has no graded work gets none.
 *
 * @param reports by the ids of students
 */
export function packedReports(
  marks: readonly Mark[],
  reports: ReadonlyMap<string, string>,
  { sheet, returns }: Pick<ClassTerms, 'sheet' | 'returns'>,
): Uint8Array {
  const byName = new Map(returns)
  const done = marks.filter(({ score, parts }) => score !== null && parts.some(({ isGraded }) => isGraded))
  const placeOf = ({ student, submission }: Mark): string => {
    const { id, name, number } = student
    if (sheet?.platform === 'moodle' && number !== undefined && name !== '') {
      return `${name.replace(/[_/\\]/g, ' ')}_${number}_assignsubmission_file_/`
    }
    return byName.get(submission ?? '') ?? `${fileNameOf(id)}/`
  }
  const byPlace = Map.groupBy(done, placeOf)
  const files = [...byPlace].flatMap(([place, own]) =>
    own.map(({ student: { id } }) => {
      const name = own.length === 1 ? 'report' : fileNameOf(id)
      return [`${place}${name}.md`, { data: strToU8(reports.get(id)!), isExecutable: false }] as const
    }),
  )
  return zipOf(new Map(files))
}
