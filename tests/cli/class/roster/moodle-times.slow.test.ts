/** The class is in Berlin, and due at 18:00. Every worksheet shows 5:30 PM, unless a test replaces that. */
import { existsSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { distanceFromStatus } from '../../../../cli/class/roster/moodle-times.ts'
import { MoodleClass, worksheet } from '../../support/moodle-class.ts'

const minuteMs = 60_000
const advice = /^Set the Timezone in your Moodle profile to Europe\/Berlin/
const sheetWith = (status: string, time: string): string =>
  worksheet({ ann: { status }, bob: {} }).replace('5:30 PM', time)

it.each([
  [-30, undefined, 0],
  [1, undefined, 0],
  [65, undefined, 60],
  [30, '30 mins late', 0],
  [30, 'Срок выполнения закончился 30 мин. назад', 0],
  [25 * 60 + 40, '1 day 1 hour late', 0],
  [0, '25 secs late', 0],
  [95, '30 mins late', 60],
])('finds that %i minutes after the deadline, the note %j is %i minutes off', (late, note, distance) => {
  expect(Math.round(distanceFromStatus(late * minuteMs, note) / minuteMs)).toBe(distance)
})

describe("a worksheet whose status contradicts the class's time zone", () => {
  it.each([
    ['east', 'Submitted for grading', '6:30 PM', '5:30 PM', '10'],
    ['west', 'Submitted for grading - 30 mins late - Graded', '5:30 PM', '6:30 PM', '9'],
  ])('from the %s stops the run, which stores no time', async (_, status, wrong, right, score) => {
    const moodle = new MoodleClass()
    await expect(moodle.gradeWith(sheetWith(status, wrong))).rejects.toMatchObject({
      message: expect.stringContaining(`line 2: Moodle's status, "${status}", contradicts the time`),
      fix: expect.stringMatching(advice),
    })
    expect(existsSync(moodle.out)).toBe(false)
    const { exitCode } = await moodle.gradeWith(sheetWith(status, right))
    expect([exitCode, moodle.byId('week')]).toEqual([0, { ann: score, bob: '25' }])
  })

  it.each([
    [
      'an extension',
      'Submitted for grading - Extension granted until: Wednesday, 9 December 2026, 6:00 PM',
      '9:00 PM',
      undefined,
    ],
    ["the day's last minute", 'Submitted for grading - 25 secs late', '11:59 PM', '2026-12-07 23:59'],
    ['a deadline that is days from that on Moodle', 'Submitted for grading', '5:30 PM', '2026-12-04 18:00'],
  ])("isn't mistaken for %s", async (_, status, time, due) => {
    expect((await new MoodleClass().gradeWith(sheetWith(status, time), { due })).exitCode).toBe(0)
  })
})

describe('a grade that was last modified at 19:48', () => {
  const sheet = worksheet({ ann: { grade: '7.00', modified: 'Monday, 21 December 2026, 7:48 PM' }, bob: {} })

  it('stops the run if the worksheet was saved an hour earlier, because the import could overwrite newer edits', async () => {
    const moodle = new MoodleClass()
    await expect(moodle.gradeWith(sheet, { savedAt: new Date('2026-12-21T18:48+01:00') })).rejects.toMatchObject({
      message: expect.stringContaining("in the time zone Europe/Berlin, that's after the file was saved"),
      fix: expect.stringMatching(advice),
    })
    expect(existsSync(moodle.out)).toBe(false)
  })

  it.each([
    ['a clock that is a little off', '2026-12-21T19:44+01:00'],
    ['a file date that no time zone explains', '2026-12-19T19:48+01:00'],
  ])('is accepted with %s', async (_, savedAt) => {
    expect((await new MoodleClass().gradeWith(sheet, { savedAt: new Date(savedAt) })).exitCode).toBe(0)
  })
})

describe("another assignment's worksheet", () => {
  async function gradeWithOther(options) {
    const moodle = new MoodleClass()
    moodle.write({
      'work/Ann Ash_1_assignsubmission_file/gossip.ts': "export class Gossip { does = 'deliver' }",
      'week.csv': worksheet({ ann: { grade: '55.00' }, bob: {} }),
    })
    const week = '{ labs: [03-gossip], submissions: work, roster: week.csv, anyway: true }'
    const { exitCode } = await moodle.gradeFile(`roster: roster.csv\nassignments:\n  week: ${week}`, options)
    return [exitCode, moodle.byId('week').ann]
  }

  it("stops the run even without a penalty, and despite the assignment's anyway, because its grades look like edits", async () => {
    await expect(gradeWithOther({})).rejects.toThrow("participant numbers aren't the download's")
  })

  it('is still a question after --anyway', async () => {
    expect(await gradeWithOther({ anyway: true })).toEqual([1, ''])
  })
})
