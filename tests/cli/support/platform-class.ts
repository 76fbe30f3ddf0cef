import { answerQuestion } from '../../../cli/class/answer-question.ts'
import { ClassRuns, type RunResult } from './class-runs.ts'
import { writeFiles } from './class.ts'
import { gossipWith } from './graded-class.ts'

/** Returns each printed question as its heading, followed by the line for each student. */
export function questionsIn({ output }: RunResult): string[][] {
  return Array.from(output.matchAll(/^\d+\. (.*)\n((?: {5}.*\n)*)/gm), ([, heading, items]) => [
    heading,
    ...(items.match(/(?<=^ {5})\S.*/gm) ?? []),
  ])
}

/** Answers a printed question, which is the first by default. */
export function answer(runs: ClassRuns, { output }: RunResult, word: string, index = 0): Promise<RunResult> {
  const ids = new Set(output.match(/(?<=^ +npx peerlab class answer )\w+/gm))
  return runs.run((context) => answerQuestion(context, { question: [...ids][index], answer: word, out: runs.out }))
}

const students = ['ann', 'bob', 'cem']

/** Everyone has 20 of 20 for a talk, so a term grade is the mean of 100 and the lab. Ann's work earns 10, and Bob's 25. */
export class CanvasClass extends ClassRuns {
  /** `week` and `top` are more keys for the lab's assignment and for the class. */
  constructor({ week = '', top = '', talks = 'ann,20\nbob,20\ncem,20' } = {}) {
    super()
    writeFiles(this.path(''), {
      'work/ann/gossip.ts': gossipWith('deliver'),
      'work/bob/gossip.ts': gossipWith('deliver', 'spread'),
      'talks.csv': `id,grade\n${talks}`,
      'class.yaml': `roster: roster.csv\n${top}\nassignments:
  week: { labs: [03-gossip], due: 2026-11-02, submissions: work, ${week} }
  talk: { grades: talks.csv, outOf: 20 }
  next: { labs: [04-partitions] }`,
    })
  }

  /** Returns an export whose rows have the cells for the lab, the talk, the term grade, and two more columns. */
  static export(rows: string[], points = '100,20,100,100,100'): string {
    const lines = students.map((id, i) => `${id},${id},A,${rows[i] ?? ''}`)
    const columns = 'Lab 3 (1),talk (2),Term grade (3),Letter grade (4),Lab 4 (5)'
    return [`Student,ID,Section,${columns}`, `Points Possible,,,${points}`, ...lines].join('\n')
  }

  gradeWith(...rows: string[]): Promise<RunResult> {
    this.setRoster(CanvasClass.export(rows))
    return this.gradeFile()
  }

  /** Raises Ann's lab to 20 points. */
  resubmit(): void {
    writeFiles(this.path('work'), { 'ann/gossip.ts': gossipWith('deliver', 'once') })
  }

  /** Returns the grades in an import that has one column, by student ID. */
  imported(file = 'week/gradebook-canvas.csv'): Record<string, string> {
    const rows = this.read(file).trim().split('\r\n').slice(2)
    return Object.fromEntries(rows.map((row) => row.split(',')).map((cells) => [cells[1], cells[3]]))
  }
}
