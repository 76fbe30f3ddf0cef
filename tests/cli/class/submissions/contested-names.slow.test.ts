import { rmSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ClassRuns } from '../../support/class-runs.ts'
import { gossipWith, graded } from '../../support/graded-class.ts'

const roster = 'id,name\nann,Ann Ash\nbob,Bob Birch\n'
const onBrightspace = (name: string, day = 1): string => `11926-25177 - ${name} - Oct ${day}, 2026 558 PM - gossip.ts`
const worse = gossipWith()
const better = gossipWith('deliver')

test.each([
  [onBrightspace('Ann Ash'), onBrightspace('Mary Ann Ash'), 0],
  [onBrightspace('Ann Ash'), onBrightspace('Ann Ash Smith'), 0],
  ['Ann Ash/gossip.ts', 'Mary Ann Ash/gossip.ts', 0],
  ['ann/gossip.ts', 'Ann Ash Lee/gossip.ts', 0],
  ['Ann Ash/gossip.ts', 'Ann Ash Gossip/gossip.ts', 10],
  [onBrightspace('Ann Marie Ash'), onBrightspace('Ann Marie Ash', 2), 10],
  ['Ann Ash/gossip.ts', 'Ann Ash Final/gossip.ts', 10],
])('beside %s, the better upload %s leaves Ann with %d points', async (own, other, points) => {
  const { scores } = await graded({ [own]: worse, [other]: better }, roster, { anyway: true })
  expect(scores).toEqual({ 'Ann Ash': points, 'Bob Birch': 0 })
})

test('a longer name stops counting for a student once their own upload arrives, even after it is deleted', async () => {
  const runs = new ClassRuns(roster)
  await runs.grade('week', { [onBrightspace('Mary Ann Ash')]: better, [onBrightspace('Bob Birch')]: better })
  expect(runs.scores).toEqual({ ann: '10', bob: '10' })

  const asked = await runs.grade('week', { [onBrightspace('Ann Ash')]: worse })
  expect(asked).toEqual({ exitCode: 1, output: expect.stringContaining('could belong to Ann Ash (ann)') })

  rmSync(runs.path(`week/submissions/${onBrightspace('Mary Ann Ash')}`))
  expect(await runs.grade('week')).toMatchObject({ exitCode: 0 })
  expect(runs.scores).toEqual({ ann: '0', bob: '10' })
})
