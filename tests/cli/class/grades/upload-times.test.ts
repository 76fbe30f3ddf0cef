import { describe, expect, it } from 'vitest'
import { findOwnership, type Ownership } from '../../../../cli/class/grades/ownership.ts'
import { labTimes, newestFirst, submissionTimes } from '../../../../cli/class/grades/upload-times.ts'
import type { Student } from '../../../../cli/class/roster/student.ts'
import type { LabSubmission } from '../../../../cli/class/submissions/lab-submission.ts'
import { labSubmissionOf, studentOf } from '../../support/class-data.ts'

const uploaded = (name: string, at: number, fields = {}) =>
  labSubmissionOf(name, { handedInAt: new Date(at).toISOString(), ...fields })
const written = (name: string, at: number, fields = {}) =>
  labSubmissionOf(name, { writtenAt: new Date(at).toISOString(), ...fields })

type Rows = { ann?: Partial<Student>; bob?: Partial<Student> }

/** Each upload belongs to the students whose IDs are in its name. */
function assign(uploads: LabSubmission[], { ann, bob }: Rows = {}): Ownership {
  const names = uploads.map(({ submission }) => submission)
  const owners = names.map((name) => [name, name.match(/ann|bob/g) ?? []] as const)
  return findOwnership({ owners }, names, [studentOf('ann', ann), studentOf('bob', bob)])
}

describe('newestFirst', () => {
  function findNewest(first: LabSubmission, second: LabSubmission, rows?: Rows): string {
    const compare = newestFirst([first, second], assign([first, second], rows))
    return [first.submission, second.submission].sort(compare)[0]!
  }

  // The fallback would choose "ann b", by its name.
  it.each([
    ['platform times 1 ms apart', uploaded('ann a', 2), uploaded('ann b', 1)],
    ['file dates a minute apart', written('ann a', 60_001), written('ann b', 1)],
  ])('goes by %s', (_, first, second) => {
    expect(findNewest(first, second)).toBe('ann a')
  })

  // The fallback would choose the first, by its date.
  it.each([
    ['ann-2', 'ann-10', 'ann-10'],
    ['ann', 'ann (1).ZIP', 'ann (1).ZIP'],
    ['ann(9)', 'ann (10)', 'ann (10)'],
    ['ann (1) lab', 'ann (1) lab (1)', 'ann (1) lab (1)'],
    ['ann-1-2', 'ann-2-1', 'ann-1-2'],
    ['ann-1', 'ann-2-final', 'ann-1'],
    ['ann-1', 'ann-2(0)(1)', 'ann-1'],
  ])('if the file dates of "%s" and "%s" are under a minute apart, takes "%s"', (first, second, newest) => {
    expect(findNewest(written(first, 60_000), written(second, 1))).toBe(newest)
  })

  it("prefers the upload that the roster selects to the same student's newer one", () => {
    expect(findNewest(uploaded('ann', 1), uploaded('ann+bob', 2), { ann: { submission: 'ann' } })).toBe('ann')
  })

  it("orders two students' uploads by their roster times, and uses a selection only to break a tie", () => {
    const ann = { submission: 'ann', handedIn: 5 }
    expect(findNewest(uploaded('ann', 2), uploaded('bob', 1), { ann, bob: { handedIn: 6 } })).toBe('bob')
    expect(findNewest(uploaded('ann', 1), uploaded('bob', 2), { ann, bob: { handedIn: 5 } })).toBe('ann')
  })
})

it("newestFirst() falls back to the time and then the name if the uploads' order is unclear", () => {
  const uploads = [written('ann b', 1), labSubmissionOf('ann d'), written('ann a', 2), written('ann c', 1)]
  const names = uploads.map(({ submission }) => submission)
  expect(names.sort(newestFirst(uploads, assign(uploads)))).toEqual(['ann a', 'ann c', 'ann b', 'ann d'])
})

it("submissionTimes() gives each student's roster time to their own upload, even if its files are newer", () => {
  const uploads = [written('ann a', 9), written('ann b', 9), written('bob', 9), written('nobody', 9)]
  const ownership = assign(uploads, { ann: { handedIn: 1, submission: 'ann a' }, bob: { handedIn: 2 } })
  expect(Object.fromEntries(submissionTimes(uploads, ownership))).toEqual({
    'ann a': { at: 1, from: 'roster' },
    'ann b': { at: 9, from: 'files' },
    bob: { at: 2, from: 'roster' },
    nobody: { at: 9, from: 'files' },
  })
})

describe('labTimes', () => {
  const listTimes = (uploads: LabSubmission[], rows?: Rows) =>
    uploads.map(labTimes(uploads, assign(uploads, rows))).map(({ at }) => at)
  const files = [{ path: 'gossip.ts', text: 'same code' }]
  const recordedAt = (at: number | null) => ({ files, firstSubmitted: { at, from: 'platform' } })

  it('dates resubmitted code by its earliest known submission', () => {
    const copies = [3, null, 2, 4].map((at, i) => uploaded(`ann ${i}`, 9, recordedAt(at)))
    expect(listTimes([...copies, uploaded('ann again', 9, { files })])).toEqual([2, 2, 2, 2, 2])
  })

  it.each([
    ['another student', uploaded('bob', 9, { files })],
    ['another lab', uploaded('ann again', 9, { files, lab: 'other' })],
    ['changed code', uploaded('ann again', 9)],
  ])("doesn't give an earlier submission's time to %s", (_, upload) => {
    expect(listTimes([uploaded('ann', 5, recordedAt(1)), upload])).toEqual([1, 9])
  })

  it.each([
    ['file dates', written],
    ['platform times', uploaded],
  ])('uses the %s of each lab, or the latest for a lab that has none', (_, date) => {
    const labs = [date('ann', 1), date('ann', 2, { lab: 'b' }), labSubmissionOf('ann', { lab: 'c' })]
    expect(listTimes(labs)).toEqual([1, 2, 2])
  })
})
