import type { Context } from '../shared/context.ts'
import { UsageError } from '../shared/failure.ts'
import { formatNumber } from '../shared/format.ts'
import { safeLine } from '../../shared/safe-text.ts'
import { requireLab } from '../labs/resolve-lab.ts'
import { editClass, findStudent } from './edit-class.ts'
import { discardOralSheets } from './exam/oral-exams.ts'
import type { StoredClass } from './history/history.ts'
import { formatNames } from '../shared/format-names.ts'
import { findOwnership } from './grades/ownership.ts'
import { writeOutputs } from './write-outputs.ts'
import { listStudents } from './roster/student.ts'
import { uploadName, type LabSubmission } from './submissions/lab-submission.ts'
import { assignmentView, labAssignments, type LabAssignment, type StoredTerm } from './term/assignment.ts'
import { listSubmissions } from './term/update-term.ts'

export interface WithdrawRequest {
  /** A student's ID or name, or the name of a submission. */
  readonly student: string
  /** A lab, or the name of an assignment. Default: every lab. */
  readonly lab?: string | undefined
  readonly out?: string
}

/** Implements `peerlab class withdraw`, the only command that deletes stored work. It deletes every version. */
export function withdraw({ out }: Context, request: WithdrawRequest): void {
  editClass(request.out, ({ folder, state, stored }) => {
    const named = labAssignments(stored).find(({ name }) => name === request.lab)
    const lab = request.lab === undefined ? undefined : (named?.name ?? requireLab(request.lab).id)
    const isSelected = (work: LabSubmission): boolean =>
      lab === undefined || ((named?.labs ?? [lab]).includes(work.lab) && isWork(work))
    const withdrawn = labAssignments(stored).flatMap((assignment) => {
      const view = assignmentView(stored, assignment)
      const names = findSubmissions(request.student, stored, view)
      return view.labSubmissions.filter((work) => names.includes(uploadName(work)) && isSelected(work))
    })
    if (withdrawn.length === 0) {
      throw new UsageError(
        `There's no stored work from "${safeLine(request.student)}"${lab === undefined ? '' : ` for ${lab}`}.`,
        'To remove a manual grade, use "npx peerlab class set" with "none" as the points.',
      )
    }
    const rest = withoutWork(stored, withdrawn)
    const { terms, history } = rest
    // Without a roster, withdrawing a submission also removes its student from the gradebook.
    const departed = terms.roster === null ? history.students.filter(([id]) => !terms.submissions.includes(id)) : []
    state.store(rest)
    discardOralSheets(folder, withdrawn)
    const { notes } = writeOutputs(state, folder)
    const from = formatNames([...new Set(withdrawn.map(uploadName))])
    out.line(`Deleted the stored work from ${from}${lab === undefined ? '' : ` for ${lab}`}.`)
    for (const [id, { score }] of departed) {
      if (score !== null) out.line(`  ${safeLine(id, 100)}: ${formatNumber(score)} → not in the gradebook`)
    }
    for (const line of notes) out.line(line)
    out.line('If you grade a download that contains this work, it counts again.')
    if (terms.classFile !== undefined)
      out.line("Every run reads the class file's downloads, so remove it from those too.")
    if (labAssignments(rest).some((assignment) => assignment.terms.sheet !== undefined))
      out.line(
        'This doesn\'t change a grade that\'s already on the platform. To change it, use "npx peerlab class set".',
      )
  })
}

function isWork({ missing }: LabSubmission): boolean {
  return missing === undefined || missing === 'unclear'
}

/** Also removes a submission from an assignment if it has no work left there. */
function withoutWork(stored: StoredTerm, withdrawn: readonly LabSubmission[]): StoredTerm {
  const rest = stored.labSubmissions.filter((work) => !withdrawn.includes(work))
  const remains = (name: string, { labs }: LabAssignment): boolean => {
    const isOwn = (work: LabSubmission): boolean => uploadName(work) === name && labs.includes(work.lab)
    return !withdrawn.some(isOwn) || rest.some((work) => isOwn(work) && isWork(work))
  }
  const assignments = stored.assignments.map((assignment) => {
    if (assignment.kind !== 'labs') return assignment
    const { terms, origins } = assignment
    return {
      ...assignment,
      terms: {
        ...terms,
        submissions: terms.submissions.filter((name) => remains(name, assignment)),
        ...(terms.unsure && { unsure: terms.unsure.filter(([name]) => remains(name, assignment)) }),
      },
      origins: origins.filter(({ submission }) => remains(submission, assignment)),
    }
  })
  return {
    ...stored,
    assignments,
    terms: { ...stored.terms, ...listSubmissions({ assignments }) },
    labSubmissions: labAssignments(stored).flatMap((assignment) =>
      rest.filter((work) => assignment.labs.includes(work.lab) && remains(uploadName(work), assignment)),
    ),
    history: { ...stored.history, origins: labAssignments({ assignments }).flatMap(({ origins }) => origins) },
  }
}

function findSubmissions(name: string, { terms, history }: StoredTerm, assignment: StoredClass): readonly string[] {
  const students = listStudents(terms)
  const isId = students.some(({ id }) => id === name)
  if (!isId && history.origins.some(({ submission }) => submission === name)) return [name]
  const student = findStudent(name, [...students, ...history.formerStudents.map((former) => former.student)])
  const ownOrigins = assignment.history.origins.filter(({ owners }) =>
    owners.some(({ id, name }) => id === student.id && name === student.name),
  )
  const ofGroup = students.includes(student)
    ? findOwnership(assignment.terms, assignment.terms.submissions, listStudents(assignment.terms)).owned.get(
        student.id,
      )
    : []
  return [...ownOrigins.map(({ submission }) => submission), ...(ofGroup ?? [])]
}
