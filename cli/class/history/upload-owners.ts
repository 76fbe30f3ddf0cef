import type { Student } from '../roster/student.ts'
import { toOwner, type LabSubmission } from '../submissions/lab-submission.ts'
import { matchNames, type Matches } from '../submissions/match-students.ts'
import { ownerFinder } from './follow-students.ts'

/** Finds the owners of an assignment's stored and listed uploads in the current roster. */
export class UploadOwners {
  readonly #roster: readonly Student[]
  readonly #findRows: ReturnType<typeof ownerFinder>
  readonly #findUnclearRows: ReturnType<typeof ownerFinder>
  /** The newest version of each submission. */
  readonly #newest: ReadonlyMap<string, LabSubmission>
  /** The roster can also name a submission that isn't in its download. */
  readonly #byName: Matches

  constructor(versions: readonly LabSubmission[], lastDownload: readonly LabSubmission[], roster: readonly Student[]) {
    this.#roster = roster
    this.#findRows = ownerFinder(roster)
    this.#findUnclearRows = ownerFinder(roster.flatMap(unclearIdentities))
    this.#newest = new Map(versions.map((work) => [work.submission, work]))
    const downloaded = new Set(lastDownload.map(({ submission }) => submission))
    const others = [...this.#newest.keys()].filter((name) => !downloaded.has(name))
    this.#byName = matchNames(others, roster)
  }

  /** Gives an upload the owners of its submission's newest version. */
  update(work: LabSubmission): LabSubmission {
    const { submission: name, owners = [], candidates = [], returnTo } = this.#newest.get(work.submission) ?? work
    // If we had to ask about an upload's only candidate, its name alone doesn't settle the question.
    const isUnanswered = candidates.length === 1 && this.#byName.owners.get(name)?.includes(candidates[0]!) === true
    const isOpen = (owners.length === 0 && !isUnanswered) || this.#byName.files.has(name)
    const named = isOpen ? this.#roster.filter(({ id }) => this.#byName.owners.get(name)?.includes(id)) : []
    const rows = named.length > 0 ? named : this.#findRows({ owners })
    const current = rows.length > 0 ? rows.map(toOwner) : owners
    return { ...work, owners: current, candidates: this.#byName.unsure.get(name) ?? candidates, returnTo }
  }

  rowOf(work: LabSubmission): Student | undefined {
    return this.#findRows(work)[0]
  }

  /** Has the same value for all of one student's uploads. */
  keyOf(work: LabSubmission): string {
    return this.rowOf(this.update(work))?.id ?? `/${work.submission}`
  }

  /** Whether the instructor has yet to say who the upload's owner is. */
  isInQuestion(work: LabSubmission): boolean {
    return this.#findUnclearRows(work).length > 0
  }
}

function unclearIdentities(row: Student): Student[] {
  return row.mightBe === undefined ? [] : [row, ...row.mightBe.map((old) => ({ ...row, ...old }))]
}
