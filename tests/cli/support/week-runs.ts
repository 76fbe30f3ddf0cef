import { writeFiles } from './class.ts'
import { ClassRuns } from './class-runs.ts'
import { gossipWith, writeClass, type Files } from './graded-class.ts'

/** Gossip files that earn 10 and 25 points. */
export const weak = gossipWith('deliver')
export const strong = gossipWith('deliver', 'spread')

interface Week {
  readonly roster?: string
  /** The assignment's own roster. */
  readonly times?: string
  /** More of the class file's top keys, and of the assignment's. */
  readonly top?: string
  readonly entry?: string
  readonly due?: string
}

/** Grades a class with one gossip assignment, which is due on 2026-11-10 and costs 10% a day. */
export class WeekRuns extends ClassRuns {
  /** Returns the output. */
  async week(uploads: Files, week: Week = {}): Promise<string> {
    const {
      roster = 'id\nann\nbob\ncem\ndan\neve',
      times,
      top = 'timeZone: UTC',
      entry = '',
      due = '2026-11-10',
    } = week
    writeFiles(this.path(''), { 'roster.csv': roster, 'times.csv': times ?? 'id\nann' })
    writeClass(this.path(''), uploads)
    const own = times === undefined ? '' : 'roster: times.csv,'
    const assignment = `week: { labs: [03-gossip], due: ${due}, submissions: submissions, ${own} ${entry} }`
    const text = `roster: roster.csv\nlate: { rate: 10%/day }\n${top}\nassignments:\n  ${assignment}`
    return (await this.gradeFile(text)).output
  }

  get weekScores(): string[] {
    return this.column('week/gradebook.csv', 'score')
  }
}

/** Returns a Gradescope export. A submitter that starts with a capital letter is a name, and any other is an ID. */
export function gradescope(...uploads: [code: string, submitters: string[], time?: string][]): Files {
  const entries = uploads.map(([, submitters, time = '2026-11-09 10:00:00 Z'], i) => {
    const people = submitters.map((each) => `  - :${/^[A-Z]/.test(each) ? 'name' : 'sid'}: ${each}\n`)
    return `submission_${i + 1}:\n  :submitters:\n${people.join('')}  :created_at: ${time}\n`
  })
  const files = uploads.map(([code], i) => [`submission_${i + 1}/gossip.ts`, code] as const)
  return { ...Object.fromEntries(files), 'submission_metadata.yml': entries.join('') }
}

/** Dates a file on the day before the deadline. */
export function onTime(text: string): Files[string] {
  return { text, time: Date.UTC(2026, 10, 9, 12) }
}
