import { expect, test } from 'vitest'
import { ClassRuns, questionsIn } from '../../support/class-runs.ts'
import { gossipWith } from '../../support/graded-class.ts'

const options = { due: '2026-11-30', late: '10%/day' }
const datedOn = (day: number) => ({ text: gossipWith('deliver'), time: Date.UTC(2026, 10, day) })

test.each(['2026-11-29', ''])(
  'asks about a student who is late by a file date, if another has the time %j',
  async (time) => {
    const runs = new ClassRuns(`id,handed_in\nann,${time}\nbob,\ncem,\n`)
    const files = { 'ann/gossip.ts': datedOn(29), 'bob/gossip.ts': datedOn(29), 'cem/gossip.ts': datedOn(32) }
    const { output } = await runs.grade('week', files, { ...options, timeZone: 'UTC' })
    expect(questionsIn(output)).toEqual([
      {
        heading: '03-gossip: A late penalty depends on a file date.',
        items: [expect.stringContaining('cem: "cem" counts as submitted at 2026-12-02 00:00 UTC (a file date), but')],
      },
    ])
    expect(runs.scores).toEqual({ ann: '10', bob: '10', cem: '' })
  },
)

test.each([
  ['2026-11-30 18:00:40', '2026-12-03 12:00', '9'],
  ['2026-11-30 18:00', '2026-11-30 18:00:40', '10'],
])('the printed --set-time restores %s after it became %s', async (first, second, score) => {
  const runs = new ClassRuns(`id,handed_in\nann,${first}\n`)
  const rules = { ...options, due: '2026-11-30 18:00', timeZone: 'UTC' }
  await runs.grade('week', { 'ann/gossip.ts': datedOn(29) }, rules)
  runs.setRoster(`id,handed_in\nann,${second}\n`)
  const { output } = await runs.grade('week')
  await runs.grade('week', {}, { setTime: /--set-time (\w+=2026\S+)/.exec(output)![1] })
  expect(runs.scores).toEqual({ ann: score })
})

test('leaves the time blank if the first one was a file date, also after a helper was found', async () => {
  const runs = new ClassRuns('id,handed_in\nann,\n')
  const main = { ...datedOn(29), text: `import './utils.ts'\n${gossipWith('deliver')}` }
  await runs.grade('week', { 'ann/src/gossip.ts': main }, { ...options, timeZone: 'UTC' })
  await runs.grade('week', { 'ann/lib/utils.ts': { ...datedOn(29), text: '' } })
  runs.setRoster('id,handed_in\nann,2026-12-03 12:00\n')
  const { output } = await runs.grade('week')
  expect(output).toMatch(/a file date of 2026-11-29 00:00 UTC\n.*--set-time \w+=TIME\n/)
})
