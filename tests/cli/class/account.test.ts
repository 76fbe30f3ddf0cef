/** Before it judges, the command says what it found. It has no line for what did not happen. */
import { expect, it } from 'vitest'
import { accountOf } from '../../../cli/class/account.ts'
import { countLabs } from '../../../cli/class/counted-labs.ts'
import type { Facts } from '../../../cli/class/facts.ts'
import type { Mark } from '../../../cli/class/marks/mark.ts'
import type { HandIn } from '../../../cli/class/submissions/hand-in.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { handInOf, markOf, range, studentOf, termsOf } from '../support/class-data.ts'

const marksOf = (...all: Mark[]): Facts['marks'] => ({ all, strangers: [], counted: [] })
const workersOf = (counts: { [lab: string]: number }) => ({
  manifests: [],
  workers: new Map(Object.entries(counts)),
  unclear: [],
})

const account = (facts: Partial<Facts>): string[] =>
  accountOf({
    ...termsOf({ submissions: ['ann'] }),
    ...{ handIns: [handInOf('ann')], marks: marksOf(markOf('ann')), counted: workersOf({ '03-gossip': 1 }) },
    ...{ isNamed: true, notRead: [], notStudents: [], remarks: [], withoutZone: 0, lacksZone: false, ...facts },
  })

/** The lines after the two that every account has. */
const extra = (facts: Partial<Facts>): string[] => account(facts).slice(2)

it('an account counts submissions, students, and the work for each lab', () => {
  expect(account({})).toEqual([
    '1 submission, and no roster: each counts as one student.',
    'Changed work was found for 03-gossip (1 student).',
  ])
  const marks = marksOf(markOf('ann'), markOf('bob', { submission: null }), markOf('cem'))
  const roster = ['ann', 'bob', 'cem'].map((id) => studentOf(id))
  expect(account({ roster, marks, isNamed: false, counted: workersOf({ a: 2, b: 0 }) })).toEqual([
    '2 of 3 students have a submission.',
    expect.stringContaining('a (2 students), b (nobody). No other lab counts.'),
    'Missing: bob.',
  ])
})

it.each<[Partial<Facts>, RegExp]>([
  [{ marks: { ...marksOf(), strangers: [{ name: 'x', perhaps: [] }] } }, /without a student: x\.$/],
  [{ notStudents: ['x', 'y'] }, /not graded: x, y\.$/],
  [{ notRead: ['x.ts'] }, /no submission: x\.ts\.$/],
  [{ remarks: ['As read.'] }, /^As read\.$/],
  [{ withoutZone: 2, due: 0 }, /^2 moments in the roster have no time zone/],
  [{ handIns: [handInOf('ann', { remarks: ['renamed'] })] }, /^ann, 03-gossip: renamed\.$/],
])('%j adds one line', (facts, line) => {
  expect(extra(facts)).toEqual([expect.stringMatching(line)])
})

it('times are mentioned only if there is a deadline', () => {
  const byFiles = (...late: number[]) =>
    marksOf(markOf('bob', { late: 1 }), ...late.map((by) => markOf('ann', { handedInFrom: 'files', late: by })))
  expect(extra({ marks: byFiles(1), withoutZone: 2 })).toEqual([])
  expect(extra({ marks: byFiles(), due: 0 })).toEqual([])
  expect(extra({ marks: byFiles(0, 0, 1), due: 0 })).toEqual(['3 hand-in times come from the dates of files, 1 late.'])
  expect(extra({ marks: byFiles(1, 1), due: 0 })).toEqual([expect.stringMatching(/, all late\.$/)])
})

it('a reason for no points is named once per lab, for the submissions that count and are not open', () => {
  const trouble = 'too large'
  const handIns = [
    ...[handInOf('ann', { trouble }), handInOf('bob', { trouble, missing: 'untouched' }), handInOf('old', { trouble })],
    ...[handInOf('cem', { trouble, missing: 'absent' }), handInOf('ann', { trouble, lab: 'next' })],
  ]
  expect(
    extra({ labs: ['03-gossip', 'next'], handIns, marks: marksOf(...['ann', 'bob', 'cem'].map((id) => markOf(id))) }),
  ).toEqual(['03-gossip: nothing to grade from ann, bob: too large.', 'next: nothing to grade from ann: too large.'])
})

it('at most eight remarks are shown, and the others are counted', () => {
  const shown = (count: number) => extra({ handIns: [handInOf('ann', { remarks: range(count).map(String) })] })
  expect(shown(8)).toHaveLength(8)
  expect(shown(10)).toEqual([...shown(8), '2 more remarks of this kind are in the reports.'])
})

it.each<[work: { [lab: string]: string }, isNamed: boolean, workers: { [lab: string]: number }, unclear: string[]]>([
  [{}, false, { '00-hello': 0, '03-gossip': 0 }, []],
  [{ '03-gossip': 'a a b' }, false, { '03-gossip': 2 }, []],
  [{ '03-gossip': 'a b' }, true, { '00-hello': 0, '03-gossip': 2 }, []],
  [{ '00-hello': 'a', '03-gossip': 'a b' }, false, { '00-hello': 1, '03-gossip': 2 }, ['00-hello']],
  [{ '00-hello': 'a+b', '03-gossip': 'a b c' }, false, { '00-hello': 2, '03-gossip': 3 }, []],
])(
  'labs count by their students, and those of at most half are unclear: %j, named: %s',
  (work, isNamed, workers, unclear) => {
    const handIns: HandIn[] = Object.entries(work).flatMap(([lab, names]) =>
      names.split(' ').map((name) => handInOf(name, { lab })),
    )
    const counted = countLabs([...handIns, handInOf('z', { lab: '00-hello', missing: 'untouched' })], {
      ...{ asked: ['hello', 'gossip'].map(findManifest), isNamed },
      ownersOf: (submission) => submission.split('+'),
    })
    expect(Object.fromEntries(counted.workers)).toEqual(workers)
    expect(counted.unclear).toEqual(unclear)
    expect(counted.manifests.map(({ id }) => id)).toEqual(Object.keys(workers))
  },
)
