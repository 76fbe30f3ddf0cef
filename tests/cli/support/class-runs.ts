import { readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parse } from 'csv-parse/sync'
import { answerQuestion } from '../../../cli/class/answer-question.ts'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import type { GradingRequest } from '../../../cli/class/grade-options.ts'
import { setManualGrade } from '../../../cli/class/set-grade.ts'
import type { Context } from '../../../cli/shared/context.ts'
import { keywordGrader, captureOutput } from './class.ts'
import { withOverrides, writeClass, type OptionOverrides, type Files } from './graded-class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

export interface RunResult {
  readonly output: string
  readonly exitCode: number
}

/**
 * Runs class commands against one temporary results directory, with a fake grader that passes the tasks named in a
 * file.
 */
export class ClassRuns {
  readonly #root = createTempDir()
  readonly out = this.path('grades')
  now = Date.UTC(2027, 0, 1)
  #roster: string | undefined

  constructor(roster?: string) {
    if (roster !== undefined) this.setRoster(roster)
  }

  path(name: string): string {
    return join(this.#root, name)
  }

  setRoster(text: string): void {
    this.#roster = this.path('roster.csv')
    writeFileSync(this.#roster, text)
  }

  /** Writes a key to `key`, next to the class file, and returns its path. */
  writeKey(text = 'a key for these tests'): string {
    writeFileSync(this.path('key'), text)
    return this.path('key')
  }

  /** Adds files to the named download, and grades it. */
  grade(download: string, files: Files = {}, options: OptionOverrides = {}): Promise<RunResult> {
    const request = withOverrides(writeClass(this.path(download), files), {
      out: this.out,
      roster: this.#roster,
      ...options,
    })
    return this.gradeRequest(request)
  }

  /** Grades the class file, after replacing its text if there is one. */
  gradeFile(text?: string, options: OptionOverrides = {}): Promise<RunResult> {
    const path = this.path('class.yaml')
    if (text !== undefined) writeFileSync(path, text)
    return this.gradeRequest(withOverrides({ submissions: path }, options))
  }

  gradeRequest(request: GradingRequest): Promise<RunResult> {
    return this.run(async (context) =>
      gradeClass(context, await planGrading(request, this.now, { createGrader: () => keywordGrader() }), () =>
        keywordGrader(),
      ),
    )
  }

  set(student: string, points: string, lab = 'gossip', why = 'demo'): Promise<RunResult> {
    return this.run((context) => setManualGrade(context, { student, lab, points, why, out: this.out }))
  }

  answer(question: string, answer = 'keep', ...students: string[]): Promise<RunResult> {
    return this.run((context) => answerQuestion(context, { question, answer, students, out: this.out }))
  }

  async run(command: (context: Context) => unknown): Promise<RunResult> {
    const { context, said } = captureOutput()
    try {
      await command(context)
      return { output: said(), exitCode: Number(process.exitCode ?? 0) }
    } finally {
      process.exitCode = undefined
    }
  }

  read(path: string): string {
    return readFileSync(resolve(this.out, path), 'utf8')
  }

  column(file: string, name: string): string[] {
    return parse<Record<string, string>>(this.read(file), { columns: true }).map((row) => row[name]!)
  }

  /** Each student's score in the gradebook, keyed by ID. */
  get scores(): Record<string, string> {
    return this.byId('score')
  }

  /** Returns a column of the gradebook, keyed by student ID. */
  byId(name: string): Record<string, string> {
    const cells = this.column('gradebook.csv', name)
    return Object.fromEntries(this.column('gradebook.csv', 'id').map((id, i) => [id, cells[i]!]))
  }

  /** Returns a student's score for each lab, after late penalties. */
  labScores(id: string): number[] {
    const { parts } = JSON.parse(this.read(`reports/${id}.json`)) as { parts: { score: number }[] }
    return parts.map(({ score }) => score)
  }
}

/** Returns the output lines that report a changed grade. */
export function changesIn({ output }: RunResult): string[] {
  return output
    .split('\n')
    .flatMap((line) =>
      / → (?!Import)/.test(line) ? line.replace(/^(?:Grades that changed|.* on the platform):/, '').trim() : [],
    )
}

export interface PrintedQuestion {
  readonly heading: string
  /** The first line about each student or upload, or one line that names all the students. */
  readonly items: readonly string[]
}

export function questionsIn(output: string): PrintedQuestion[] {
  return Array.from(output.matchAll(/^\d+\. (.*)\n((?: {5}.*\n)*)/gm), ([, heading, lines]) => ({
    heading: heading!,
    items: lines!.match(/(?<=^ {5})\S.*/gm) ?? [],
  }))
}

/** Returns the ID of each question that offers the answer `keep`. */
export function questionIds(output: string): string[] {
  return output.match(/(?<=class answer )\w+(?= keep)/g) ?? []
}
