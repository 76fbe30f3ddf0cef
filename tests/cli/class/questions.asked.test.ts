/** What the instructor is asked about open marks, and which marks wait for the answer. */
import { expect, it } from 'vitest'
import type { Mark } from '../../../cli/class/marks/mark.ts'
import { marksOf } from '../../../cli/class/marks/marks.ts'
import type { Stranger } from '../../../cli/class/marks/ownership.ts'
import { askOpen } from '../../../cli/class/questions.ts'
import { listening } from '../support/class.ts'
import { handInOf, markOf, range, studentOf, termsOf } from '../support/class-data.ts'

function asked(all: Mark[], strangers: Stranger[] = [], codeBefore?: number) {
  const { context, said } = listening()
  process.exitCode = codeBefore
  askOpen(context.out, { all, strangers, counted: [] }, { folder: 'marks', anyway: false })
  const code = process.exitCode
  process.exitCode = undefined
  return { lines: said().split('\n').slice(0, -1), code }
}

const parts = [1, null].map((score, i) => ({ lab: `lab-${i}`, points: score, score, max: 1, isGraded: false }))
const open = (id: string, more: Partial<Mark> = {}): Mark => markOf(id, { question: 'which file?', parts, ...more })
const starting = (...starts: string[]): unknown[] =>
  starts.map((start) => expect.stringMatching(`^${start}`) as unknown)

it('a question ends the command with 1, unless something worse happened', () => {
  expect(asked([markOf('ann')])).toEqual({ lines: [], code: undefined })
  expect(asked([open('ann')]).code).toBe(1)
  expect(asked([open('ann')], [], 3).code).toBe(3)
})

it('each open thing has a line, and only the first of each kind has an example', () => {
  const strangers = [
    { name: 'x', perhaps: [] },
    { name: 'y', perhaps: [studentOf('ann'), studentOf('bob')] },
  ]
  expect(asked([markOf('ann')], strangers).lines).toEqual(
    starting(
      'Something is not clear',
      '  "x": nobody',
      '  "y": it may be of ann or bob$',
      'Write .* whose it is.*: x$',
      'Then',
    ),
  )
  const named = open('cem', { submission: null, student: studentOf('cem', { submission: 'c' }) })
  expect(asked([open('ann', { submission: null }), named, open('dan')]).lines).toEqual(
    starting(
      '3 students have no mark',
      '  cem: which',
      '  dan: which',
      'Write .* folder/file.ts',
      '  npx peerlab class set cem lab-1 0 ',
      'Then',
    ),
  )
  expect(asked([open('dan')]).lines.join('\n')).toMatch(/^1 student has no mark[^]* dan\/file\.ts/)
})

it('twenty open marks are listed, and the others are counted', () => {
  const listed = (count: number) => asked(range(count).map((i) => open(`s${i}`))).lines.slice(1, -3)
  expect(listed(20)).toHaveLength(20)
  expect(listed(22)).toEqual([...listed(20), '  and 2 more'])
})

it('a submission that may belong to two students keeps only their marks open, and only if they have no work', () => {
  const roster = [...['ann', 'bob', 'cem'].map((id) => studentOf(id)), studentOf('dan', { submission: 'd' })]
  const terms = termsOf({
    roster,
    owners: [
      ['b', ['bob']],
      ['d', ['dan']],
    ],
    unsure: [['x', ['ann', 'bob']]],
  })
  const handIns = [handInOf('b'), handInOf('x'), handInOf('d', { missing: 'untouched' })]
  const { all, counted } = marksOf({ terms, handIns, report: () => undefined, maxOf: () => 1 })
  expect(all.map(({ question }) => question)).toEqual([
    expect.stringMatching(/whose this is: x$/),
    undefined,
    undefined,
    undefined,
  ])
  expect(counted).toEqual(['b'])
  expect(all.map(({ parts: [part] }) => part!.isGraded)).toEqual([false, true, false, false])
})
