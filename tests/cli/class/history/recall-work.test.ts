import { expect, it } from 'vitest'
import { recallWork } from '../../../../cli/class/history/recall-work.ts'
import { labSubmissionOf, studentOf } from '../../support/class-data.ts'

const roster = ['ann', 'bob'].map((id) => studentOf(id))

/** Parses a version such as `ann-2 x 5 files`: the upload, named after its owner, its code, its time, and the time's source. */
function version(text: string, fields = {}) {
  const [name, code, at, from = 'roster'] = text.split(' ')
  return labSubmissionOf(name, {
    files: [{ path: 'gossip.ts', text: code }],
    owners: roster.filter(({ id }) => name.startsWith(id)),
    firstSubmitted: { at: Number(at), from },
    writtenAt: at,
    download: 'week',
    ...fields,
  })
}

function recall(stored, listed, isFromEarlierDownload = () => false): string[] {
  const parse = (each) => (typeof each === 'string' ? version(each) : each)
  const all = recallWork(listed.map(parse), { stored: stored.map(parse), isFromEarlierDownload, roster })
  return all.map(({ submission, files, firstSubmitted }) => `${submission} ${files[0].text} ${firstSubmitted.at}`)
}

it.each([
  ['a corrected time', ['ann x 1'], ['ann x 5']],
  ['a corrected time in a renamed download', ['ann x 1'], [version('ann-2 x 5', { download: 'moved' })]],
  ['swapped uploads', ['ann x 1', 'bob y 2'], ['ann y 2', 'bob x 1']],
  ['an upload that was misnamed', ['ann x 1', 'ann-2 y 2', 'bob z 3'], ['ann x 1', 'bob z 3', 'bob-2 y 2']],
  ['an unmatched upload that was deleted', ['ann x 1', 'eve y 2'], ['ann x 1']],
])('takes %s from the files', (_, stored, listed) => {
  expect(recall(stored, listed)).toEqual(recall([], listed))
})

it.each([
  ['a version that was overwritten', ['ann x 1'], ['ann y 5'], ['ann x 1', 'ann y 5']],
  ['work that another student has copied', ['ann x 1', 'ann-2 y 1'], ['bob x 5'], ['ann x 1', 'ann-2 y 1', 'bob x 5']],
  [
    "an unmatched upload in a download that's gone",
    [version('eve y 2', { download: 'old' })],
    ['ann x 5'],
    ['eve y 2', 'ann x 5'],
  ],
  [
    "a file's first date",
    ['ann x 1 files', 'bob x 3 files'],
    ['ann x 5 files', 'bob x 5 files'],
    ['ann x 1', 'bob x 3'],
  ],
  ['a time whose row is gone', ['ann x 5'], ['ann x 1 files'], ['ann x 5']],
  [
    'the time of a lab that was submitted again with another',
    [version('ann x 1', { upload: { first: 'x', second: '' } })],
    [version('ann x 5', { upload: { first: 'x', second: 'y' } })],
    ['ann x 1', 'ann x 5'],
  ],
  [
    'an overwritten version that another student submits',
    [version('ann x 1', { isArchived: true }), 'ann y 2'],
    ['ann y 2', 'bob x 5'],
    ['ann x 1', 'ann y 2', 'bob x 5'],
  ],
])('keeps %s', (_, stored, listed, expected) => {
  expect(recall(stored, listed)).toEqual(expected)
})

const undated = (text: string) => version(text, { writtenAt: undefined })

it.each([
  ['the files have no dates', [undated('ann x 1'), undated('bob y 2')], undated('bob x 5')],
  ['all files have the same date', ['ann x 1', 'bob y 1'], version('bob x 5', { writtenAt: '1' })],
])('keeps work that has gone when another student submits its code, and %s', (_, stored, copy) => {
  expect(recall(stored, [copy])).toEqual(['ann x 1', expect.stringMatching(/^bob y/), 'bob x 5'])
})

it.each([{}, { isArchived: true }])('disputes stored work with %j if it was swapped and has new dates', (fields) => {
  const stored = ['ann x 1', 'bob y 2'].map((text) => version(text, fields))
  const all = recallWork([version('ann y 3'), version('bob x 4')], { stored, roster })
  expect(all.filter(({ isDisputed }) => isDisputed)).toMatchObject(stored)
})

it.each([
  ['her only upload has gone', [version('ann x 5')], ['bob z 1'], [3]],
  ['she has a newer upload', [version('ann x 5')], ['ann y 3'], [5]],
  ['she had two versions', [version('ann x 1'), version('ann y 5')], ['bob z 1'], [1, 5]],
  ['her upload was in another download', [version('ann x 5', { download: 'old' })], ['bob z 1'], [5]],
  ['the platform dated her upload', [version('ann x 5', { handedInAt: '5' })], ['bob z 1'], [5]],
])("applies the roster's time only to work that it must be about, when %s", (_, stored, listed, times) => {
  const work = listed.map((text) => version(text))
  const all = recallWork(work, { stored, roster: [{ ...roster[0], handedIn: 3 }, roster[1]] })
  expect(all.filter(({ isArchived }) => isArchived).map(({ firstSubmitted }) => firstSubmitted.at)).toEqual(times)
})

it("doesn't date one download's copy with a time that the other's roster has corrected", () => {
  expect(recall(['ann x 1'], ['ann x 9 files', 'ann x 5'])).toEqual(['ann x 9', 'ann x 5'])
})

it('keeps the time of a download that is part of the assignment, but is not read again', () => {
  expect(recall(['ann x 1'], ['ann x 5'], () => true)).toEqual(['ann x 1', 'ann x 5'])
})
