import { utimesSync } from 'node:fs'
import { csvRows } from '../../../cli/shared/csv-cells.ts'
import { ClassRuns, type RunResult } from './class-runs.ts'
import { writeFiles } from './class.ts'
import { gossipWith } from './graded-class.ts'

const names = { ann: 'Ann Ash', bob: 'Bob Birch' }
const code = { ann: gossipWith('deliver'), bob: gossipWith('deliver', 'spread') }

/** Returns a grading worksheet with a row for each of these students, who submitted on time. */
export function worksheet(students, { first = 11, max = '100.00', extra: [extraHeader, extraCell] = [] } = {}): string {
  const rows = Object.entries(students).map(([id, { status = 'Submitted for grading', grade, modified, comment }]) => ({
    Identifier: `Participant ${first + Object.keys(names).indexOf(id)}`,
    'Full name': names[id],
    'Email address': `${id}@example.org`,
    Status: status,
    ...(extraHeader && { [extraHeader]: extraCell }),
    Grade: grade,
    'Maximum Grade': max,
    'Last modified (submission)': 'Monday, 7 December 2026, 5:30 PM',
    'Last modified (grade)': modified,
    'Feedback comments': comment,
  }))
  return csvRows([Object.keys(rows[0]), ...rows.map(Object.values)])
}

/** A class of Ann and Bob, whose assignment "week" is on Moodle. */
export class MoodleClass extends ClassRuns {
  #lastSavedAt = Date.UTC(2026, 11, 31, 12)

  constructor() {
    super('id,name,email\nann,Ann Ash,ann@example.org\nbob,Bob Birch,bob@example.org')
  }

  /** By default, the files are a minute newer than the last ones, and from the day before the run. */
  write(files, savedAt = new Date((this.#lastSavedAt += 60_000))): void {
    writeFiles(this.path(''), files)
    for (const name of Object.keys(files)) utimesSync(this.path(name), savedAt, savedAt)
  }

  /** `top` and `more` are lines to add before and after the class file's assignment. */
  gradeWith(sheet: string, options = {}): Promise<RunResult> {
    const { top = '', more = '', week = 'submissions: work, roster: week.csv', work = ['ann', 'bob'] } = options
    for (const id of work) this.write({ [`work/${id}/gossip.ts`]: code[id] })
    this.write({ 'week.csv': sheet }, options.savedAt)
    return this.gradeFile(`roster: roster.csv
timeZone: Europe/Berlin
late: { rate: 10%/day }
${top}
assignments:
  week: { labs: [03-gossip], due: ${options.due ?? '2026-12-07 18:00'}, ${week} }
  ${more}`)
  }

  /** Returns a column of an import, by the student's name. */
  imported(column: string, file = 'week/gradebook-moodle.csv'): Record<string, string> {
    const cells = this.column(file, column)
    return Object.fromEntries(this.column(file, 'Full name').map((name, i) => [name, cells[i]]))
  }
}
