import { expect, it } from 'vitest'
import { questionsIn } from '../../support/class-runs.ts'
import { gradescope, onTime, strong, WeekRuns } from '../../support/week-runs.ts'

const teams = 'id,group\nann,red\nbob,red\ncem,blue\ndan,blue\neve,'
const canvas =
  'Student,ID,SIS User ID,Section\nPoints Possible,,,\nAnn Ash,101,ann,A\nBob Birch,102,bob,A\nCem Cedar,103,cem,A'

/** Returns the students and uploads that the questions name. */
async function asked(...week: Parameters<WeekRuns['week']>): Promise<string[]> {
  return questionsIn(await new WeekRuns().week(...week)).flatMap(({ items }) => items)
}

const forEach = (names: string[], text: string): string[] => names.map((name) => `${name}: ${text}`)
const red = ['Ann Ash (101)', 'Bob Birch (102)']
const everyone = [...red, 'Cem Cedar (103)']

it.each([
  ['blue_102_7_gossip.ts', forEach(everyone, '"blue_102" has the user ID of Bob Birch (102) in group red')],
  ['red_102_7_gossip.ts', []],
  ['red_199_7_gossip.ts', forEach(red, `"red_199" has a user ID that isn't in the roster`)],
  ['blue_102_assignsubmission_file/gossip.ts', []],
  [
    'blue-Bob Birch_102_assignsubmission_file/gossip.ts',
    forEach(everyone, '"blue-Bob Birch_102" is from Bob Birch (102) in group red'),
  ],
  ['red-Bob Birch_102_assignsubmission_file/gossip.ts', []],
])('compares the people that %s names with the groups', async (path, expected) => {
  const groups = { roster: canvas, entry: 'groups: { red: [ann, bob], blue: [cem] }' }
  expect(await asked({ [path]: onTime(strong) }, groups)).toEqual(expected)
})

it.each([
  [['ann', 'bob'], []],
  [
    ['ann', 'cem'],
    forEach(['ann', 'bob', 'cem', 'dan'], '"submission_1" is from ann in group red and cem in group blue'),
  ],
  [['ann', 'eve'], forEach(['ann', 'bob', 'eve'], '"submission_1" is from ann in group red and eve in no group')],
  [['ann', 'Bobby'], ['Bobby in "submission_1"']],
])('compares the partners %j with the groups', async (partners, expected) => {
  expect(await asked(gradescope([strong, partners]), { roster: teams })).toEqual(expected)
})

it.each([
  ['bob,submission_1', ['ann: "submission_1"']],
  ['ann,submission_1\nbob,submission_1', []],
  ['ann,submission_1', []],
])('compares the partners with the "submission" cells %j', async (rows, expected) => {
  expect(await asked(gradescope([strong, ['ann', 'Bobby']]), { times: `id,submission\n${rows}` })).toEqual(expected)
})
