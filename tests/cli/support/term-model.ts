import { LabUploads } from './lab-uploads.ts'
import { kinds } from './random-term.ts'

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
  /** What has happened so far, under the first names of the students and the assignments. */
  story: string[] = []
  /** The students and the assignments' names in the last run that listed them and had no questions. */
  settled
  readonly #firstStudents = structuredClone(this.students)
  /** The position of the student that each settled row has stood for. */
  readonly #rowOwners = new Map()
  readonly #alwaysFetchesBoth: boolean
  readonly #makesSlips: boolean
  readonly #hasOnlyLabs: boolean
  readonly #hasOneDirectory: boolean
  #hour: number
  #names = 0
  #hasSwapped = false
  #isSwappingDownloads = false
  #canSwap = true

  constructor(term) {
    const { assignments, rules, platform, hasOneDirectory, alwaysFetchesBoth, firstHour, firstUploads } = term
    this.#makesSlips = term.makesSlips
    this.#hasOnlyLabs = term.hasOnlyLabs
    this.rules = rules
    this.#hour = firstHour
    this.#alwaysFetchesBoth = alwaysFetchesBoth
    this.#hasOneDirectory = platform === 'git' && hasOneDirectory
    this.assignments = structuredClone(assignments).map((fields, index) => ({
      ...fields,
      index,
      kind: kinds[index],
      name: `${kinds[index]}-${index}`,
      path: `file-${index}`,
      weight: index + 1,
      isRemoved: term.hasOnlyLabs && kinds[index] !== 'labs',
      /** Percentages by student. In a lab assignment, they're for the first lab. */
      manualGrades: [],
      /** The students as its files know them, from the first run after the instructor last edited those. */
      known: [],
    }))
    this.settled = { students: structuredClone(this.students), names: this.assignments.map(({ name }) => name) }
    this.tell({ what: `A term on ${platform}`, ...rules })
    for (const [i, labs] of [['03-gossip'], ['04-partitions', '05-eclipse']].entries()) {
      const { hasTimes, hasTeam, hasLatecomer, extended } = this.assignments[i]
      const dueHour = 24 * i
      this.assignments[i].work = new LabUploads({ ...term, labs, dueHour, hasTimes: hasTimes || platform !== 'git' })
      this.tell({ assignment: i, student: extended, what: 'has 2 more days', dueHour, hasTeam })
      // A repository with only the other week's labs would raise a question of its own.
      const steps = firstUploads[i].slice(0, hasLatecomer && !this.#hasOneDirectory ? 2 : 3)
      for (const [student, step] of steps.entries()) this.takeStep(i, { ...step, student })
    }
    for (const i of [0, 1]) this.takeStep(i, { what: 'fetch', parts: 'both' })
    const [first, second] = this.assignments.map(({ work }) => work?.downloads[0])
    if (this.#hasOneDirectory) second.labels = first.labels
  }

  get listed() {
    return this.assignments.filter(({ isRemoved }) => !isRemoved)
  }

  get enrolled(): number[] {
    return [0, 1, 2].filter((student) => !this.students[student].isRemoved)
  }

  /** The uploads of a student who has left match nobody. */
  get needsAnyway(): boolean {
    return this.enrolled.length < this.students.length
  }

  teamOf({ hasTeam }, student: number): number[] {
    return hasTeam && student < 2 ? this.enrolled.filter((each) => each < 2) : [student]
  }

  /** Whether a student's grade depends on a slip that hasn't been put right yet. */
  hasSlip(student: number, assignments = this.listed): boolean {
    return assignments.some((each) =>
      each?.work?.listed.some(({ slips }) => this.teamOf(each, student).some((member) => member in slips)),
    )
  }

  /** Gives a student's code its own time in every download. Returns whether that changed anything. */
  updateTimes(assignment, student: number): boolean {
    const stale = assignment.work.listed.filter(
      ({ rows, timed }) => rows[student] && rows[student].upload !== timed[student],
    )
    for (const download of stale) download.timed = download.timed.with(student, download.rows[student].upload)
    if (stale.length > 0) this.tell({ assignment: assignment.index, student, what: 'gets an updated time' })
    return stale.length > 0
  }

  fetchMissing({ index }, student: number): void {
    this.tell({ assignment: index, student, what: `is missing, so ${this.#fetch(index, { parts: 'both' })}` })
  }

  newName(): string {
    return `new${++this.#names}`
  }

  nameInStory(student: number): string | undefined {
    return this.#firstStudents[student]?.name.split(' ')[0]
  }

  tell({ what, assignment, student, ...values }): void {
    const details = Object.keys(values).length > 0 && JSON.stringify(values).replaceAll('"', '')
    const where = assignment !== undefined && `${kinds[assignment]}-${assignment}:`
    this.story.push([where, this.nameInStory(student), what, details].filter(Boolean).join(' '))
  }

  /** An upload is named when it's first saved. After a swap, an old name would leave its owner open. */
  labelUpload({ namedBy, work }, { labels, isUnlisted }, student: number) {
    const { [namedBy]: label, id, name, isRemoved } = this.students[student]
    if (isRemoved) return labels[student] ?? (work.hasSwapped && { id, name, directory: this.newName() })
    const directory = labels[student] === null || this.#hasSwapped ? `${label} ${this.newName()}` : label
    const result = labels[student] ?? { id, name, directory }
    if (!isUnlisted) labels[student] = result
    return result
  }

  /** Takes note of what the next run will see. */
  showUploads(): void {
    for (const { work } of this.listed.filter(({ kind }) => kind === 'labs')) {
      for (const student of this.enrolled) {
        work.shown.show(student, work.listed)
        for (const each of work.listed) each.shownSlips[student] = student in each.slips
      }
      for (const each of work.downloads) each.gradedPath = each.isUnlisted ? undefined : each.path
    }
  }

  settle(): void {
    for (const { work } of this.assignments) work?.putRight()
    this.#canSwap = true
    this.#isSwappingDownloads &&= this.assignments[1].isRemoved
    for (const [i, student] of this.students.entries()) this.#rowOwners.set(rowOf(student), i)
    for (const [i, student] of this.students.entries())
      if (!student.isRemoved) this.settled.students[i] = { ...student }
    for (const { index, name } of this.listed) this.settled.names[index] = name
  }

  updateReferences(assignments = this.assignments): void {
    for (const assignment of assignments) assignment.known = []
  }

  /** Applies a student's upload, or something that the instructor does with the downloads. */
  takeStep(assignment: number, step): void {
    const { work } = this.assignments[assignment]
    // The model doesn't follow a student's later uploads through a swap.
    if (work.hasSwapped || this.#isSwappingDownloads) return
    const what = {
      upload: () => this.enrolled.includes(step.student) && work.upload(step, (this.#hour += step.hoursLater)),
      fetch: () => this.#fetch(assignment, step),
      'type the times': () => work.typeTimes(),
      slip: () => this.#makesSlips && work.slip(step),
      'unlist or list a download': () => work.toggleListing(step.position),
      'delete a download': () => !this.#hasOneDirectory && work.delete(step.position),
    }[step.what]()
    if (what) this.tell({ what, assignment, student: step.what === 'upload' ? step.student : undefined })
    if (what && /fetch|time|slip/.test(step.what)) this.updateReferences([this.assignments[assignment]])
  }

  #fetch(assignment: number, step): string {
    const [own, other] = [assignment, 1 - assignment].map((i) => this.assignments[i].work)
    const choose = (parts: string): string => (this.#alwaysFetchesBoth ? 'both' : parts)
    const parts = own.hasTimes ? choose(step.parts) : 'code'
    // New code in a directory with what is now another student's name would be theirs.
    if (this.#hasSwapped && own.platform === 'git') own.downloads.at(-1)?.labels.fill(undefined)
    if (!this.#hasOneDirectory) return own.fetch({ ...step, parts }, this.#hour, this.newName())
    if (parts !== 'times')
      this.tell({ assignment: 1 - assignment, what: other.fetch({ parts: choose('code') }, this.#hour, 'repos') })
    return own.fetch({ parts }, this.#hour, 'repos')
  }

  /** Returns what has the path of an assignment's file. Moving an unlisted download would look like deleting it. */
  #fileOf(assignment) {
    return assignment.work ? assignment.work.listed.find(({ gradedPath }) => gradedPath) : assignment
  }

  apply({ what, field, other, ...values }): void {
    const assignment = this.assignments[values.assignment]
    const student = this.students[values.student]
    const row = assignment?.rows[values.student]
    const work = assignment?.work
    if (this.#hasOnlyLabs && assignment && !work) return
    const file = assignment && this.#fileOf(assignment)
    const next = (values.student + 1) % 3
    const swap = (a, b, key: string) => a && b && ([a[key], b[key]] = [b[key], a[key]])
    if (['correct a result', 'remove or restore a row'].includes(what)) this.updateReferences([assignment])
    switch (what) {
      case 'move':
        if (values.target === 'copy') for (const each of this.assignments) each.work?.copy((this.#hour += 12))
        break
      case 'move a file': {
        const moved = work && this.#hasOneDirectory ? this.assignments.slice(0, 2) : [assignment]
        const path = this.newName()
        if (file) for (const each of moved) this.#fileOf(each).path = path
        break
      }
      case 'rename a student': {
        const name = this.newName()
        student[field] = {
          id: `${2000 + this.#names}`,
          name: `${student.name.split(' ')[0]} ${name}`,
          email: `${name}@example.org`,
        }[field]
        break
      }
      case 'rename an assignment':
        assignment.name = this.newName()
        break
      case 'rename an upload':
        if (file) file.labels[values.student] = null
        break
      case 'restore the names':
        if (!this.#hasSwapped)
          for (const [i, each] of this.students.entries())
            Object.assign(each, this.#firstStudents[i], { isRemoved: each.isRemoved })
        for (const [i, each] of this.assignments.entries()) each.name = `${kinds[i]}-${i}`
        break
      case 'swap students':
        // Canvas never gives a user's ID to another.
        if (field === 'id' && this.assignments[0].work.platform === 'canvas') return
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
        // Work that has gone from a swapped download would look unlisted, because the old path still exists.
        if (work && this.assignments.some((each) => each.work?.uploads.some(({ length }) => length > 1))) return
        this.#isSwappingDownloads ||= work !== undefined
        swap(file, this.#fileOf(this.assignments[values.assignment + 1]), 'path')
        break
      case 'swap uploads':
        if (this.#hasOneDirectory || !work.swap(values.student, next)) return
        this.updateReferences([assignment])
        break
      case 'correct a result':
        row.result = values.result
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
        row.isRemoved = !row.isRemoved
        break
      case 'remove or restore an assignment':
        assignment.isRemoved = !assignment.isRemoved
    }
    this.tell({ what: `(${[what, field ?? other].join(' ').trim()})`, ...values })
  }
}
