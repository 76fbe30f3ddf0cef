import { expect, test } from 'vitest'
import { holdsTimeOf } from '../../../../cli/class/history/time-claims.ts'
import { labSubmissionOf } from '../../support/class-data.ts'

const uploadOf = (files) =>
  labSubmissionOf('ann', {
    files: Object.entries(files).map(([path, text]) => ({ path, text })),
    firstSubmitted: { at: 1000, from: 'roster' },
  })

test.each([
  ['keeps its time if we now find its helper', 'helper', false],
  ['needs its own time if it has new code', 'a later helper', true],
])('an upload that is read again %s', (_, text, isTaken) => {
  const stored = { 'gossip.ts': 'main', 'util.ts': 'helper' }
  expect(holdsTimeOf(uploadOf(stored), uploadOf({ ...stored, 'lib/util.ts': text }))).toBe(isTaken)
})
