import { mkdirSync, statSync, symlinkSync, utimesSync } from 'node:fs'
import { zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { questionIds, questionsIn } from '../support/class-runs.ts'
import { writeFiles } from '../support/class.ts'
import { gossip, gossipWith } from '../support/graded-class.ts'
import { gradescope, onTime, strong, WeekRuns } from '../support/week-runs.ts'

async function questions(...week: Parameters<WeekRuns['week']>) {
  return questionsIn(await new WeekRuns().week(...week))
}

describe('a class without a time zone', () => {
  const assumed = { heading: 'week: The class has no time zone, and a late penalty depends on it.', items: ['bob'] }

  it.each([
    ['2026-11-10', '2026-11-10 21:30:00 -08:00', [assumed]],
    ['2026-11-10', '2026-11-11 00:30:00 +01:00', [assumed]],
    ['2026-11-10', '2026-11-11 05:00:00 Z', [assumed]],
    ['2026-11-10', '2026-11-10 23:00:00 Z', []],
    ['2026-11-10T18:00Z', '2026-11-10 21:30:00 -08:00', []],
  ])('that is due on %s and has an upload at %s gets %j', async (due, time, expected) => {
    const uploads = gradescope([strong, ['ann'], '2026-11-01 10:00:00 Z'], [strong, ['bob'], time])
    expect(await questions(uploads, { due, top: '' })).toEqual(expected)
    expect(await questions(uploads, { due })).toEqual([])
  })

  it.each([
    ['2026-11-10', []],
    ['2026-11-10T23:59+01:00', [assumed]],
  ])('that is due on %s and has a typed time without one gets %j', async (due, expected) => {
    const times = 'id,handed_in\nbob,2026-11-11 00:30'
    expect(await questions({ 'bob/gossip.ts': strong }, { due, times, top: '' })).toEqual(expected)
  })
})

describe('a download from before the deadline', () => {
  const hourMs = 3_600_000

  async function plan(runs: WeekRuns, entry: string, now: number): Promise<string[]> {
    const classFile = `roster: roster.csv\nassignments:\n  week: { labs: [03-gossip], ${entry} }`
    writeFiles(runs.path(''), { 'roster.csv': 'id\nann\nbob', 'class.yaml': classFile })
    const { term } = await planGrading({ submissions: runs.path('class.yaml'), dryRun: true }, now)
    return term.settings.messages.flatMap(({ student, question }) =>
      question?.kind === 'early download' ? student.id : [],
    )
  }

  it.each([
    ['due: 2026-11-10, submissions: 9.zip', 12, ['ann', 'bob']],
    ['due: 2026-11-10, submissions: 9.zip', 10, []],
    ['due: 2026-11-10, submissions: [9.zip, 11.zip]', 12, []],
    ['due: 2026-11-08, submissions: 9.zip, extensions: { bob: 2 days }', 12, ['bob']],
  ])('with %s, on day %d, raises a question for %j', async (entry, today, expected) => {
    const runs = new WeekRuns()
    for (const day of [9, 11]) {
      writeFiles(runs.path(''), {
        [`${day}.zip`]: zipSync({ 'ann/gossip.ts': Buffer.from(strong) }, { mtime: '2026-11-01' }),
      })
      utimesSync(runs.path(`${day}.zip`), 0, new Date(Date.UTC(2026, 10, day)))
    }
    expect(await plan(runs, entry, Date.UTC(2026, 10, today))).toEqual(expected)
  })

  it('withholds every grade that could still rise, until nobody has submitted since', async () => {
    const runs = new WeekRuns('id\nann\nbob\ncem')
    const finished = gossipWith(...gossip.tasks.map(({ id }) => id))
    const files = { 'ann/gossip.ts': Buffer.from(finished), 'bob/gossip.ts': Buffer.from(strong) }
    writeFiles(runs.path(''), { '9.zip': zipSync(files, { mtime: '2026-11-01' }) })
    utimesSync(runs.path('9.zip'), 0, new Date(Date.UTC(2026, 10, 9)))
    const { output } = await runs.gradeFile(
      'roster: roster.csv\nassignments:\n  week: { labs: [03-gossip], due: 2026-11-10, submissions: 9.zip }',
    )
    expect(questionsIn(output)).toEqual([
      { heading: expect.stringContaining('"9.zip" was saved at 2026-11-09 00:00 UTC'), items: ['bob, cem'] },
    ])
    expect(runs.weekScores).toEqual(['100', '', ''])
    await runs.answer(questionIds(output)[0])
    expect(runs.weekScores).toEqual(['100', '25', '0'])
  })

  it.each([
    [1, 2],
    [-1, 0],
  ])('is a directory that was made %d hours before it, whatever its dates say', async (hours, count) => {
    const runs = new WeekRuns()
    mkdirSync(runs.path('subs/ann'), { recursive: true })
    symlinkSync('loop', runs.path('subs/loop'), 'junction')
    for (const path of ['subs/ann', 'subs']) utimesSync(runs.path(path), 0, 0)
    const due = statSync(runs.path('subs')).ctimeMs + hours * hourMs
    const entry = `due: ${new Date(due).toISOString()}, submissions: subs`
    expect(await plan(runs, entry, due + 2 * hourMs)).toHaveLength(count)
  })
})

describe('a graded assignment whose deadline moves', () => {
  async function gradeWeek(): Promise<WeekRuns> {
    const runs = new WeekRuns()
    await runs.week({ 'ann/gossip.ts': onTime(strong) }, { roster: 'id\nann' })
    return runs
  }

  it("to the next term stops the run, so that last term's work doesn't count", async () => {
    const runs = await gradeWeek()
    await expect(runs.week({}, { roster: 'id\nann', due: '2027-02-02' })).rejects.toThrow("last term's uploads")
  })

  it('by a few weeks is graded', async () => {
    const runs = await gradeWeek()
    await runs.week({}, { roster: 'id\nann', due: '2026-12-22' })
    expect(runs.weekScores).toEqual(['25'])
  })

  it('by months only needs --anyway once', async () => {
    const runs = await gradeWeek()
    await runs.gradeFile(runs.read('../class.yaml').replace('2026-11-10', '2027-11-10'), { anyway: true })
    expect(await runs.gradeFile()).toMatchObject({ exitCode: 0 })
  })
})
