/** Grades a random term through its edits, and compares each run with a fresh class. */
import assert from 'node:assert/strict'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, utimesSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { setManualGrade } from '../../../cli/class/set-grade.ts'
import { withdraw } from '../../../cli/class/withdraw.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { CliError } from '../../../cli/shared/failure.ts'
import { captureOutput, keywordGrader, writeFiles } from './class.ts'
import { freezeSheets, sheetOf } from './exam-sheets.ts'
import { letterScales, TermModel } from './random-term.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const labs = ['03-gossip', '04-partitions'].map((id) => findManifest(id))
const keys = { 2: 'AAAAAA', 3: 'BBBBBB' }
const due = Date.UTC(2026, 10, 2)
const now = Date.UTC(2027, 0, 1)
const timeOf = ({ hoursLate }): Date => new Date(due + hoursLate * 3_600_000)
const csv = (rows: unknown[][]): string => rows.map((row) => row.join()).join('\n')

/** What the instructor does, one step after the other, while Peerlab has questions. */
const remedies = ['formerly', 'update the files', 'confirmed']

/** Throws unless each run gives the fresh class's grades, or leaves them empty until its questions are answered. */
export async function checkTerm(term): Promise<void> {
  const root = createTempDir()
  const model = new TermModel(term)
  const canvas = term.usesCanvas ? new Canvas() : undefined
  const edited = new ClassDirectory(join(root, 'class'), model, canvas)
  edited.freezeSheets()
  assert.equal((await edited.grade()).exitCode, 0)
  for (const [i, { manualGrades, edits }] of term.rounds.entries()) {
    model.settle()
    for (const grade of manualGrades) edited.setManualGrade(grade)
    const uploads = edited.readUploads()
    for (const edit of edits) {
      if (edit.what === 'move') edited.move(edit.target)
      else if (edit.what === 'import and export') canvas?.importFiles(uploads, letterScales[model.rules.letters])
      else model.apply(edit)
    }
    const fresh = new ClassDirectory(join(root, `fresh-${i}`), model, canvas && new Canvas(), true)
    fresh.freezeSheets()
    const { exitCode, output } = await fresh.grade()
    assert.equal(exitCode, 0, output)
    await gradeUntilSettled(edited, fresh.readGrades(), leavesDoubt(edits) ? remedies.length : 0)
    assert(!readFileSync(edited.at(edited.names.results, 'class.sqlite'), 'latin1').includes(tmpdir()))
  }
}

/** No single rename or move may raise a question. */
function leavesDoubt(edits): boolean {
  const count = (pattern: RegExp): number => edits.filter(({ what }) => pattern.test(what)).length
  return count(/^swap|^restore|restore an? (?:student|assignment)/) > 0 || count(/^rename|file|result|row|scale/) > 1
}

async function gradeUntilSettled(
  edited: ClassDirectory,
  expected: Record<string, string>,
  maxSteps: number,
): Promise<void> {
  const asked: string[] = []
  for (let step = 0; ; step++) {
    const { exitCode, output, hasStopped } = await edited.grade(remedies.slice(0, step), asked)
    const actual = hasStopped ? {} : edited.readGrades(expected)
    const wrong = Object.entries(actual)
      .filter(([key, value]) => value !== expected[key] && (value !== '' || exitCode === 0))
      .map(([key, value]) => `${key} is "${value}" instead of "${expected[key]}"`)
    assert.deepEqual(wrong, [], `${wrong.join('\n')}\n${output}`)
    if (exitCode === 0) return
    if (exitCode === 1 && edited.withdrawSwapped(output)) {
      step--
      continue
    }
    asked.push(...(output.match(/^\S+(?=: Peerlab can't tell|: The answers in)/gm) ?? []))
    assert(exitCode === 1 && output.includes('formerly') && step < maxSteps, `Exit ${exitCode}:\n${output}`)
  }
}

/** A gradebook on Canvas, with each student's cells by their position. */
class Canvas {
  readonly columns = ['Gossip (1)', 'Partitions (2)', 'Letter grade (3)'].map((header) => ({
    header,
    max: 100,
    cells: [],
  }))

  /** Canvas keeps a letter as the points at the top of its range. */
  importFiles(uploads, letters): void {
    const bounds = Object.values(letters) as number[]
    const points = Object.fromEntries(Object.keys(letters).map((letter, i) => [letter, (bounds[i - 1] ?? 101) - 1]))
    for (const { header, max, cells } of Object.values(uploads)) {
      const isNamed = (column): boolean => column.header === header || column.header.startsWith(`${header} (`)
      if (!this.columns.some(isNamed))
        this.columns.push({ header: `${header} (${this.columns.length + 1})`, max, cells: [] })
      const column = this.columns.find(isNamed)
      for (const [i, cell] of cells.entries()) if (cell) column.cells[i] = Number(points[cell] ?? cell).toFixed(2)
    }
  }
}

/** A class on disk. A fresh one has the same class, but its files use only the current names and the first dates. */
class ClassDirectory {
  readonly names = { 'class file': 'class.yaml', roster: 'roster.csv', results: 'grades' }
  #directory: string
  readonly #model: TermModel
  readonly #canvas: Canvas | undefined
  readonly #isFresh: boolean

  constructor(directory: string, model: TermModel, canvas: Canvas | undefined, isFresh = false) {
    this.#directory = directory
    this.#model = model
    this.#canvas = canvas
    this.#isFresh = isFresh
  }

  at(...path: string[]): string {
    return join(this.#directory, ...path)
  }

  move(target: string): void {
    const name = this.#model.newName()
    if (target in this.names) {
      const renamed = this.names[target].replace(/^\w+/, name)
      renameSync(this.at(this.names[target]), this.at(renamed))
      this.names[target] = renamed
      return
    }
    renameSync(this.#directory, this.at('..', name))
    this.#directory = this.at('..', name)
    if (target !== 'copy') return
    for (const row of this.#model.assignments.flatMap(({ files }) => files.flat())) row.isCopied = row.isDateStored
  }

  freezeSheets(): void {
    for (const [i, { kind, name, isRemoved }] of this.#model.assignments.entries()) {
      if (kind !== 'exam' || isRemoved) continue
      freezeSheets(
        { out: this.at('grades'), name },
        ...this.#model.students.map((student) => sheetOf(student, keys[i])),
      )
    }
  }

  setManualGrade({ assignment: i, student, tenths }): void {
    const { students, assignments, manualGrades } = this.#model
    if (students[student].isRemoved || assignments[i].isRemoved) return
    const { lab, max } = this.#describe(i)
    const request = { student: students[student].id, lab, points: `${(tenths * max) / 10}`, why: 'appeal' }
    setManualGrade(captureOutput().context, { ...request, out: this.at(this.names.results) }, now)
    manualGrades.set(`${i} ${student}`, { assignment: i, student, tenths })
  }

  /** Answers the questions about swapped uploads, and returns whether there were any. */
  withdrawSwapped(output: string): boolean {
    const [, lab, student] = /each other's earlier code.*\n +(\S+): .*\((\w+)\)/.exec(output) ?? []
    if (student === undefined) return false
    withdraw(captureOutput().context, { student, lab, out: this.at(this.names.results) })
    this.#model.restoreUploads(labs.findIndex(({ id }) => id === lab))
    return true
  }

  /** Writes the files, and grades them with a fake grader. */
  async grade(
    steps: string[] = [],
    asked: string[] = [],
  ): Promise<{ exitCode: number; output: string; hasStopped?: true }> {
    if (steps.includes('update the files')) this.#model.updateReferences()
    this.#writeFiles(steps, asked)
    const { context, said } = captureOutput()
    try {
      const plan = await planGrading({ submissions: this.at(this.names['class file']), jobs: '1' }, now)
      const manualGrades = this.#isFresh ? this.#listManualGrades() : plan.term.manualGrades
      await gradeClass(context, { ...plan, term: { ...plan.term, manualGrades } }, () => keywordGrader())
      return { exitCode: Number(process.exitCode ?? 0), output: said() }
    } catch (error) {
      if (!(error instanceof CliError)) throw error
      return { exitCode: error.exitCode, output: `${error.message}\n${error.fix}`, hasStopped: true }
    } finally {
      process.exitCode = undefined
    }
  }

  /** Returns each file to import, with its cells by the students' positions. */
  readUploads(): Record<string, { header: string; max: number; cells: string[] }> {
    const paths = [
      ...this.#model.assignments.flatMap(({ name, isRemoved }) => (isRemoved ? [] : `${name}/gradebook-canvas.csv`)),
      'gradebook-canvas.csv',
      'letters-canvas.csv',
    ]
    const uploads = paths
      .filter((path) => existsSync(this.at(this.names.results, path)))
      .map((path) => {
        const [header, points, ...rows] = parse(readFileSync(this.at(this.names.results, path)))
        const cells = this.#model.students.map(({ id }) => rows.find((row) => row[1] === id)?.at(-1))
        return [path, { header: header.at(-1), max: Number(points.at(-1)), cells }]
      })
    return Object.fromEntries(uploads)
  }

  /**
   * Returns every grade, letter, and upload, with the uploads as percentages. A cell that only repeats what the platform
   * has counts as empty, unless it's the expected one.
   */
  readGrades(expected = {}): Record<string, string> {
    const { students, assignments } = this.#model
    const rows = parse(readFileSync(this.at(this.names.results, 'gradebook.csv')), { columns: true, bom: true })
    const names = assignments.filter(({ isRemoved }) => !isRemoved).map(({ name }) => name)
    const paths = [...names.map((name) => `${name}/gradebook-canvas.csv`), 'gradebook-canvas.csv', 'letters-canvas.csv']
    const uploads = this.readUploads()
    const grades = {}
    for (const [i, { id, isRemoved }] of students.entries()) {
      if (isRemoved) continue
      const row = rows.find((each) => each.id === id)
      for (const column of ['grade', 'letter', ...names]) grades[`${id}, ${column}`] = row[column]
      for (const path of paths) {
        const { header, max, cells: { [i]: cell = '' } = [] } = uploads[path] ?? {}
        const key = `${id}, ${path}`
        // The two classes' columns can have different maximums, and so round differently.
        const isExpected = cell !== '' && Math.abs(Number(cell) - (parseFloat(expected[key]) * max) / 100) < 0.00501
        const value = /\d/.test(cell) ? `${Number(((100 * Number(cell)) / max).toFixed(2))}` : cell
        const entry = this.#canvas?.columns.find((column) => column.header === header)?.cells[i]
        grades[key] = isExpected ? expected[key] : cell === entry ? '' : value
      }
    }
    return grades
  }

  #describe(i: number): { lab: string; max: number } {
    const { kind, name, outOf } = this.#model.assignments[i]
    return { lab: kind === 'labs' ? labs[i].id : name, max: kind === 'grades' ? outOf : 100 }
  }

  #listManualGrades() {
    return [...this.#model.manualGrades.values()].map(({ assignment, student, tenths }) => {
      const { lab, max } = this.#describe(assignment)
      return { student: this.#model.students[student].id, lab, points: (tenths * max) / 10, why: 'appeal', at: '' }
    })
  }

  #writeFiles(steps: string[], asked: string[]): void {
    const { assignments, rules, settled, manualGrades } = this.#model
    rmSync(this.at('files'), { recursive: true, force: true })
    mkdirSync(this.at('files'), { recursive: true })
    const entries = assignments.flatMap((assignment, i) => {
      if (assignment.isRemoved) return []
      const hasRecords = assignment.kind === 'exam' || [...manualGrades.values()].some((each) => each.assignment === i)
      const answer = hasRecords ? settled.names[i] : 'none'
      const formerly = asked.includes(assignment.name) ? answer : undefined
      return [[assignment.name, { ...this.#writeAssignment(assignment, i), formerly }]]
    })
    const classFile = {
      roster: this.names.roster,
      out: this.names.results,
      late: { rate: '10%/day', freeDays: rules.freeDays },
      dropLowest: rules.dropLowest,
      letters: letterScales[rules.letters],
      assignments: Object.fromEntries(entries),
    }
    const files = { [this.names.roster]: this.#roster(steps), [this.names['class file']]: JSON.stringify(classFile) }
    writeFiles(this.#directory, files)
  }

  #roster(steps: string[]): string {
    const { students, settled } = this.#model
    const columns = this.#canvas?.columns ?? []
    const rows = students.flatMap(({ id, name, email, isRemoved }, i) => {
      const before = settled.students[i]
      // The guide asks for "formerly" if everything changes at once.
      const isUnrecognizable = id !== before.id && name !== before.name && email !== before.email
      const isAnswered = !this.#isFresh && (isUnrecognizable || steps.includes('formerly'))
      const formerly = isAnswered ? `${before.id}${steps.includes('confirmed') ? ' confirmed' : ''}` : ''
      return isRemoved ? [] : [[name, id, 'A', email, formerly, ...columns.map(({ cells }) => cells[i])]]
    })
    if (this.#canvas === undefined) return csv([['name', 'id', 'room', 'email', 'formerly'], ...rows])
    const header = ['Student', 'ID', 'Section', 'Email', 'formerly', ...columns.map((column) => column.header)]
    return csv([header, ['Points Possible', '', '', '', '', ...columns.map(({ max }) => max)], ...rows])
  }

  #writeAssignment(assignment, i: number): object {
    const { kind, path, namedBy, outOf, weight, files } = assignment
    const { students } = this.#model
    for (const [s, student] of students.entries()) if (!student.isRemoved) assignment.known[s] ??= { ...student }
    const known = this.#isFresh ? students : assignment.known
    const isEnrolled = (student: number | null): boolean => student !== null && !students[student].isRemoved
    const labelsOf = (...all: number[]): string[] => all.filter(isEnrolled).map((student) => known[student][namedBy])
    const writeCsv = (name: string, header: string[], rows, cellsOf): string => {
      const lines = rows
        .filter(({ student }) => isEnrolled(student))
        .map((row) => [...labelsOf(row.student), ...cellsOf(row)])
      writeFiles(this.#directory, { [`files/${name}.csv`]: csv([[namedBy, ...header], ...lines]) })
      return `files/${name}.csv`
    }
    const common = { weight, excused: labelsOf(assignment.excused) }
    const rows = files[0].filter(({ isRemoved }) => !isRemoved)
    if (kind === 'grades')
      return { ...common, outOf, grades: writeCsv(path, ['grade'], rows, ({ result }) => [(result * outOf) / 10]) }
    if (kind === 'exam') {
      const answersOf = ({ result }) => keys[i].slice(0, result).padEnd(6, 'E')
      return { ...common, exam: labs[0].id, answers: writeCsv(path, ['q1,q2,q3,q4,q5,q6'], rows, answersOf) }
    }
    const downloads = files
      .map((all) => ({
        name: all[0].download ?? path,
        rows: all.filter(({ student }) => !this.#isFresh || isEnrolled(student)),
      }))
      .filter((download) => download.rows.length > 0)
    for (const download of downloads) this.#writeDownload(assignment, labs[i], download)
    const listed = downloads.filter((download) => !download.rows[0].isUnlisted)
    const writeTimes = ({ name, rows: all }): string => {
      const timed = all.filter(({ student, isRemoved }) => isEnrolled(student) && (this.#isFresh || !isRemoved))
      const timeFor = (student: number) =>
        timed.filter((row) => row.student === student).map((row) => timeOf(row).toISOString())
      const lines = known.flatMap(({ id }, student) => (isEnrolled(student) ? [[id, timeFor(student)]] : []))
      writeFiles(this.#directory, { [`files/${name}.csv`]: csv([['id', 'handed_in'], ...lines]) })
      return `files/${name}.csv`
    }
    return {
      ...common,
      labs: labs[i].id,
      due: new Date(due).toISOString(),
      submissions: listed.map(({ name }) => `files/${name}`),
      roster: assignment.hasTimes ? listed.map(writeTimes) : undefined,
      extensions: Object.fromEntries(labelsOf(assignment.extended).map((label) => [label, '2 days'])),
      groups: assignment.hasTeam ? { red: labelsOf(0, 1) } : {},
      anyway: true,
    }
  }

  #writeDownload(assignment, lab, { name, rows }): void {
    for (const row of rows) {
      const upload = this.#isFresh ? this.#model.students[row.student].id : this.#model.nameUpload(assignment, row)
      const tasks = lab.tasks.slice(0, row.result).map(({ id }) => id)
      const path = `files/${name}/${upload}/${lab.files[0]}`
      row.author ??= this.#model.newName()
      writeFiles(this.#directory, { [path]: `export const ${row.author} = '${tasks.join(' ')}'` })
      // A download that isn't listed is forgotten, along with its first date and its owner.
      if (row.isUnlisted) Object.assign(row, { isCopied: false, upload: undefined })
      const date = row.isCopied && !this.#isFresh ? new Date(now) : timeOf(row)
      utimesSync(this.at(path), date, date)
      if (!this.#isFresh) row.isDateStored = !row.isUnlisted
    }
  }
}
