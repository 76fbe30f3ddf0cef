import { mkdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { beforeEach, describe, expect, it } from 'vitest'
import { emptyHistory } from '../../../../cli/class/history/history.ts'
import { describeRecovery } from '../../../../cli/class/history/database-errors.ts'
import { ClassState, readStoredClass, stateFile } from '../../../../cli/class/history/state.ts'
import { gossip, reportOf } from '../../support/class.ts'
import { errorTextOf, labSubmissionOf, settingsOf } from '../../support/class-data.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

let out: string
beforeEach(() => void (out = createTempDir()))

describe('ClassState', () => {
  const foreign = `wasn't created by Peerlab.\n${describeRecovery('/no-backups/class.sqlite')}`
  const newer = 'is from a newer version of Peerlab.\nUpdate Peerlab, and run this command again.'
  it.each([
    ["has another application's tables", 'CREATE TABLE own (a)'],
    ["has another application's ID", 'PRAGMA application_id = 7'],
    ["has another application's version", 'PRAGMA user_version = 1'],
    ['comes from a newer Peerlab', `PRAGMA application_id = ${0x504c636c}; PRAGMA user_version = 4`, newer],
  ])('rejects a database that is missing or %s', (_, statement, message = foreign) => {
    const path = join(out, stateFile)
    expect(() => ClassState.open(path)).toThrow('No grading results found')
    const database = new DatabaseSync(path)
    database.exec(statement)
    database.close()
    expect(errorTextOf(() => ClassState.open(path, { create: true }))).toBe(`${path} ${message}`)
  })

  it('finds the paths again after the class has moved, and leaves other text alone', () => {
    const termIn = (home: string) => {
      const [classFile, input, download] = ['class.yaml', 'a (1).csv', 'week'].map((name) => join(out, home, name))
      const messages = [{ text: `${input}, line 2: a\0b` }, { text: `--out ${join(out, home, 'grades')}` }]
      const settings = settingsOf({ classFile, inputs: [input], messages })
      const labSubmissions = [labSubmissionOf('ann', { download })]
      return {
        settings,
        assignments: [],
        uploads: labSubmissions,
        labSubmissions,
        manualGrades: [],
        history: emptyHistory,
      }
    }
    mkdirSync(join(out, 'fall/grades'), { recursive: true })
    const state = ClassState.open(join(out, 'fall/grades', stateFile), { create: true })
    state.store(termIn('fall'))
    state.close()
    renameSync(join(out, 'fall'), join(out, 'autumn'))
    expect(readStoredClass(join(out, 'autumn/grades'))).toEqual(termIn('autumn'))
  })

  it('replaces a class atomically, and keeps a result until it is told to discard the unused ones', () => {
    const state = ClassState.open(join(out, stateFile), { create: true })
    const report = reportOf(gossip, [])
    const [ann, bob] = ['ann', 'bob'].map((name) => labSubmissionOf(name, { digest: name }))
    const store = (labSubmissions, results?) =>
      state.store(
        {
          settings: settingsOf(),
          assignments: [],
          uploads: [],
          labSubmissions,
          manualGrades: [],
          history: emptyHistory,
        },
        results,
      )
    store(
      [bob, ann],
      new Map([
        ['ann', report],
        ['bob', report],
      ]),
    )
    expect(() => store([bob, bob])).toThrow('UNIQUE')
    expect(state.read().labSubmissions).toEqual([ann, bob])
    store([bob, labSubmissionOf('ungraded')])
    expect(state.result('ann')).toEqual(report)
    state.discardUnusedResults()
    expect(['ann', 'bob'].map((digest) => state.result(digest))).toEqual([undefined, report])
    state.close()
    state.close()
    expect(() => state.read()).toThrow('not open')
  })
})
