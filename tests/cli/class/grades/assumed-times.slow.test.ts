import { describe, expect, it } from 'vitest'
import { questionsIn } from '../../support/class-runs.ts'
import { gossip, gossipWith } from '../../support/graded-class.ts'
import { onTime, strong, weak, WeekRuns } from '../../support/week-runs.ts'

function askedIn(output: string): string[] {
  return questionsIn(output).flatMap(({ items }) => items)
}

async function listed(...week: Parameters<WeekRuns['week']>): Promise<string[]> {
  return askedIn(await new WeekRuns().week(...week)).map((line) => line.split(':')[0]!)
}

describe('a date without a time', () => {
  const uploads = { 'ann/gossip.ts': strong, 'bob/gossip.ts': strong }

  it.each([
    ['2026-11-10', '2026-11-10 18:00', ['ann']],
    ['46336', '2026-11-10 18:00', ['ann']],
    ['2026-11-12', '2026-11-10 18:00', ['ann']],
    ['2026-11-09', '2026-11-10 18:00', []],
    ['2026-11-12', '2026-11-10', []],
  ])('such as %s, with a deadline of %s, raises a question for %j', async (date, due, expected) => {
    expect(await listed(uploads, { due, times: `id,handed_in\nann,${date}\nbob,2026-11-10 23:59` })).toEqual(expected)
  })
})

describe("a form's responses", () => {
  const uploads = { 'gossip - ann.ts': onTime(weak), 'gossip (1) - ann.ts': strong, 'gossip - bob.ts': strong }

  it('raise a question for a late student who has another version, with a cell that grades it', async () => {
    const runs = new WeekRuns()
    const output = await runs.week(uploads, { times: 'id,handed_in\nann,2026-11-18 10:00\nbob,2026-11-18 10:00' })
    expect(askedIn(output)).toEqual([expect.stringMatching(/^ann: .* it has several versions of this lab/)])
    const [cell] = /(?<=such as )\S+/.exec(output)!
    await runs.week({}, { times: `id,handed_in,submission\nann,2026-11-09 12:00,${cell}\nbob,2026-11-18 10:00,` })
    expect(runs.weekScores.slice(0, 2)).toEqual(['10', '5'])
  })

  it('offer an earlier row to the upload that has no time', async () => {
    const runs = new WeekRuns()
    const files = {
      'gossip - ann.ts': { text: weak, time: Date.UTC(2026, 10, 20) },
      'gossip - ann(1).ts': { text: strong, time: Date.UTC(2026, 10, 21) },
    }
    const output = await runs.week(files, { times: 'id,handed_in\nann,2026-11-09 10:00\nann,2026-11-18 10:00' })
    await runs.gradeFile(undefined, { setTime: /(?<=--set-time )\w+=2026\S+/.exec(output)![0] })
    expect(runs.weekScores[0]).toBe('10')
  })

  it('raise a question for a late student who also has an earlier row, but for nobody who is on time', async () => {
    const times = 'id,handed_in\nann,2026-11-08 10:00\nann,2026-11-09 10:00\nbob,2026-11-12 10:00\nbob,2026-11-09 10:00'
    expect(await listed(uploads, { times })).toEqual(['bob'])
  })
})

it("asks about code that goes by its file date because a report took the student's late time", async () => {
  const uploads = Object.fromEntries(
    ['ann', 'bob'].flatMap((id) => [
      [`${id}/gossip.ts`, onTime(gossipWith(...gossip.tasks.map((task) => task.id)))],
      [`${id}-report/report.pdf`, 'text'],
    ]),
  )
  const runs = new WeekRuns()
  const output = await runs.week(uploads, { times: 'id,handed_in\nann,2026-11-12 10:00\nbob,2026-11-10 10:00' })
  expect(askedIn(output)).toEqual([
    'ann: "ann" counts as submitted at its file date, 2026-11-09 12:00 UTC, but the roster has 2026-11-12 10:00 UTC for ann, which would cost points',
  ])
  await runs.gradeFile(undefined, { setTime: /(?<=--set-time )\w+=\S+/.exec(output)![0] })
  expect(runs.weekScores.slice(0, 2)).toEqual(['80', '100'])
})
