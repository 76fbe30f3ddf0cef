import { expect, test } from 'vitest'
import { holdsTimeOf } from '../../../../cli/class/history/time-claims.ts'
import { labSubmissionOf } from '../../support/class-data.ts'

const uploadOf = (files, fields = {}) =>
  labSubmissionOf('ann', {
    files: Object.entries(files).map(([path, text]) => ({ path, text })),
    firstSubmitted: { at: 1000, from: 'roster' },
    ...fields,
  })

test.each([
  ['keeps its time if we now find its helper', 'helper', false],
  ['needs its own time if it has new code', 'a later helper', true],
])('an upload that is read again %s', (_, text, isTaken) => {
  const stored = { 'gossip.ts': 'main', 'util.ts': 'helper' }
  expect(holdsTimeOf(uploadOf(stored), uploadOf({ ...stored, 'lib/util.ts': text }))).toBe(isTaken)
})

test.each([
  ['keeps its time if the helper was already there', 1500, false],
  ['needs its own time if the helper is newer than our first read', 2500, true],
])('an upload with a helper that we had skipped %s', (_, writtenAtMs, isTaken) => {
  const stored = uploadOf({ 'gossip.ts': 'main' }, { skipped: ['util.ts'], receipt: { readAt: 2000 } })
  const shown = uploadOf(
    { 'gossip.ts': 'main', 'util.ts': 'helper' },
    { writtenAt: new Date(writtenAtMs).toISOString() },
  )
  expect(holdsTimeOf(stored, shown)).toBe(isTaken)
})
