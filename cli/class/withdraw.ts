import type { Context } from '../shared/context.ts'
import { UsageError } from '../shared/failure.ts'
import { formatNumber } from '../shared/format.ts'
import { safeLine } from '../../shared/safe-text.ts'
import { requireLab } from '../labs/resolve-lab.ts'
import { editClass, findStudent } from './edit-class.ts'
import { discardOralSheets } from './exam/oral-exams.ts'
import { formatNames } from '../shared/format-names.ts'
import { findOwnership, indexSubmissions } from './grades/ownership.ts'
import { writeOutputs } from './write-outputs.ts'
import { identityKey } from './roster/identity.ts'
import { listStudents } from './roster/student.ts'
import { uploadName, type LabSubmission } from './submissions/lab-submission.ts'
import { labAssignments, type StoredTerm } from './term/assignment.ts'
import { listSubmissions } from './term/build-term.ts'

export interface WithdrawRequest {
  /** A student's ID or name, or the name of a submission. */
  readonly student: string
  /** A lab, or the name of an assignment. Default: every lab. */
  readonly lab?: string | undefined
  readonly out?: string
}

/** Implements `peerlab class withdraw`, the only command that deletes stored work. It deletes every version. */
export function withdraw(context: Context, request: WithdrawRequest): void {
  const { out } = context
  editClass(context, request.out, ({ folder, state, stored }) => {
    const named = labAssignments(stored).find(({ name }) => name === request.lab)
    const lab = request.lab === undefined ? undefined : (named?.name ?? requireLab(request.lab).id)
    const isSelected = (work: LabSubmission): boolean =>
      lab === undefined || ((named?.labs ?? [lab]).includes(work.lab) && isWork(work))
    const withdrawn = findWork(request.student, stored).filter(isSelected)
    if (withdrawn.length === 0) {
      throw new UsageError(
        `There's no stored work from "${safeLine(request.student)}"${lab === undefined ? '' : ` for ${lab}`}.`,
        'To remove a manual grade, use "npx peerlab class set" with "none" as the points.',
      )
    }
    const rest = withoutWork(stored, withdrawn)
    const { settings, history } = rest
    // Without a roster, withdrawing a submission also removes its student from the gradebook.
    const departed =
      settings.roster === null ? history.students.filter(([id]) => !settings.submissions.includes(id)) : []
    state.store(rest)
    state.discardUnusedResults()
    discardOralSheets(folder, withdrawn)
    const { notes } = writeOutputs(state, folder)
    const from = formatNames([...new Set(withdrawn.map(uploadName))])
    out.line(`Deleted the stored work from ${from}${lab === undefined ? '' : ` for ${lab}`}.`)
    for (const [id, { score }] of departed) {
      if (score !== null) out.line(`  ${safeLine(id, 100)}: ${formatNumber(score)} → not in the gradebook`)
    }
    for (const line of notes) out.line(line)
    out.line(
      'Grade again to count the work that your downloads have now. If that must not count, remove it there first.',
    )
    if (labAssignments(rest).some((assignment) => assignment.settings.sheet !== undefined))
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
  const remove = (all: readonly LabSubmission[]): LabSubmission[] => {
    const rest = all.filter((work) => !withdrawn.includes(work))
    return rest.filter((work) => {
      const { labs = [work.lab] } = labAssignments(stored).find((each) => each.labs.includes(work.lab)) ?? {}
      const isSibling = (other: LabSubmission): boolean =>
        uploadName(other) === uploadName(work) && labs.includes(other.lab)
      return !withdrawn.some(isSibling) || rest.filter(isSibling).some(isWork)
    })
  }
  const labSubmissions = remove(stored.labSubmissions)
  const assignments = stored.assignments.map((each) =>
    each.kind === 'labs'
      ? { ...each, settings: { ...each.settings, ...indexSubmissions(labSubmissions, each.settings) } }
      : each,
  )
  return {
    ...stored,
    assignments,
    uploads: remove(stored.uploads),
    labSubmissions,
    settings: { ...stored.settings, ...listSubmissions({ assignments }) },
  }
}

/** Returns the work of the submission with this name, or else of the student and their groups. */
function findWork(name: string, term: StoredTerm): LabSubmission[] {
  const students = listStudents(term.settings)
  const all = [...term.labSubmissions, ...term.uploads]
  const named = all.filter((work) => uploadName(work) === name)
  if (named.length > 0 && !students.some(({ id }) => id === name)) return named
  const student = findStudent(name, [...students, ...term.history.formerStudents.map((former) => former.student)])
  const identities = [student, ...(student.earlierRows ?? [])].map(identityKey)
  const shared = labAssignments(students.includes(student) ? term : undefined).map(({ labs, settings }) => ({
    labs,
    uploads: findOwnership(settings).owned.get(student.id) ?? [],
  }))
  return all.filter(
    (work) =>
      work.owners?.some((owner) => identities.includes(identityKey(owner))) ||
      shared.some(({ labs, uploads }) => labs.includes(work.lab) && uploads.includes(uploadName(work))),
  )
}
