import { DatabaseSync } from 'node:sqlite'
import { expect, test } from 'vitest'
import { ClassRuns } from '../support/class-runs.ts'
import { gossipWith } from '../support/graded-class.ts'

test.each([
  ['2026-11-19 23:59', '10'],
  ['2026-11-19 23:59:00', '9'],
])("with an earlier release's stored --due %s, an upload at 23:59:30 earns %s points", async (due, score) => {
  const runs = new ClassRuns('id,handed_in\nann,2026-11-19 23:59:30\nbob,\n')
  const options = { due: '2026-11-19 23:59:00', late: '10%/day', timeZone: 'Europe/Berlin' }
  await runs.grade('week', { 'ann/gossip.ts': gossipWith('deliver') }, options)
  const database = new DatabaseSync(`${runs.out}/class.sqlite`)
  const edit = "json_set(json_remove(json, '$.includesLastMinute'), '$.savedOptions.due', ?)"
  database.prepare(`UPDATE records SET json = ${edit} WHERE name = 'settings'`).run(due)
  database.close()

  await runs.set('bob', '5')
  expect(runs.scores).toEqual({ ann: score, bob: '5' })
})
