import { expect, test } from 'vitest'
import { hasTakenTime, holdsTimeOf } from '../../../../cli/class/history/time-claims.ts'
import { contentHash } from '../../../../cli/class/submissions/lab-submission.ts'
import { labSubmissionOf } from '../../support/class-data.ts'

const uploadOf = (files, fields = {}) =>
  labSubmissionOf('ann', {
    files: Object.entries(files).map(([path, text]) => ({ path, text })),
    firstSubmitted: { at: 1000, from: 'roster' },
    ...fields,
  })

const stored = { 'gossip.ts': 'main', 'helper.ts': 'helper' }

test.each([
  ['adds', { ...stored, 'util.ts': 'helper' }],
  ['deletes', { 'gossip.ts': 'main' }],
  ['renames', { 'gossip.ts': 'main', 'util.ts': 'helper' }],
])('a resubmission that %s a file needs its own time', (_, files) => {
  expect(holdsTimeOf(uploadOf(stored), uploadOf(files))).toBe(true)
})

test("the platform's ID proves that an upload had a helper that its hash doesn't cover", () => {
  const holder = uploadOf(stored, { platformId: '7' })
  const unrepaired = { '03-gossip': { hash: contentHash(holder), hasHelpers: false } }
  const shown = (platformId) => uploadOf({ ...stored, 'util.ts': 'util' }, { unrepaired, platformId })
  expect(['7', '8'].map((id) => holdsTimeOf(holder, shown(id)))).toEqual([false, true])
})

test("a helper that may be late doesn't go back to the earlier time when newer code arrives", () => {
  const firstSubmitted = { at: 1000, from: 'roster', former: { at: 500, from: 'roster' }, inheritedAt: 500 }
  expect(hasTakenTime(uploadOf({ 'gossip.ts': 'newer' }), [uploadOf(stored, { firstSubmitted })])).toBe(true)
})
