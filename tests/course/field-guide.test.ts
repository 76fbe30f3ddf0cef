import { expect, test } from 'vitest'
import { systems } from '../../course/field-guide/index.ts'
import { matchesSearch } from '../../course/field-guide/system.ts'

test('every system has a unique ID, a dated status, and at least one source', () => {
  expect(new Set(systems.map(({ id }) => id)).size).toBe(systems.length)
  for (const { id, status, sources } of systems) {
    expect.soft(status.month, id).toMatch(/^20\d\d-(?:0[1-9]|1[0-2])$/)
    expect.soft(sources.every(({ url }) => URL.canParse(url)) && sources.length > 0, id).toBe(true)
  }
})

test('search matches any descriptive field case-insensitively, but not source URLs', () => {
  for (const system of systems) {
    const { id: _id, status, sources, run: _run, code: _code, ...texts } = system
    for (const text of [...Object.values(texts), status.text]) {
      expect(matchesSearch(system, ` ${text.toUpperCase()} `), text).toBe(true)
    }
    expect(matchesSearch(system, sources[0]!.url)).toBe(false)
  }
})
