import { DatabaseSync } from 'node:sqlite'
import { existsSync } from 'node:fs'
import { UsageError } from '../../shared/failure.ts'
import type { LabReport } from '../../grading/report.ts'
import type { ClassTerms } from '../grades/class-terms.ts'
import type { ClassHistory } from './history.ts'
import type { ManualGrade } from '../grades/student-grade.ts'
import { codeKey, type LabSubmission } from '../submissions/lab-submission.ts'
import type { Assignment, StoredTerm } from '../term/assignment.ts'

/** A report and a digest of its inputs. We reuse the report for as long as the digest matches. */
export interface StoredResult {
  readonly digest: string
  readonly report: LabReport
}

export interface SubmissionResult extends StoredResult {
  readonly submission: string
}

/** The name of the database in a results directory. */
export const stateFile = 'class.sqlite'

/** "PLcl" in ASCII. It's stored in the SQLite header to identify the file as a Peerlab class. */
const applicationId = 0x504c636c
const schemaVersion = 1

/** Databases from earlier releases lack these tables until this release first writes to the database. */
const addedTables = `
  CREATE TABLE IF NOT EXISTS set_marks (
    student TEXT NOT NULL, lab TEXT NOT NULL, json TEXT NOT NULL, PRIMARY KEY (student, lab)
  ) STRICT;
  CREATE TABLE IF NOT EXISTS assignments (one INTEGER PRIMARY KEY CHECK (one = 1), json TEXT NOT NULL);
  CREATE TABLE IF NOT EXISTS history (one INTEGER PRIMARY KEY CHECK (one = 1), json TEXT NOT NULL);
  DROP TABLE IF EXISTS oral_exams`

const schema = `
  CREATE TABLE terms (one INTEGER PRIMARY KEY CHECK (one = 1), json TEXT NOT NULL);
  CREATE TABLE hand_ins (
    submission TEXT NOT NULL, lab TEXT NOT NULL, json TEXT NOT NULL, PRIMARY KEY (submission, lab)
  ) STRICT;
  CREATE TABLE results (
    submission TEXT NOT NULL, lab TEXT NOT NULL, digest TEXT NOT NULL, json TEXT NOT NULL,
    PRIMARY KEY (submission, lab)
  ) STRICT;
  CREATE TABLE written (path TEXT PRIMARY KEY) STRICT;
  ${addedTables};
  PRAGMA application_id = ${applicationId};
  PRAGMA user_version = ${schemaVersion};`

/** The SQLite database that stores a class. Writes are atomic, so a crash never leaves a partial result. */
export class ClassState {
  readonly #database: DatabaseSync
  /** We track this ourselves, because the database's `isOpen` property requires Node 22.15. */
  #isOpen = true
  #isInTransaction = false

  private constructor(database: DatabaseSync) {
    this.#database = database
  }

  /** Opens the database. Throws if the file isn't a Peerlab class, or if it's missing and `create` isn't set. */
  static open(path: string, { create = false } = {}): ClassState {
    if (!create && !existsSync(path)) {
      throw new UsageError(
        `No grading results found: ${path} doesn't exist.`,
        'Pass the --out directory that you used with "npx peerlab class grade".',
      )
    }
    try {
      const database = new DatabaseSync(path)
      const state = new ClassState(database)
      state.#prepare(path)
      return state
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ERR_SQLITE_ERROR') throw error
      const reason = error instanceof Error ? error.message : String(error)
      throw new UsageError(
        `Couldn't open ${path}: ${reason}.`,
        'Move the file, or choose another directory with --out.',
        error,
      )
    }
  }

  #prepare(path: string): void {
    this.#database.exec('PRAGMA synchronous = FULL; PRAGMA busy_timeout = 5000;')
    const { user_version: version } = this.#database.prepare('PRAGMA user_version').get() as { user_version: number }
    const { application_id: owner } = this.#database.prepare('PRAGMA application_id').get() as {
      application_id: number
    }
    if (owner === applicationId && version === schemaVersion) return
    const tables = this.#database.prepare('SELECT count(*) AS count FROM sqlite_schema').get() as { count: number }
    if (owner !== 0 || version !== 0 || tables.count > 0) {
      this.#database.close()
      throw new UsageError(
        `${path} wasn't created by this version of Peerlab.`,
        'Move the file, or choose another directory with --out.',
      )
    }
    this.#transaction(() => this.#database.exec(schema))
  }

  get terms(): ClassTerms | undefined {
    const row = this.#database.prepare('SELECT json FROM terms').get() as { json: string } | undefined
    return row === undefined ? undefined : (JSON.parse(row.json) as ClassTerms)
  }

  set terms(terms: ClassTerms) {
    this.#database.prepare('INSERT OR REPLACE INTO terms VALUES (1, ?)').run(JSON.stringify(terms))
  }

  /** All stored lab submissions, sorted by submission and lab. */
  get labSubmissions(): LabSubmission[] {
    const rows = this.#database.prepare('SELECT json FROM hand_ins ORDER BY submission, lab').all()
    return rows.map(({ json }) => JSON.parse(json as string) as LabSubmission)
  }

  /** Undefined if the database comes from a release that had no assignments. */
  get assignments(): Assignment[] | undefined {
    const row = this.#hasTable('assignments') ? this.#database.prepare('SELECT json FROM assignments').get() : undefined
    return row === undefined ? undefined : (JSON.parse(row['json'] as string) as Assignment[])
  }

  /** Replaces all lab submissions. A result follows its code to an earlier version, and is deleted along with it. */
  setLabSubmissions(labSubmissions: readonly LabSubmission[]): void {
    this.#transaction(() => {
      const stored = Map.groupBy(this.labSubmissions, codeKey)
      const results = labSubmissions.flatMap((work) => {
        const copies = stored.get(codeKey(work)) ?? []
        const source = copies.find(({ submission }) => submission === work.submission) ?? copies[0]
        const result = source && this.result(source.submission, source.lab)
        return result === undefined ? [] : { work, result }
      })
      this.#database.exec('DELETE FROM results')
      for (const { work, result } of results) this.setResult(work.submission, work.lab, result)
      this.#database.exec('DELETE FROM hand_ins')
      const insert = this.#database.prepare('INSERT INTO hand_ins VALUES (?, ?, ?)')
      for (const labSubmission of labSubmissions)
        insert.run(labSubmission.submission, labSubmission.lab, JSON.stringify(labSubmission))
    })
  }

  /** Replaces the whole class in one transaction, because its tables refer to each other by student ID. */
  store(
    { terms, assignments, labSubmissions, manualGrades, history }: StoredTerm,
    results: readonly SubmissionResult[] = [],
  ): void {
    this.#transaction(() => {
      this.terms = terms
      this.setLabSubmissions(labSubmissions)
      this.setResults(results)
      this.#setHistory(history)
      this.#database.prepare('INSERT OR REPLACE INTO assignments VALUES (1, ?)').run(JSON.stringify(assignments))
      this.#database.exec('DELETE FROM set_marks')
      const insert = this.#database.prepare('INSERT INTO set_marks VALUES (?, ?, ?)')
      for (const grade of manualGrades) insert.run(grade.student, grade.lab, JSON.stringify(grade))
    })
  }

  /** Returns undefined if there's no result, or if an earlier release stored a grader failure as the result. */
  result(submission: string, lab: string): StoredResult | undefined {
    const row = this.#database
      .prepare('SELECT digest, json FROM results WHERE submission = ? AND lab = ?')
      .get(submission, lab) as { digest: string; json: string } | undefined
    if (row === undefined) return undefined
    const report = JSON.parse(row.json) as LabReport
    return isGraderFailure(report) ? undefined : { digest: row.digest, report }
  }

  setResult(submission: string, lab: string, { digest, report }: StoredResult): void {
    const replace = this.#database.prepare('INSERT OR REPLACE INTO results VALUES (?, ?, ?, ?)')
    replace.run(submission, lab, digest, JSON.stringify(report))
  }

  /** Stores the results in one transaction. */
  setResults(results: readonly SubmissionResult[]): void {
    this.#transaction(() => {
      for (const each of results) this.setResult(each.submission, each.report.lab, each)
    })
  }

  /** All manual grades, sorted by student and lab. */
  get manualGrades(): ManualGrade[] {
    if (!this.#hasTable('set_marks')) return []
    const rows = this.#database.prepare('SELECT json FROM set_marks ORDER BY student, lab').all()
    return rows.map(({ json }) => JSON.parse(json as string) as ManualGrade)
  }

  /** Undefined if the database comes from a release that kept no history. */
  get history(): ClassHistory | undefined {
    const row = this.#hasTable('history') ? this.#database.prepare('SELECT json FROM history').get() : undefined
    return row === undefined ? undefined : (JSON.parse(row['json'] as string) as ClassHistory)
  }

  /** The output files from the last run, relative to the results directory. We use this to delete stale ones. */
  get written(): string[] {
    return this.#database
      .prepare('SELECT path FROM written ORDER BY path')
      .all()
      .map(({ path }) => path as string)
  }

  /** Records which output files exist now, and which grades they contain. */
  recordOutputs(paths: readonly string[], history: ClassHistory): void {
    this.#transaction(() => {
      this.#setHistory(history)
      this.#database.exec('DELETE FROM written')
      const insert = this.#database.prepare('INSERT OR IGNORE INTO written VALUES (?)')
      for (const path of paths) insert.run(path)
    })
  }

  close(): void {
    if (this.#isOpen) this.#database.close()
    this.#isOpen = false
  }

  #setHistory(history: ClassHistory): void {
    this.#database.exec(addedTables)
    this.#database.prepare('INSERT OR REPLACE INTO history VALUES (1, ?)').run(JSON.stringify(history))
  }

  #hasTable(name: string): boolean {
    return this.#database.prepare('SELECT name FROM sqlite_schema WHERE name = ?').get(name) !== undefined
  }

  #transaction(action: () => void): void {
    if (this.#isInTransaction) return action()
    this.#database.exec('BEGIN IMMEDIATE')
    this.#isInTransaction = true
    try {
      action()
      this.#database.exec('COMMIT')
    } catch (error) {
      try {
        this.#database.exec('ROLLBACK')
      } catch {
        // SQLite rolls back automatically when the disk is full. In that case, we report the disk error, not a rollback
        // error.
      }
      throw error
    } finally {
      this.#isInTransaction = false
    }
  }
}

/**
 * Earlier releases stored a grader failure as a report with 0 points. This prefix must match those reports' message.
 */
function isGraderFailure({ tasks }: LabReport): boolean {
  return tasks.some(
    ({ status, message = '' }) => status === 'missing' && message.startsWith('the grader could not judge it: '),
  )
}
