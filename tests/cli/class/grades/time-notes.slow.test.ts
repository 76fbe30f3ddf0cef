import { expect, test } from 'vitest'
import { ClassRuns } from '../../support/class-runs.ts'
import { gossipWith } from '../../support/graded-class.ts'

const options = { due: '2026-11-30', late: '10%/day' }
const datedOn = (day: number) => ({ text: gossipWith('deliver'), time: Date.UTC(2026, 10, day) })

test.each([
  ['lists', '2026-11-29', '"cem" counts as submitted at 2026-12-02 00:00 UTC, which is only a file date', true],
  ['only names', '', 'Late by a file date: cem.', false],
])('%s a student who is late by a file date, if the roster has the time %j', async (_, time, text, isListed) => {
  const runs = new ClassRuns(`id,handed_in\nann,${time}\nbob,\ncem,\n`)
  const files = { 'ann/gossip.ts': datedOn(29), 'bob/gossip.ts': datedOn(29), 'cem/gossip.ts': datedOn(32) }
  const { output } = await runs.grade('week', files, { ...options, timeZone: 'UTC' })
  expect(output).toContain(text)
  expect(output.includes('review 1 grade')).toBe(isListed)
})
