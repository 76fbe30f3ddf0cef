/** Writes a random term's files, runs Peerlab on them, and reads the results. */
import assert from 'node:assert/strict'
import { cpSync, existsSync, readFileSync, renameSync, rmSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { answerQuestion } from '../../../cli/class/answer-question.ts'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { readSnapshot, stateFile } from '../../../cli/class/history/state.ts'
import { questionId } from '../../../cli/class/messages/answers.ts'
import type { Message } from '../../../cli/class/messages/message.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { setManualGrade } from '../../../cli/class/set-grade.ts'
import { finalGrades } from '../../../cli/class/term/final-grades.ts'
import { reportFinder } from '../../../cli/class/term/lab-grades.ts'
import { withdraw } from '../../../cli/class/withdraw.ts'
import { CliError } from '../../../cli/shared/failure.ts'
import { captureOutput, keywordGrader, writeFiles } from './class.ts'
import { freezeSheets, sheetOf } from './exam-sheets.ts'
import { taskPoints } from './lab-uploads.ts'
import { letterScales } from './random-term.ts'
import type { TermModel } from './term-model.ts'

const fileNames = { '03-gossip': 'gossip', '04-partitions': 'store', '05-eclipse': 'peer-table' }
const exportNames = { '03-gossip': 'Gossip', '04-partitions': 'AntiEntropy', '05-eclipse': 'PeerTable' }
const keys = { 2: 'AAAAAA', 3: 'BBBBBB' }
const due = Date.UTC(2026, 10, 2)
const now = Date.UTC(2027, 0, 1)
export const hourOf = (at: number): number => (at - due) / 3_600_000
export const dateOf = (hour: number): Date => new Date(due + hour * 3_600_000)
const moodleTime = new Intl.DateTimeFormat('en-GB', { dateStyle: 'full', timeStyle: 'short', timeZone: 'UTC' })
const csv = (rows: unknown[][]): string => rows.map((row) => row.join()).join('\n')

/** Moodle gives the two largest units, as in "1 day 2 hours late". */
function moodleStatus(hoursLate: number): string {
  if (hoursLate <= 0) return 'Submitted for grading'
  const counts = { day: Math.floor(hoursLate / 24), hour: Math.floor(hoursLate % 24), min: (hoursLate % 1) * 60 }
  const units = Object.entries(counts).slice(counts.day > 0 ? 0 : 1, counts.day > 0 ? 2 : 3)
  const words = units.flatMap(([unit, count]) => (count === 0 ? [] : `${count} ${unit}${count === 1 ? '' : 's'}`))
  return `Submitted for grading - ${words.join(' ')} late`
}

function labFiles(lab: string, code, extras: string[]): Record<string, string> {
  // A lab could borrow a helper of the same name from the other week.
  const rename = (path: string): string => (lab === '03-gossip' ? path.replace('utils', 'common') : path)
  const textOf = ({ version, solved, imports }): string => {
    const tasks = Object.keys(taskPoints[lab]).slice(0, solved).join(' ')
    const header = imports ? `import '${rename(imports)}'\n` : ''
    return `${header}export class ${exportNames[lab]} { ${version} = '${tasks}' }`
  }
  return {
    [`${fileNames[lab]}.ts`]: textOf(code),
    ...(code.oldCopy && { [`${fileNames[lab]}_old.ts`]: textOf(code.oldCopy) }),
    ...Object.fromEntries(extras.map((name) => [rename(name), 'export const base = 128'])),
  }
}

/** A gradebook on Canvas, with each student's cells by their position. */
export class Canvas {
  readonly columns = [
    ...['Gossip (1)', 'Partitions (2)', 'Eclipse (3)', 'Letter grade (4)'].map((header) => ({
      header,
      max: 100,
      cells: [],
    })),
    { header: 'Gossip reading quiz (5)', max: 5, cells: ['5.00', '2.00'], isOthers: true },
    { header: 'Lab 5 report (6)', max: 20, cells: [], isOthers: true },
  ]

  checkImports(uploads): void {
    const headers = Object.values(uploads).flatMap((columns) => columns.map(({ header }) => header))
    const isAllowed = (header: string, i: number): boolean =>
      headers.indexOf(header) === i && !this.columns.some((column) => column.header === header && column.isOthers)
    assert(headers.every(isAllowed), `An import touches another assignment's column: ${headers.join(', ')}`)
  }

  /** Canvas keeps a letter as the points at the top of its range. */
  importFiles(uploads, letters): void {
    const bounds = Object.values(letters) as number[]
    const points = Object.fromEntries(Object.keys(letters).map((letter, i) => [letter, (bounds[i - 1] ?? 101) - 1]))
    for (const { header, max, cells } of Object.values(uploads).flat()) {
      const isNamed = (column): boolean => column.header === header || column.header.startsWith(`${header} (`)
      if (!this.columns.some(isNamed))
        this.columns.push({ header: `${header} (${this.columns.length + 1})`, max, cells: [] })
      const column = this.columns.find(isNamed)
      for (const [i, cell] of cells.entries()) if (cell) column.cells[i] = Number(points[cell] ?? cell).toFixed(2)
    }
    // On a first run, Peerlab would have to ask about this one.
    if (!this.columns.some(({ header }) => header === 'Lab 3 (99)'))
      this.columns.push({ header: 'Lab 3 (99)', max: 10, cells: ['1.00'], isOthers: true })
  }
}

export class ClassDirectory {
  readonly names = { 'class file': 'class.yaml', roster: 'roster.csv', results: 'grades' }
  #directory: string
  readonly #model: TermModel
  readonly #canvas: Canvas | undefined
  #hasSkippedError = false

  constructor(directory: string, model: TermModel, canvas: Canvas | undefined) {
    this.#directory = directory
    this.#model = model
    this.#canvas = canvas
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

  async setManualGrade({ assignment: i, student, tenths }): Promise<void> {
    const { students, assignments } = this.#model
    const { kind, name, outOf, work, manualGrades, isRemoved } = assignments[i]
    if (students[student].isRemoved || isRemoved) return
    const lab = work?.labs[0] ?? name
    const max = kind === 'grades' ? outOf : 100
    const request = { student: students[student].id, lab, points: `${(tenths * max) / 10}`, why: 'appeal' }
    const { context, said } = captureOutput()
    await setManualGrade(context, { ...request, out: this.at(this.names.results) }, now)
    const isRead = !said().includes('Before you upload anything')
    assert(isRead || this.#hasSkippedError, `The last run's files couldn't be read again:\n${said()}`)
    // The imports are gone until the instructor follows that advice.
    if (!isRead) await this.rerun()
    manualGrades[student] = 10 * tenths
    this.#model.tell({ assignment: i, student, what: `gets a manual grade of ${10 * tenths}%` })
  }

  async withdraw({ student, withdraw: { lab, id } }: Message): Promise<void> {
    await withdraw(captureOutput().context, { student: student.id, lab, upload: id, out: this.at(this.names.results) })
    this.#model.tell({ what: `== Withdraw upload ${id}` })
  }

  /** @param students their IDs. Default: everyone whom the question is about. */
  async answer(group: readonly Message[], answer: 'keep' | 'replace', students?: string[]): Promise<void> {
    const request = { question: questionId(group), answer, students, out: this.at(this.names.results) }
    await answerQuestion(captureOutput().context, request)
    const ids = students ?? group.map(({ student }) => student?.id)
    this.#model.tell({ what: `== Answer "${group[0].question.kind}" with ${answer} for ${ids.join()}` })
  }

  /** Returns the stored class's open questions and notes. */
  readMessages(): readonly Message[] {
    const { term, results } = readSnapshot(this.at(this.names.results, stateFile), {})
    return finalGrades(term, reportFinder(term, { result: (digest) => results.get(digest) })).messages
  }

  /** Writes the files, and grades them with a fake grader. */
  grade(steps: string[] = [], asked: string[] = [], options = {}) {
    if (steps.includes('update the files')) this.#model.updateReferences()
    this.#writeFiles(steps, asked)
    return this.rerun(options)
  }

  /** Grades the last run's files. */
  async rerun(options = {}): Promise<{ exitCode: number; output: string; hasStopped?: true }> {
    const { context, said } = captureOutput()
    try {
      const request = { submissions: this.at(this.names['class file']), jobs: '1', ...options }
      const plan = await planGrading(request, now, { createGrader: () => keywordGrader() })
      const isContradiction = /participant numbers|Canvas marks|Moodle's status/.test(plan.error?.message)
      assert(!isContradiction || this.#model.listed.some(({ work }) => work?.mayAsk([0, 1, 2])), plan.error?.message)
      assert(plan.earlier === undefined || !plan.error?.fix.includes('  columns: '), plan.error?.message)
      // Going on stores every slip. Also, among three students, two trigger the warnings about most of the class.
      if (options.out === undefined) this.#hasSkippedError = plan.error !== undefined
      await gradeClass(context, { ...plan, error: undefined }, () => keywordGrader())
      return { exitCode: Number(process.exitCode ?? 0), output: said() }
    } catch (error) {
      if (!(error instanceof CliError)) throw error
      return { exitCode: error.exitCode, output: `${error.message}\n${error.fix}`, hasStopped: true }
    } finally {
      process.exitCode = undefined
    }
  }

  /** Grades the last run's files into a directory that has only the exam sheets. Returns its gradebook, if any. */
  async gradeAlone(): Promise<Record<string, string>[] | undefined> {
    const out = this.at('alone')
    const sheets = this.at(this.names.results, 'frozen-sheets')
    rmSync(out, { recursive: true, force: true })
    if (existsSync(sheets)) cpSync(sheets, join(out, 'frozen-sheets'), { recursive: true })
    // Without the history, our own exports would look like edits on the platform.
    const { hasStopped } = await this.rerun({ out, replaceGrades: true })
    return hasStopped ? undefined : this.readCsv('../alone/gradebook.csv')
  }

  /** Lets `use` work on a copy of the results directory, which it must pass as `out` to any run. */
  async withCopy(use: (out: string) => Promise<void>): Promise<void> {
    const { results } = this.names
    rmSync(this.at('copy'), { recursive: true, force: true })
    cpSync(this.at(results), this.at('copy'), { recursive: true })
    this.names.results = 'copy'
    await use(this.at('copy'))
    this.names.results = results
  }

  /** Returns the grade columns of each file to import, with their cells by the students' positions. */
  readImports(): Record<string, { header: string; max: number; cells: string[] }[]> {
    const paths = this.#model.listed.map(({ name }) => `${name}/gradebook-canvas.csv`)
    const imports = [...paths, 'gradebook-canvas.csv', 'letters-canvas.csv'].map((path) => {
      const [points = {}, ...rows] = this.readCsv(path)
      const headers = Object.keys(points).filter((header) => Number(points[header]) > 0)
      const cellsOf = (header) => this.#model.students.map(({ id }) => rows.find(({ ID }) => ID === id)?.[header])
      return [path, headers.map((header) => ({ header, max: Number(points[header]), cells: cellsOf(header) }))]
    })
    return Object.fromEntries(imports)
  }

  readCsv(name: string): Record<string, string>[] {
    const path = this.at(this.names.results, name)
    return existsSync(path) ? parse(readFileSync(path), { columns: true, bom: true }) : []
  }

  #writeFiles(steps: string[], asked: string[]): void {
    const { assignments, rules, settled } = this.#model
    rmSync(this.at('files'), { recursive: true, force: true })
    for (const assignment of this.#model.listed)
      for (const download of assignment.work?.downloads ?? []) this.#writeDownload(assignment, download)
    const entries = assignments.flatMap((assignment, i) => {
      if (assignment.isRemoved) return []
      const hasRecords = assignment.kind === 'exam' || assignment.manualGrades.length > 0
      const answer = hasRecords ? settled.names[i] : 'none'
      const formerly = asked.includes(assignment.name) ? answer : undefined
      return [[assignment.name, { ...this.#writeAssignment(assignment, i), formerly }]]
    })
    const classFile = {
      roster: this.names.roster,
      out: this.names.results,
      timeZone: 'UTC',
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
      const isAnswered = isUnrecognizable || steps.includes('formerly')
      const formerly = isAnswered ? `${before.id}${steps.includes('confirmed') ? ' confirmed' : ''}` : ''
      return isRemoved ? [] : [[name, id, 'A', email, formerly, ...columns.map(({ cells }) => cells[i])]]
    })
    if (this.#canvas === undefined) return csv([['name', 'id', 'room', 'email', 'formerly'], ...rows])
    const header = ['Student', 'ID', 'Section', 'Email', 'formerly', ...columns.map((column) => column.header)]
    return csv([header, ['Points Possible', '', '', '', '', ...columns.map(({ max }) => max)], ...rows])
  }

  #writeAssignment(assignment, i: number): object {
    const { kind, path, namedBy, outOf, weight, rows, known, work } = assignment
    const { students, enrolled, needsAnyway } = this.#model
    for (const student of enrolled) known[student] ??= { ...students[student] }
    const labelsOf = (...all: number[]): string[] =>
      all.filter((student) => enrolled.includes(student)).map((student) => known[student][namedBy])
    const writeResults = (header: string, cellsOf): string => {
      const present = enrolled.filter((student) => !rows[student].isRemoved)
      const lines = present.map((student) => [...labelsOf(student), ...cellsOf(rows[student].result)])
      return this.#writeCsv(path, [[namedBy, header], ...lines])
    }
    const common = { weight, excused: labelsOf(assignment.excused) }
    if (kind === 'grades')
      return { ...common, outOf, grades: writeResults('grade', (result) => [(result * outOf) / 10]) }
    if (kind === 'exam') {
      const answersOf = (result: number): string => keys[i].slice(0, result).padEnd(6, 'E')
      return { ...common, exam: '03-gossip', answers: writeResults('q1,q2,q3,q4,q5,q6', answersOf) }
    }
    const listed = work.listed.length > 0 ? work.listed : undefined
    return {
      ...common,
      labs: work.labs,
      due: dateOf(work.dueHour).toISOString(),
      submissions: listed?.map((download) => `files/${download.path}`),
      roster:
        work.hasTimes || work.hasSlipped
          ? listed?.map((download) => this.#writeTimes(assignment, download))
          : undefined,
      extensions: Object.fromEntries(labelsOf(assignment.extended).map((label) => [label, '2 days'])),
      groups: assignment.hasTeam ? { red: labelsOf(0, 1) } : {},
      anyway: needsAnyway,
    }
  }

  #writeCsv(name: string, rows: unknown[][]): string {
    writeFiles(this.#directory, { [`files/${name}.csv`]: csv(rows) })
    return `files/${name}.csv`
  }

  #writeTimes({ index, known, work }, download): string {
    const rows = this.#model.enrolled.map((student) => {
      const { id, name, email } = known[student]
      const hour = download.timeOf(student)
      const typed = hour === undefined ? undefined : dateOf(hour).toISOString()
      if (work.platform !== 'moodle') return { id, handed_in: typed }
      const exported = download.otherWeek ? hour : download.timed[student]?.hour
      const date = exported === undefined ? undefined : dateOf(exported)
      return {
        Identifier: `Participant 5${download.otherWeek ? 9 : index}${student}`,
        'Full name': name,
        'Email address': email,
        Status: date ? moodleStatus(exported - work.dueHour - 168 * download.otherWeek) : 'No submission',
        Grade: '',
        'Last modified (submission)': date ? `"${moodleTime.format(date).replace(' at', ',')}"` : '-',
        'Last modified (grade)': '-',
        handed_in: hour === exported ? '' : typed,
      }
    })
    return this.#writeCsv(`${download.path}-times-${index}`, [Object.keys(rows[0]), ...rows.map(Object.values)])
  }

  #writeDownload(assignment, download): void {
    const { index, work } = assignment
    for (const [student, { upload, dates } = {}] of download.rows.entries()) {
      const label = upload && this.#model.labelUpload(assignment, download, student)
      if (!label) continue
      const sortName = label.name.toLowerCase().split(' ').toReversed().join('')
      const late = upload.hour > work.dueHour ? '_LATE' : ''
      const suffix = upload.attempt > 0 ? `-${upload.attempt}` : ''
      let fileId = upload.id
      for (const [i, [lab, code]] of Object.entries(upload.code).entries()) {
        // Only a repository has a directory for each lab.
        const extras = i === 0 || work.platform === 'git' ? [...code.extras, ...upload.reports] : []
        for (const [file, text] of Object.entries(labFiles(lab, code, extras))) {
          const name = {
            canvas: `${sortName}${late}_${label.id}_${index + 1}${fileId++}_${file.replace('.', `${suffix}.`)}`,
            moodle: `${label.name}_5${index}${student}_assignsubmission_file_/${file}`,
            git: `${label.directory}/labs/${lab}/${file}`,
          }[work.platform]
          const path = `files/${download.path}/${name}`
          writeFiles(this.#directory, { [path]: text })
          utimesSync(this.at(path), dateOf(dates[lab]), dateOf(dates[lab]))
        }
      }
    }
  }
}
