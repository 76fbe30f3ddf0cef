/** Random terms, and the edits that an instructor makes to them between two runs. */
import { fc } from '../../support/fast-check.ts'

export const kinds = ['labs', 'labs', 'exam', 'exam', 'grades', 'grades'] as const
export const letterScales = [
  { A: 90, B: 70, C: 50, F: 0 },
  { A: 60, B: 45, C: 30, F: 0 },
]

const student = fc.nat(2)
const assignment = fc.nat(kinds.length - 1)
const labs = fc.nat(1)
const grades = fc.constantFrom(4, 5)
const scored = fc.integer({ min: 2, max: 5 })
const field = fc.constantFrom('id', 'name', 'email')
const hoursLate = fc.constantFrom(-9, 0, 1, 30, 60)
/** The number of tasks that a lab passes, of right answers, or of tenths of the maximum. */
const result = fc.integer({ min: 1, max: 6 })
const outOf = fc.constantFrom(10, 20, 100)
const rules = fc.record({ freeDays: fc.nat(2), dropLowest: fc.nat(1), letters: fc.nat(letterScales.length - 1) })

const randomAssignment = fc.record({
  /** What its uploads and files call the students. */
  namedBy: field,
  /** Whether a lab's times come from a roster, rather than from the files' dates. */
  hasTimes: fc.boolean(),
  hasTeam: fc.boolean(),
  extended: student,
  excused: fc.option(student),
  outOf,
  rows: fc.array(fc.record({ result, hoursLate }), { minLength: 3, maxLength: 3 }),
})

const edit = (what: string, fields = {}) => fc.record({ what: fc.constant(what), ...fields })

const randomEdit = fc.oneof(
  edit('move', { target: fc.constantFrom('directory', 'copy', 'class file', 'roster', 'results') }),
  edit('move a file', { assignment }),
  edit('rename a student', { student, field }),
  edit('rename an assignment', { assignment }),
  edit('rename an upload', { assignment: labs, student }),
  edit('restore the names'),
  edit('swap students', { student, field }),
  edit('swap assignments', { assignment, other: assignment }),
  edit('swap files', { assignment: fc.constantFrom(0, 2, 4) }),
  edit('swap uploads', { assignment: labs, student }),
  edit('correct a time', { assignment: labs, student, hoursLate }),
  edit('correct a result', { assignment: scored, student, result }),
  edit('add late work', { assignment: labs, student, result, hoursLate }),
  edit('remove or restore a download', { assignment: labs }),
  edit('change a scale', { assignment: grades, outOf }),
  edit('change a weight', { assignment, weight: fc.integer({ min: 1, max: 40 }) }),
  edit('change the rules', { rules }),
  edit('remove or restore a student', { student }),
  edit('remove or restore a row', { assignment, student }),
  edit('remove or restore an assignment', { assignment: fc.integer({ min: 1, max: 5 }) }),
  { weight: 3, arbitrary: edit('import and export') },
)

const round = fc.record({
  /** Set with `class set` before the edits, in tenths of the maximum. */
  manualGrades: fc.array(fc.record({ assignment, student, tenths: fc.nat(10) }), { maxLength: 1 }),
  edits: fc.array(randomEdit, { minLength: 2, maxLength: 6, size: 'max' }),
})

export const randomTerm = fc.record({
  assignments: fc.tuple(...kinds.map(() => randomAssignment)),
  rules,
  usesCanvas: fc.boolean(),
  rounds: fc.array(round, { minLength: 2, maxLength: 3 }),
})

const rowOf = ({ id, name, email }): string => [id, name, email].join()

/** What the instructor means the class to be. Students and assignments keep their positions through every edit. */
export class TermModel {
  students = ['Ann Ash', 'Bob Birch', 'Cem Cedar'].map((name, i) => ({
    id: `100${i}`,
    name,
    email: `user${i}@example.org`,
    isRemoved: false,
  }))
  assignments
  rules
  manualGrades = new Map()
  /** The students and the assignments' names in the last run that listed them and had no questions. */
  settled
  readonly #firstStudents = structuredClone(this.students)
  /** The position of the student that each settled row has stood for. */
  readonly #rowOwners = new Map()
  #names = 0
  #hasSwapped = false
  #canSwap = true

  constructor({ assignments, rules }) {
    this.rules = rules
    this.assignments = assignments.map(({ rows, ...fields }, i) => ({
      ...fields,
      kind: kinds[i],
      name: `${kinds[i]}-${i}`,
      path: `file-${i}`,
      weight: i + 1,
      /** The students as its files know them, from the first run after the instructor last edited those. */
      known: [],
      /** A lab assignment's downloads. The other kinds have one file. */
      files: [rows.map((row, student) => ({ ...row, student }))],
    }))
    this.settled = { students: structuredClone(this.students), names: this.assignments.map(({ name }) => name) }
  }

  newName(): string {
    return `new${++this.#names}`
  }

  /** An upload is named when it's first saved. After a swap, an old name would leave its owner open. */
  nameUpload({ namedBy }, row): string {
    const { [namedBy]: label, isRemoved } = this.students[row.student]
    if (isRemoved) return row.upload ?? this.newName()
    return (row.upload ??= row.isRenamed || this.#hasSwapped ? `${label} ${this.newName()}` : label)
  }

  settle(): void {
    this.#canSwap = true
    for (const [i, student] of this.students.entries()) this.#rowOwners.set(rowOf(student), i)
    for (const [i, student] of this.students.entries())
      if (!student.isRemoved) this.settled.students[i] = { ...student }
    for (const [i, { name, isRemoved, hasTimes, files }] of this.assignments.entries()) {
      if (isRemoved) continue
      this.settled.names[i] = name
      for (const row of files.flat()) row.isTimeStored ||= hasTimes && !this.students[row.student].isRemoved
    }
  }

  updateReferences(assignments = this.assignments): void {
    for (const assignment of assignments) assignment.known = []
  }

  /** Withdrawn work takes its stored time and owner with it, so the files have to give them again. */
  restoreUploads(assignment: number): void {
    const { files, hasSwappedUploads } = this.assignments[assignment]
    if (!hasSwappedUploads) throw new Error('Peerlab asked about uploads that were never swapped.')
    for (const row of files.flat().filter(({ student }) => !this.students[student].isRemoved))
      Object.assign(row, { upload: undefined, isCopied: false, isRemoved: false })
  }

  apply({ what, field, other, ...values }): void {
    const assignment = this.assignments[values.assignment]
    const student = this.students[values.student]
    const row = assignment?.files[0][values.student]
    const next = (values.student + 1) % 3
    const swap = (a, b, key: string) => ([a[key], b[key]] = [b[key], a[key]])
    if (['correct a time', 'correct a result', 'add late work', 'remove or restore a row'].includes(what))
      this.updateReferences([assignment])
    switch (what) {
      case 'move a file':
        assignment.path = this.newName()
        break
      case 'rename a student': {
        const name = this.newName()
        student[field] = { id: name, name: `${student.name.split(' ')[0]} ${name}`, email: `${name}@example.org` }[
          field
        ]
        break
      }
      case 'rename an assignment':
        assignment.name = this.newName()
        break
      case 'rename an upload':
        Object.assign(row, { upload: undefined, isRenamed: true })
        break
      case 'restore the names':
        if (!this.#hasSwapped)
          for (const [i, each] of this.students.entries())
            Object.assign(each, this.#firstStudents[i], { isRemoved: each.isRemoved })
        for (const [i, each] of this.assignments.entries()) each.name = `${kinds[i]}-${i}`
        break
      case 'swap students':
        // After enough swaps at once, the roster would look unchanged.
        if (this.#canSwap) swap(student, this.students[next], field)
        // Nor can an exam sheet tell two students apart once one of them has the other's whole earlier row.
        if (this.#canSwap && this.students.some((each, i) => (this.#rowOwners.get(rowOf(each)) ?? i) !== i))
          swap(student, this.students[next], field)
        this.#canSwap = false
        this.#hasSwapped = true
        break
      case 'swap assignments':
        swap(assignment, this.assignments[other], 'name')
        break
      case 'swap files':
        swap(assignment, this.assignments[values.assignment + 1], 'path')
        break
      case 'swap uploads': {
        const rows = [row, assignment.files[0][next]]
        for (const key of ['result', 'author', 'hoursLate', 'isCopied', 'isDateStored']) swap(rows[0], rows[1], key)
        for (const each of rows) Object.assign(each, { upload: undefined, isRemoved: false, isTimeStored: false })
        assignment.hasSwappedUploads = true
        this.updateReferences([assignment])
        break
      }
      case 'correct a time':
        Object.assign(row, { hoursLate: values.hoursLate, isRemoved: false, isTimeStored: false })
        assignment.hasTimes = true
        break
      case 'correct a result':
        row.result = values.result
        break
      case 'add late work':
        assignment.files.push([
          {
            download: this.newName(),
            student: values.student,
            result: values.result,
            hoursLate: values.hoursLate + 48,
          },
        ])
        break
      case 'remove or restore a download':
        for (const [late] of assignment.files.slice(1)) late.isUnlisted = !late.isUnlisted
        break
      case 'change a scale':
        assignment.outOf = values.outOf
        break
      case 'change a weight':
        assignment.weight = values.weight
        break
      case 'change the rules':
        this.rules = values.rules
        break
      case 'remove or restore a student':
        if (this.students.every((each) => each === student || !each.isRemoved)) student.isRemoved = !student.isRemoved
        break
      case 'remove or restore a row':
        // Peerlab keeps a submission time that it has seen, so the class that we compare with keeps that row.
        if (assignment.kind !== 'labs' || row.isTimeStored) row.isRemoved = !row.isRemoved
        break
      case 'remove or restore an assignment':
        assignment.isRemoved = !assignment.isRemoved
    }
  }
}
