import { expect, test } from 'vitest'
import { contentHash } from '../../../../cli/class/submissions/lab-submission.ts'
import { arrangeVersions } from '../../../../cli/class/submissions/versions.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'

const version = (text, rest = {}) => ({
  submission: 'ann',
  lab: '03-gossip',
  files: [{ path: 'gossip.ts', text }],
  ...rest,
})
const at = (seconds) => new Date(seconds * 1000).toISOString()
const findNewest = (...versions) =>
  arrangeVersions(versions).find(({ supersededBy }) => supersededBy === undefined).files[0].text

test.each([
  [
    'an earlier upload loses, whatever its file says',
    { handedInAt: at(2), writtenAt: at(0) },
    { handedInAt: at(1), writtenAt: at(99) },
    'a',
  ],
  [
    'a later upload wins, whatever its file says',
    { handedInAt: at(1), writtenAt: at(99) },
    { handedInAt: at(2), writtenAt: at(0) },
    'b',
  ],
  [
    'file times break a tie between uploads',
    { handedInAt: at(1), writtenAt: at(61) },
    { handedInAt: at(1), writtenAt: at(0) },
    'a',
  ],
  ['file times a minute apart prove nothing', { writtenAt: at(60) }, { writtenAt: at(0) }, 'b'],
  [
    'an older file wins if it beat the stored one',
    { writtenAt: at(99) },
    { writtenAt: at(0), alternatives: [contentHash(version('a'))] },
    'b',
  ],
  ['anything replaces unreadable work', { trouble: 'too big', handedInAt: at(2) }, { handedInAt: at(1) }, 'b'],
  ['readable work replaces an undecided choice', { undecided: 'crash', handedInAt: at(2) }, { handedInAt: at(1) }, 'b'],
  ["unreadable work doesn't", { undecided: 'crash' }, { trouble: 'too big' }, 'a'],
  ['an ambiguous upload keeps the stored work', {}, { missing: 'unclear', trouble: 'two files' }, 'a'],
  ['so does an untouched starter', {}, { missing: 'untouched', trouble: 'starter' }, 'a'],
])('%s', (_, stored, downloaded, newest) => {
  expect(findNewest(version('a', stored), version('b', downloaded))).toBe(newest)
})

test("a starter that was stored as work isn't kept", () => {
  const stored = version(starterText(findManifest('03-gossip'), 'gossip.ts'))
  expect(findNewest(stored, version('b', { missing: 'untouched' }))).toBe('b')
})

test("a losing download's possible work is listed once, after the stored version's", () => {
  const download = version('b', { trouble: 'too big', skipped: ['a PDF'] })
  const [{ skipped }] = arrangeVersions([version('a', { skipped: ['a RAR'] }), download, download])
  expect(skipped).toEqual(['a RAR', 'in a later download, too big', 'in a later download, a PDF'])
})

test.each([
  [{ writtenAt: at(99) }, { writtenAt: at(0) }, 'stored'],
  [{ writtenAt: at(0) }, { writtenAt: at(99) }, 'downloaded'],
  [{}, { trouble: 'too big' }, 'stored'],
  [{ trouble: 'too big', writtenAt: at(99) }, { writtenAt: at(0) }, 'downloaded'],
])('of the challenges %j and %j, the %s one counts', (before, after, expected) => {
  const stored = version('a', { challenge: version('stored', before) })
  const [{ files, challenge }] = arrangeVersions([
    stored,
    version('b', { missing: 'absent', challenge: version('downloaded', after) }),
  ])
  expect([files[0].text, challenge.files[0].text]).toEqual(['a', expected])
})
