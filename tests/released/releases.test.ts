import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readSources } from './releases.ts'

test("every release's TypeScript is in the archive (if not, run tests/released/write-code.ts)", () => {
  expect(globSync('*/**/*.ts', { cwd: import.meta.dirname })).toEqual([])
})

test("a release has the earlier releases' files, unless it replaced them", () => {
  const submitted = readSources('1ec9040', 'class-in/ann')['gossip.ts']
  const solutions = ['1ec9040', 'ebacf80', '991f7a0'].map((each) => readSources(each, 'solutions/03-gossip'))
  expect(solutions[0]).toEqual({ 'gossip.ts': submitted })
  expect(solutions[1]).not.toEqual(solutions[0])
  expect(solutions[2]).toEqual(solutions[1])
})
