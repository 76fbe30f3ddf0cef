/** The file in which a class is kept, and the options that the next command takes from it. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { ClassTerms } from '../../../../cli/class/marks/class-terms.ts'
import { rememberedOf, withRemembered, type GradingRequest } from '../../../../cli/class/remembered.ts'
import { ClassState, stateFile } from '../../../../cli/class/history/state.ts'
import { gossip, reportOf } from '../../support/class.ts'
import { handInOf, refusalOf, termsOf } from '../../support/class-data.ts'

let out: string
beforeEach(() => void (out = mkdtempSync(join(tmpdir(), 'peerlab-state-'))))
afterEach(() => rmSync(out, { recursive: true }))

const inMemory = (): ClassState => ClassState.open(':memory:', { make: true })

describe('a state', () => {
  it.each([
    ['has tables of a different program', 'CREATE TABLE own (a)'],
    ['has the id of a different program', 'PRAGMA application_id = 7'],
    ['has the version of a different program', 'PRAGMA user_version = 1'],
    ['is from a newer Peerlab', `PRAGMA application_id = ${0x504c636c}; PRAGMA user_version = 2`],
  ])('is refused if it does not exist, or %s', (_, statement) => {
    const path = join(out, stateFile)
    expect(() => ClassState.open(path)).toThrow('There is no graded class')
    const database = new DatabaseSync(path)
    database.exec(statement)
    database.close()
    expect(() => ClassState.open(path, { make: true })).toThrow(/sqlite was not made by this version of Peerlab\.$/)
  })

  it('replaces all hand-ins or none, and forgets only the results of those that are gone', () => {
    const state = inMemory()
    const graded = { digest: 'a', report: reportOf(gossip, []) }
    const [ann, bob] = [handInOf('ann'), handInOf('bob')]
    state.setHandIns([bob, ann])
    state.setResults(['ann', 'bob'].map((submission) => ({ submission, ...graded })))
    expect(() => state.setHandIns([bob, bob])).toThrow('UNIQUE')
    expect(state.handIns).toEqual([ann, bob])
    state.setHandIns([bob])
    expect(['ann', 'bob'].map((name) => state.result(name, gossip.id))).toEqual([undefined, graded])
    state.close()
    state.close()
    expect(() => state.terms).toThrow('not open')
  })

  it.each([
    ['missing', 'the grader could not judge it: no memory', false],
    ['failed', 'the grader could not judge it: no memory', true],
    ['missing', 'there is no file', true],
  ] as const)('of an older version has no result if the grader failed: %s, %s', (status, message, isKept) => {
    const state = inMemory()
    state.setResult('ann', gossip.id, { digest: 'a', report: reportOf(gossip, [{ task: 'spread', status, message }]) })
    expect(state.result('ann', gossip.id) !== undefined).toBe(isKept)
    state.close()
  })
})

describe('remembered options', () => {
  type Options = Omit<GradingRequest, 'submissions'>

  /** Keeps these terms, and returns the options that a command then has. */
  function after(terms?: Partial<ClassTerms>): (typed: Partial<GradingRequest>) => Options {
    const state = ClassState.open(join(out, stateFile), { make: true })
    if (terms !== undefined) state.terms = termsOf(terms)
    state.close()
    return (typed) => {
      const { request, remarks } = withRemembered({ submissions: 'all', out, ...typed })
      const { submissions: _, out: __, ...options } = request
      expect(remarks).toHaveLength(Object.keys(options).some((name) => !(name in typed)) ? 1 : 0)
      return options
    }
  }

  it('come back unless they are replaced or ended, and the parts of an option go with it', () => {
    const ofRoster = { roster: resolve('a.csv'), columns: 'id=No', encoding: 'latin1', dateOrder: 'day-first' }
    const ofLate = { late: '10%/day', lateMax: '50%' }
    const others = { key: resolve('key'), labs: 'gossip', timeZone: 'UTC', due: '2026-11-30' }
    const all = { ...ofRoster, ...ofLate, ...others }
    const asked = rememberedOf({ submissions: 'all', ...all, key: 'key', roster: 'a.csv', jobs: '2', anyway: true })
    expect(rememberedOf({ submissions: 'all' })).toStrictEqual({ submissions: resolve('all') })
    const options = after({ asked })
    expect(options({})).toEqual(all)
    expect(options(all)).toEqual(all)
    expect(options({ roster: 'a.csv', late: '10%/day' })).toEqual({ ...all, roster: 'a.csv' })
    expect(options({ roster: 'b.csv' })).toEqual({ roster: 'b.csv', ...ofLate, ...others })
    expect(options({ late: '5%/day' })).toEqual({ ...ofRoster, late: '5%/day', ...others })
    expect(options({ roster: 'none', late: 'none' })).toEqual(others)
    expect(options({ submissions: 'other', anyway: true })).toEqual({ ...all, anyway: true })
    const other = { submissions: 'other', due: 'none', late: 'none', roster: 'none' }
    expect(refusalOf(() => options(other))).toMatch(/other submissions\.\nSay it again, or: --key none$/)
    expect(refusalOf(() => options({ submissions: 'other' }))).toMatch(
      /\nSay them again, or: --due none --late none --roster/,
    )
  })

  it('are none if the class was never graded, or was graded without options', () => {
    expect(after()({ due: 'none' })).toEqual({})
    expect(after({})({})).toEqual({})
  })

  it('of the first release are rebuilt from its terms, except for the names of files', () => {
    const options = after({ due: 0, late: { share: 0.07, unit: 3_600_000, most: 0.5 }, roster: [] })
    expect(options({ anyway: true })).toEqual({
      ...{ anyway: true, due: '1970-01-01T00:00:00.000Z', late: '7%/hour', lateMax: '50%' },
    })
  })
})
