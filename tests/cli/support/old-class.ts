import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'

/**
 * Writes version 1 of a class's database, under the names that its releases used.
 *
 * @param work each lab submission, with its `report` if it has been graded
 * @param tables the rows of the other tables that the release had, such as `set_marks`
 */
export function writeOldClass(directory: string, terms: object | undefined, work = [], tables = {}): void {
  mkdirSync(directory, { recursive: true })
  const database = new DatabaseSync(join(directory, 'class.sqlite'))
  database.exec(`
    CREATE TABLE hand_ins (submission, lab, json);
    CREATE TABLE results (submission, lab, digest, json);
    CREATE TABLE written AS SELECT 'gradebook.csv' AS path;
    PRAGMA application_id = ${0x504c636c};
    PRAGMA user_version = 1`)
  const defaults = { labs: ['03-gossip'], roster: null, due: null, late: null, shard: '1/1' }
  const submissions = [...new Set(work.map(({ submission }) => submission))]
  const allTerms = terms && { ...defaults, submissions, judgedBy: { grader: 'a', key: null }, ...terms }
  for (const [table, rows] of Object.entries({ terms: allTerms ? [allTerms] : [], ...tables })) {
    database.exec(`CREATE TABLE ${table} (json)`)
    for (const row of rows) database.prepare(`INSERT INTO ${table} VALUES (?)`).run(JSON.stringify(row))
  }
  for (const { report, ...each } of work) {
    const { submission, lab } = each
    database.prepare('INSERT INTO hand_ins VALUES (?, ?, ?)').run(submission, lab, JSON.stringify(each))
    if (report)
      database.prepare("INSERT INTO results VALUES (?, ?, '', ?)").run(submission, lab, JSON.stringify(report))
  }
  // Every run rewrote the tables, which left their old contents in free pages.
  database.exec('CREATE TABLE rewritten AS SELECT hex(zeroblob(9000)) || json || hex(zeroblob(9000)) FROM terms')
  database.exec('DROP TABLE rewritten')
  database.close()
}
