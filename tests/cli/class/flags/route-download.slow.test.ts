/** Grades a second week with flags, into the first week's results. */
import { expect, it } from 'vitest'
import { ClassRuns, questionIds } from '../../support/class-runs.ts'
import { gossipWith } from '../../support/graded-class.ts'

const worth10 = gossipWith('deliver')
const firstWeek = { due: '2026-11-09', late: '10%/day', lateMax: '50%', timeZone: 'UTC' }
const secondWeek = { due: '2026-11-16', late: '10%/day', labs: undefined }
const nextLab = { 'ann/store.ts': 'merge' }

/** Ann is two days late in the first week, which leaves her 8 points, and on time in the second. */
async function afterFirstWeek(): Promise<ClassRuns> {
  const runs = new ClassRuns('id,handed_in\nann,2026-11-11T10:00Z')
  await runs.grade('first', { 'ann/gossip.ts': worth10 }, firstWeek)
  runs.setRoster('id,handed_in\nann,2026-11-16T10:00Z')
  return runs
}

it.each([
  ['unchanged', worth10, 8],
  ['reformatted', `${worth10}\n`, 8],
  ['improved by less than the penalty', gossipWith('spread'), 8],
  ['improved by more than the penalty', gossipWith('deliver', 'spread'), 12.5],
])("grades the new lab, and counts the best version of last week's lab if it's %s", async (_, code, score) => {
  const runs = await afterFirstWeek()
  await runs.grade('second', { ...nextLab, 'ann/gossip.ts': code }, secondWeek)
  expect(runs.labScores('ann')).toEqual([score, 15])
})

it("doesn't apply this week's submission time to last week's download", async () => {
  const runs = await afterFirstWeek()
  await runs.grade('second', nextLab, secondWeek)
  await runs.grade('first', {}, { ...firstWeek, labs: undefined })
  expect(runs.labScores('ann')).toEqual([8, 15])
})

it('counts a later submission time for the same code once the instructor has confirmed it', async () => {
  const runs = await afterFirstWeek()
  await runs.grade('first')
  const { output } = await runs.grade('first')
  expect(runs.labScores('ann')).toEqual([null])
  await runs.answer(questionIds(output)[0])
  expect(runs.labScores('ann')).toEqual([5])
})

it("ignores last week's extension, with a note", async () => {
  const runs = new ClassRuns('id,extension,handed_in\nann,2026-11-11,2026-11-16T10:00Z')
  expect((await runs.grade('second', nextLab, secondWeek)).output).toContain('end before the deadline: ann')
  expect(runs.labScores('ann')).toEqual([15])
})

it('keeps the maximum penalty when the rate changes', async () => {
  const runs = await afterFirstWeek()
  await runs.grade('first', {}, { late: '40%/day' })
  expect(runs.labScores('ann')).toEqual([5])
})

it("asks before applying a saved option to a new lab in last week's directory", async () => {
  const runs = await afterFirstWeek()
  await expect(runs.grade('first', nextLab, secondWeek)).rejects.toThrow('Which labs is the new deadline for?')
  await expect(runs.grade('first', {}, { labs: 'none' })).rejects.toThrow('04-partitions, which would be late')
})
