import { readFileSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { expect, it } from 'vitest'
import { mergeClasses } from '../../../../cli/class/merge-classes.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { answer } from '../../support/platform-class.ts'

const rules = { due: '2026-11-30', late: '10%/day' }
const rosterWith = (cell: string) => `id,handed_in,submission\nann,2026-11-29T10:00Z,${cell}\nbob,2026-11-29T11:00Z,`
const first = { 'ann/gossip.ts': gossipWith('deliver'), 'bob/gossip.ts': gossipWith('spread') }
const pulled = { 'ann/gossip.ts': gossipWith('spread', 'v2'), 'bob/gossip.ts': gossipWith('deliver', 'v2') }

it('asks about new code with an old time only if it could raise the grade, and accepts one version at a time', async () => {
  const runs = new ClassRuns(rosterWith(''))
  await runs.grade('in', first, rules)
  const { exitCode, output } = await runs.grade('in', pulled)
  expect([exitCode, runs.scores]).toEqual([1, { ann: '', bob: '15' }])
  expect(output.match(/"\w+" has changed/g)).toEqual(['"ann" has changed'])

  runs.setRoster(rosterWith('ann'))
  expect([(await runs.grade('in')).exitCode, runs.scores.ann]).toEqual([0, '15'])
  const again = await runs.grade('in', { 'ann/gossip.ts': gossipWith('deliver', 'spread') })
  expect([again.exitCode, runs.scores.ann]).toEqual([1, ''])
})

it('asks about it in a merge, although the new shards have never seen the earlier code', async () => {
  const runs = new ClassRuns(rosterWith(''))
  await runs.grade('in', first, rules)
  const folders = ['1', '2'].map((name) => runs.path(name))
  for (const [i, out] of folders.entries()) await runs.grade('in', pulled, { ...rules, out, shard: `${i + 1}/2` })
  const { exitCode } = await runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
  expect([exitCode, runs.scores]).toEqual([1, { ann: '', bob: '15' }])
})

it('copies an old database once, before it converts it, and keeps its uploads', async () => {
  const runs = new ClassRuns(rosterWith(''))
  await runs.grade('in', first, rules)
  const database = new DatabaseSync(runs.path('grades/class.sqlite'))
  database.exec('DROP TABLE uploads; PRAGMA user_version = 2')
  database.close()
  const old = readFileSync(runs.path('grades/class.sqlite'))
  const results = [await runs.grade('in', {}, { dryRun: true }), await runs.grade('in', pulled), await runs.grade('in')]
  const copy = runs.path('grades/backups/before-upgrade-1/class.sqlite')
  expect(results.map(({ output }) => /old one is in (.*)/.exec(output)?.[1])).toEqual([undefined, copy, undefined])
  expect(readFileSync(copy).equals(old)).toBe(true)
  await answer(runs, results[2], 'keep')
  expect(runs.scores).toEqual({ ann: '10', bob: '15' })
})
