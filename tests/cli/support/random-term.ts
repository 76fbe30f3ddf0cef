/** Random terms, and the edits that an instructor makes to them between two runs. */
import { cases, fc } from '../../support/fast-check.ts'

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
/** The number of tasks that a lab passes, of right answers, or of tenths of the maximum. */
const result = fc.integer({ min: 1, max: 6 })
const outOf = fc.constantFrom(10, 20, 100)
const rules = fc.record({ freeDays: fc.nat(2), dropLowest: fc.nat(1), letters: fc.nat(letterScales.length - 1) })

const randomAssignment = fc.record({
  /** What its uploads and files call the students. */
  namedBy: field,
  /** Whether the times of Git repositories come from a roster, rather than from the files' dates. */
  hasTimes: fc.constantFrom(true, true, true, false),
  hasTeam: fc.constantFrom(false, false, true),
  /** Whether the last student is missing from the first download. */
  hasLatecomer: fc.boolean(),
  extended: student,
  excused: fc.option(student),
  outOf,
  rows: fc.array(fc.record({ result }), { minLength: 3, maxLength: 3 }),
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
  { weight: 2, arbitrary: edit('swap uploads', { assignment: labs, student }) },
  edit('correct a result', { assignment: scored, student, result }),
  edit('change a scale', { assignment: grades, outOf }),
  edit('change a weight', { assignment, weight: fc.integer({ min: 1, max: 40 }) }),
  edit('change the rules', { rules }),
  edit('remove or restore a student', { student }),
  edit('remove or restore a row', { assignment: scored, student }),
  edit('remove or restore an assignment', { assignment: fc.integer({ min: 1, max: 5 }) }),
  { weight: 3, arbitrary: edit('import and export') },
)

const upload = edit('upload', {
  // Most faults take several uploads by one student.
  student: fc.constantFrom(0, 1, 1, 1, 2),
  source: fc.constantFrom('new', 'new', 'new', 'new', 'same', 'earlier', 'copied'),
  files: fc.record({
    helper: fc.option(fc.constantFrom('in place', 'flattened', 'forgotten', 'misnamed'), { freq: 4 }),
    hasReport: fc.boolean(),
    change: fc.option(fc.constantFrom('add a file', 'delete a file', 'rename a file', 'keep an old copy'), { freq: 4 }),
  }),
  result,
  skippedLab: fc.nat(3),
  hoursLater: fc.constantFrom(1, 3, 12, 24),
})
const download = edit('fetch', {
  parts: fc.constantFrom('both', 'code', 'times'),
  isNew: fc.constantFrom(false, false, true),
})
const position = fc.constantFrom(0, -1)
const chore = fc.oneof(
  edit('type the times'),
  edit('unlist or list a download', { position }),
  edit('delete a download', { position }),
  upload,
)
const upTo = (maxLength: number, item) => fc.array(item, { maxLength, size: 'max' })

/** What happens to one lab assignment between two runs. */
const steps = fc
  .tuple(upTo(2, upload), upTo(1, download), upTo(1, chore), upTo(1, download))
  .map((lists) => lists.flat())

/** The next round puts it right. */
const slip = edit('slip', {
  kind: fc.constantFrom("another week's times", 'a time in the wrong row', 'a mistyped date', 'an empty cell'),
  assignment: labs,
  student: fc.constantFrom(0, 1, 1, 2),
  hours: fc.constantFrom(-48.5, -48.5, 48.5),
})

const round = fc.record({
  /** Set with `class set` before the edits, in tenths of the maximum. */
  manualGrades: upTo(1, fc.record({ assignment, student, tenths: fc.nat(10) })),
  edits: upTo(5, randomEdit),
  steps: fc.tuple(steps, steps),
  slips: upTo(1, slip),
  /** Whether the instructor leaves Peerlab's questions about times for a later round. */
  postpones: fc.boolean(),
})
const rerun = fc.constant({ manualGrades: [], edits: [], steps: [], slips: [] })
const firstUploads = fc.tuple(upload, upload, upload)

const owner = fc.constantFrom('ann', 'ann', 'bob')
/** A grade of null clears the cell. */
const platformEdit = fc.record({
  column: fc.constantFrom('week', 'week', 'talk', 'term'),
  student: owner,
  grade: fc.constantFrom(3, 33, 51, 77, 91, null),
})
const platformRound = fc.record({
  edits: fc.oneof(fc.constant([]), upTo(2, platformEdit)),
  work: upTo(1, fc.record({ what: fc.constantFrom('lab', 'talk'), student: owner, result })),
  /** A number puts that older export back. An edit is always followed by a new download. */
  export: fc.oneof(fc.constantFrom('new', 'same'), fc.nat(9)),
  /** If there is one, the instructor runs `class set` instead of `class grade`. */
  manualGrade: fc.option(
    fc.record({ column: fc.constantFrom('week', 'talk'), student: owner, points: fc.constantFrom(20, 80, 'none') }),
    { freq: 2 },
  ),
  /** It's made and downloaded before `class answer`. */
  laterEdit: fc.option(platformEdit, { freq: 2 }),
})

const randomTerm = fc.record({
  assignments: fc.tuple(...kinds.map(() => randomAssignment)),
  rules,
  platform: fc.constantFrom('canvas', 'moodle', 'git'),
  /** These two only apply to Git repositories. */
  hasCanvasRoster: fc.boolean(),
  hasOneDirectory: fc.boolean(),
  alwaysFetchesBoth: fc.constantFrom(false, false, true),
  makesSlips: fc.constantFrom(true, true, false),
  /** Exams and imported grades take about half of a run's time. */
  hasOnlyLabs: fc.constantFrom(true, true, false),
  /** Such students never skip a lab, because Peerlab would ask whether one of the other files is that lab. */
  hasExtraFiles: fc.boolean(),
  firstSlips: upTo(1, slip),
  firstHour: fc.constantFrom(-96, -48, -24),
  firstUploads: fc.tuple(firstUploads, firstUploads),
  rounds: fc.array(fc.oneof({ weight: 9, arbitrary: round }, rerun), { minLength: 3, maxLength: 4 }),
  /** It ends the term, because the model can't tell wrong code from a resubmission either. */
  codeSlip: edit('slip', {
    kind: fc.constantFrom('later code', "another student's code", 'swapped code'),
    assignment: labs,
    student,
  }),
  /** What the gradebook on Canvas has at the end, besides automatic zeros for missing work. */
  entries: upTo(
    4,
    fc.record({
      column: fc.nat(8),
      student,
      entry: fc.constantFrom('0.00', '150.00', 'EX', 'N/A', 'F', '75.00%', 'complete', 'In Progress'),
    }),
  ),
  /** Whether the instructor has Peerlab overwrite those entries where it offers to. */
  replacesEntries: fc.boolean(),
  /** What the instructor does with the platform's gradebook and its exports. */
  gradebook: fc.record({
    platform: fc.constantFrom('canvas', 'moodle', 'blackboard', 'brightspace'),
    rounds: fc.array(platformRound, { minLength: 4, maxLength: 6 }),
  }),
})

/** These first terms are tested with all of their outputs, and the others without pages and reports. */
export const renderedTermCount = 6

/** Returns each term after its number. A seed gives the same first terms for any count. */
export async function randomTerms(count: number) {
  return [...(await fc.sample(fc.noBias(randomTerm), cases(count))).entries()]
}
