import type { Context } from '../shared/context.ts'
import { UsageError } from '../shared/failure.ts'
import { formatNumber } from '../shared/format.ts'
import { safeLine } from '../../shared/safe-text.ts'
import { requireLab } from '../labs/resolve-lab.ts'
import { editClass, findStudent } from './edit-class.ts'
import { discardOralSheets } from './exam/oral-exams.ts'
import type { StoredClass } from './history/history.ts'
import { formatNames } from '../shared/format-names.ts'
import { ownershipOf } from './grades/ownership.ts'
import { writeOutputs } from './write-outputs.ts'
import { studentsOf } from './roster/student.ts'
import type { LabSubmission } from './submissions/lab-submission.ts'

export interface WithdrawRequest {
  /** A student's ID or name, or the name of a submission. */
  readonly student: string
  /** Default: every lab. */
  readonly lab?: string | undefined
  readonly out?: string
}

/**
 * Implements `peerlab class withdraw`, the only command that deletes stored work without replacing it with a newer
 * version.
 */
export function withdraw({ out }: Context, request: WithdrawRequest): void {
  editClass(request.out, ({ folder, state, stored }) => {
    const names = submissionsOf(request.student, stored)
    const lab = request.lab === undefined ? undefined : requireLab(request.lab).id
    const isWork = ({ missing }: LabSubmission): boolean => missing === undefined || missing === 'unclear'
    const withdrawn = stored.labSubmissions.filter(
      (labSubmission) =>
        names.includes(labSubmission.submission) &&
        (lab === undefined || (labSubmission.lab === lab && isWork(labSubmission))),
    )
    if (withdrawn.length === 0) {
      throw new UsageError(
        `There's no stored work from "${safeLine(request.student)}"${lab === undefined ? '' : ` for ${lab}`}.`,
        'To remove a manual grade, use "npx peerlab class set" with "none" as the points.',
      )
    }
    const rest = stored.labSubmissions.filter((labSubmission) => !withdrawn.includes(labSubmission))
    const remains = (name: string): boolean =>
      !names.includes(name) || rest.some((labSubmission) => labSubmission.submission === name && isWork(labSubmission))
    const { terms, history } = stored
    const submissions = terms.submissions.filter(remains)
    // Without a roster, withdrawing a submission also removes its student from the gradebook.
    const departed = terms.roster === null ? history.students.filter(([id]) => !remains(id)) : []
    state.store({
      ...stored,
      terms: { ...terms, submissions, ...(terms.unsure && { unsure: terms.unsure.filter(([name]) => remains(name)) }) },
      labSubmissions: rest.filter(({ submission }) => remains(submission)),
      history: { ...history, origins: history.origins.filter(({ submission }) => remains(submission)) },
    })
    discardOralSheets(folder, withdrawn)
    const { notes } = writeOutputs(state, folder)
    const from = formatNames([...new Set(withdrawn.map(({ submission }) => submission))])
    out.line(`Deleted the stored work from ${from}${lab === undefined ? '' : ` for ${lab}`}.`)
    for (const [id, { score }] of departed) {
      if (score !== null) out.line(`  ${safeLine(id, 100)}: ${formatNumber(score)} → not in the gradebook`)
    }
    for (const line of notes) out.line(line)
    out.line('If you grade a download that contains this work, it counts again.')
    if (terms.sheet !== undefined)
      out.line(
        'This doesn\'t change a grade that\'s already on the platform. To change it, use "npx peerlab class set".',
      )
  })
}

function submissionsOf(name: string, { terms, history }: StoredClass): readonly string[] {
  const students = studentsOf(terms)
  const isId = students.some(({ id }) => id === name)
  if (!isId && history.origins.some(({ submission }) => submission === name)) return [name]
  const student = findStudent(name, [...students, ...history.formerStudents.map((former) => former.student)])
  const ownOrigins = history.origins.filter(({ owners }) =>
    owners.some(({ id, name }) => id === student.id && name === student.name),
  )
  const ofGroup = students.includes(student)
    ? ownershipOf(terms, terms.submissions, students).owned.get(student.id)
    : []
  return [...ownOrigins.map(({ submission }) => submission), ...(ofGroup ?? [])]
}
