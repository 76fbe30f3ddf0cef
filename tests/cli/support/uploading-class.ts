import { readFileSync, rmSync } from 'node:fs'
import { sep } from 'node:path'
import { expect } from 'vitest'
import { gradeOptionList, toFlag } from '../../../cli/class/grade-options.ts'
import { readStoredClass } from '../../../cli/class/history/state.ts'
import { uploadId } from '../../../cli/class/history/upload-ids.ts'
import { ClassRuns } from './class-runs.ts'
import { writeFiles } from './class.ts'
import { call } from './peerlab.ts'

/** The day in November on which it was submitted, and the tasks that it passes in labs 03 and 04. */
type Upload = [day: number, gossip: string, partitions?: string]

/**
 * A class with one download, which each run overwrites. It's due on the 10th, and each day costs 10%. The tasks
 * `spread` and `merge` earn 15 points, and `deliver`, `once`, and `laws` earn 10.
 */
export class UploadingClass extends ClassRuns {
  readonly #fields: object

  /** @param fields more settings for the assignment */
  constructor(fields = {}) {
    super('id,name\nann,Ann Ash\nbob,Bob Birch')
    this.#fields = fields
  }

  download(uploads: Record<string, Upload>, otherAssignments = {}, freeDays = 0) {
    rmSync(this.path('in'), { recursive: true, force: true })
    const files = { 'times.csv': 'id,handed_in' }
    for (const [id, [day, gossip, partitions]] of Object.entries(uploads)) {
      files['times.csv'] += `\n${id},2026-11-${String(day).padStart(2, '0')} 10:00`
      files[`in/${id}/gossip.ts`] = `export class Gossip { passes = '${gossip}' }`
      if (partitions) files[`in/${id}/store.ts`] = `export class AntiEntropy { passes = '${partitions}' }`
    }
    writeFiles(this.path(''), files)
    const week = { labs: ['03-gossip'], due: '2026-11-10', submissions: 'in', roster: 'times.csv', ...this.#fields }
    const assignments = { week, ...otherAssignments }
    const late = { rate: '10%/day', freeDays }
    return this.gradeFile(JSON.stringify({ roster: 'roster.csv', timeZone: 'UTC', late, assignments }))
  }

  /** Runs the first `peerlab class` command with this name in a text. */
  paste(name: string, text: string) {
    const [command] = new RegExp(`(?<=^ +npx peerlab )class ${name} .*`, 'm').exec(text)
    return call(splitWords(command))
  }

  /** Runs every `class grade` and `class set` command in a text, with the fake grader. */
  async pasteAll(text: string): Promise<void> {
    for (const command of text.match(/(?<=^ +npx peerlab )class (?:grade|set) .*/gm) ?? []) {
      const [, name, submissions, ...words] = splitWords(command)
      if (name === 'set') {
        expect(await call(splitWords(command))).toMatchObject({ code: 0 })
        continue
      }
      const options = gradeOptionList
        .map(([option]) => [option, words.filter((_, i) => words[i - 1] === toFlag(option)).join('\n')])
        .filter(([, value]) => value !== '')
      await this.gradeRequest({ submissions, ...Object.fromEntries(options) })
    }
  }

  withdraw(...args: string[]) {
    return call(['class', 'withdraw', ...args, '--out', this.out])
  }

  /** The stored uploads' IDs, keyed by text such as `ann: deliver once`. */
  get uploads(): Record<string, string> {
    const { uploads } = readStoredClass(this.out)
    const entries = uploads
      .filter(({ missing }) => missing === undefined)
      .map((each) => {
        const { text } = each.files.find(({ path }) => path === (each.lab === '03-gossip' ? 'gossip.ts' : 'store.ts'))
        return [`${each.submission}: ${text.split("'")[1]}`, uploadId(each)]
      })
    return Object.fromEntries(entries)
  }

  get weekScores(): string[] {
    return this.column('week/gradebook.csv', 'score')
  }

  get database(): string {
    return readFileSync(this.path('grades/class.sqlite'), 'base64')
  }

  hidePaths(text: string): string {
    return text
      .replaceAll(`${this.path('')}${sep}`, '')
      .replace(/"((?:grades|class\.yaml)[^"]*)"/g, '$1')
      .replaceAll('\\', '/')
  }
}

export function splitWords(command: string): string[] {
  return command.match(/(?:"[^"]*"|'[^']*'|\S)+/g).map((word) => word.replace(/(["'])(.*?)\1/g, '$2'))
}
