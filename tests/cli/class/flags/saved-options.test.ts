import { relative, resolve } from 'node:path'
import { expect, it } from 'vitest'
import { optionsToSave, withSavedOptions } from '../../../../cli/class/flags/saved-options.ts'
import { errorTextOf } from '../../support/class-data.ts'

/** Returns a function that resolves the options of a later command. */
function after(saved) {
  return (cliOptions) => {
    const { request, messages } = withSavedOptions({ submissions: 'all', out: 'grades', ...cliOptions }, saved)
    const { submissions: _, out: __, ...options } = request
    expect(messages).toHaveLength(Object.keys(options).some((name) => !(name in cliOptions)) ? 1 : 0)
    return options
  }
}

it('saved options are restored unless replaced or cleared, and dropping an option also drops those that depend on it', () => {
  const ofRoster = { roster: resolve('a.csv'), columns: 'id=No', encoding: 'latin1', dateOrder: 'day-first' }
  const ofLate = { late: '10%/day', lateMax: '50%' }
  const others = { key: import.meta.filename, labs: 'gossip', timeZone: 'UTC', due: '2026-11-30' }
  const all = { ...ofRoster, ...ofLate, ...others }
  const savedOptions = optionsToSave({
    submissions: 'all',
    ...all,
    key: relative('.', import.meta.filename),
    roster: 'a.csv',
    jobs: '2',
    anyway: true,
  })
  expect(optionsToSave({ submissions: 'all' })).toStrictEqual({ submissions: resolve('all') })
  const options = after(savedOptions)
  expect(options({})).toEqual(all)
  expect(options(all)).toEqual(all)
  expect(options({ roster: 'a.csv', late: '10%/day' })).toEqual({ ...all, roster: 'a.csv' })
  expect(options({ roster: 'b.csv' })).toEqual({ ...all, roster: 'b.csv' })
  expect(options({ late: '5%/day' })).toEqual({ ...all, late: '5%/day' })
  expect(options({ roster: 'none', late: 'none' })).toEqual(others)
  expect(options({ submissions: 'other', anyway: true })).toEqual({ ...all, anyway: true })
  const other = { submissions: 'other', due: 'none', late: 'none', roster: 'none' }
  expect(errorTextOf(() => options(other))).toMatch(
    /different download\.\nRepeat that option, or clear it with --key none\.$/,
  )
  expect(errorTextOf(() => options({ submissions: 'other' }))).toMatch(
    /\nRepeat those options, or clear them with --due none --late none --roster/,
  )
})

it('has no options to restore if the class was never graded or was graded without any', () => {
  expect(after(undefined)({ due: 'none' })).toEqual({})
  expect(after({})({})).toEqual({})
})

it("doesn't restore an option whose value is unknown", () => {
  expect(after({ due: '2026-11-30', roster: '' })({ anyway: true })).toEqual({ anyway: true, due: '2026-11-30' })
})
