import { mkdirSync, statSync, symlinkSync, utimesSync } from 'node:fs'
import { zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { planGrading } from '../../../../cli/class/plan-grading.ts'
import { writeFiles } from '../../support/class.ts'
import { pageText } from '../../support/page-text.ts'
import { gradescope, onTime, strong, weak, WeekRuns } from '../../support/week-runs.ts'

const teams = 'id,group\nann,red\nbob,red\ncem,blue\ndan,blue\neve,'
const canvas =
  'Student,ID,SIS User ID,Section\nPoints Possible,,,\nAnn Ash,101,ann,A\nBob Birch,102,bob,A\nCem Cedar,103,cem,A'

/** Returns the first sentence of each doubt. */
function doubtsIn(output: string): string[] {
  return Array.from(output.matchAll(/^ {2}week: (.*?)\.(?: |$)/gm), ([, sentence]) => sentence!)
}

async function doubts(...week: Parameters<WeekRuns['week']>): Promise<string[]> {
  return doubtsIn(await new WeekRuns().week(...week))
}

describe('a group', () => {
  const lost = (names: string) => `A teammate's different code counts instead of their own upload for ${names}`
  const uploads = { 'ann/gossip.ts': onTime(strong), 'bob/gossip.ts': onTime(weak) }

  it.each(['-', '–', 'none', 'N/A'])('is none if its cell is %j', async (cell) => {
    const runs = new WeekRuns()
    await runs.week(uploads, { roster: `id,group\nann,${cell}\nbob,${cell}\ncem,${cell}` })
    expect(runs.weekScores).toEqual(['25', '10', '0'])
  })

  it("isn't taken for a class section if the other students have a dash", async () => {
    const runs = new WeekRuns()
    await runs.week(uploads, { roster: 'id,group\nann,red\nbob,red\ncem,-' })
    expect(runs.weekScores).toEqual(['25', '25', '0'])
  })

  it.each([
    ['Solo', ['"Solo" counts as a group, so ann, cem share their uploads']],
    ['--', ['"--" counts as a group, so ann, cem share their uploads']],
    ['Han Solo', []],
  ])('named %j gets %j', async (name, expected) => {
    expect(await doubts(uploads, { roster: `id,group\nann,${name}\nbob,tbd\ncem,${name}` })).toEqual(expected)
  })

  it("loses a member who has a dash in the assignment's roster", async () => {
    const runs = new WeekRuns()
    await runs.week(uploads, { roster: teams, times: 'id,group\nbob,-' })
    expect(runs.weekScores).toEqual(['25', '10', '0', '0', '0'])
  })

  it('gets a line in every run and in index.html if an upload loses to different code', async () => {
    const runs = new WeekRuns()
    const files = { ...uploads, 'cem/gossip.ts': onTime(weak), 'dan/gossip.ts': onTime(weak) }
    expect(doubtsIn(await runs.week(files, { roster: teams }))).toEqual([lost('bob in group red')])
    expect(doubtsIn((await runs.gradeFile()).output)).toEqual([lost('bob in group red')])
    expect(pageText(runs.read('index.html'))).toContain(`## Assumptions to check\nweek\n${lost('bob in group red')}`)
    await runs.set('bob', '10')
    expect(doubtsIn((await runs.gradeFile()).output)).toEqual([])
  })

  it('gets no line for a member who uploads only a report', async () => {
    expect(await doubts({ 'ann/gossip.ts': onTime(strong), 'bob/report.pdf': 'text' }, { roster: teams })).toEqual([])
  })
})

describe('the people whom an upload names', () => {
  const disagree = (text: string) => `These uploads disagree with your groups: ${text}`
  const leftOut = (name: string) => `These submitters don't get their upload: ${name} in "submission_1"`
  const groups = { roster: canvas, entry: 'groups: { red: [ann, bob], blue: [cem] }' }

  it.each([
    ['blue_102_7_gossip.ts', [disagree('"blue_102" has the user ID of Bob Birch (102) in group red')]],
    ['red_102_7_gossip.ts', []],
    ['red_199_7_gossip.ts', [disagree(`"red_199" has a user ID that isn't in the roster`)]],
    ['blue_102_assignsubmission_file/gossip.ts', []],
    [
      'blue-Bob Birch_102_assignsubmission_file/gossip.ts',
      [disagree('"blue-Bob Birch_102" is from Bob Birch (102) in group red')],
    ],
    ['red-Bob Birch_102_assignsubmission_file/gossip.ts', []],
  ])('in %s give %j', async (path, expected) => {
    expect(await doubts({ [path]: onTime(strong) }, groups)).toEqual(expected)
  })

  it.each([
    [['ann', 'bob'], []],
    [['ann', 'cem'], [disagree('"submission_1" is from ann in group red and cem in group blue')]],
    [['ann', 'eve'], [disagree('"submission_1" is from ann in group red and eve in no group')]],
    [['ann', 'Bobby'], [leftOut('Bobby')]],
  ])('as partners %j give %j', async (partners, expected) => {
    expect(await doubts(gradescope([strong, partners]), { roster: teams })).toEqual(expected)
  })

  it.each([
    ['bob,submission_1', [leftOut('ann')]],
    ['ann,submission_1\nbob,submission_1', []],
    ['ann,submission_1', []],
  ])('are compared with the "submission" cells %j', async (rows, expected) => {
    expect(await doubts(gradescope([strong, ['ann', 'Bobby']]), { times: `id,submission\n${rows}` })).toEqual(expected)
  })
})

describe('a class without a time zone', () => {
  const assumed =
    'The class has no time zone, so Peerlab assumes UTC, but another zone could change the late penalty for bob'

  it.each([
    ['2026-11-10', '2026-11-10 21:30:00 -08:00', [assumed]],
    ['2026-11-10', '2026-11-11 00:30:00 +01:00', [assumed]],
    ['2026-11-10', '2026-11-11 05:00:00 Z', [assumed]],
    ['2026-11-10', '2026-11-10 23:00:00 Z', []],
    ['2026-11-10T18:00Z', '2026-11-10 21:30:00 -08:00', []],
  ])('that is due on %s and has an upload at %s gets %j', async (due, time, expected) => {
    const uploads = gradescope([strong, ['ann'], '2026-11-01 10:00:00 Z'], [strong, ['bob'], time])
    expect(await doubts(uploads, { due, top: '' })).toEqual(expected)
    expect(await doubts(uploads, { due })).toEqual([])
  })

  it.each([
    ['2026-11-10', []],
    ['2026-11-10T23:59+01:00', [assumed]],
  ])('that is due on %s and has a typed time without one gets %j', async (due, expected) => {
    const times = 'id,handed_in\nbob,2026-11-11 00:30'
    expect(await doubts({ 'bob/gossip.ts': strong }, { due, times, top: '' })).toEqual(expected)
  })
})

describe('a download from before the deadline', () => {
  const hourMs = 3_600_000

  async function plan(runs: WeekRuns, entry: string, now: number): Promise<string[]> {
    const classFile = `roster: roster.csv\nassignments:\n  week: { labs: [03-gossip], ${entry} }`
    writeFiles(runs.path(''), { 'roster.csv': 'id\nann\nbob', 'class.yaml': classFile })
    const { term } = await planGrading({ submissions: runs.path('class.yaml'), dryRun: true }, now)
    return term.settings.doubts?.map(({ text }) => text) ?? []
  }

  const early = (whose: string) =>
    `The download "9.zip" was saved at 2026-11-09 00:00 UTC, before the deadline${whose}, so it may lack work. Download it again.`

  it.each([
    ['due: 2026-11-10, submissions: 9.zip', 12, [early('')]],
    ['due: 2026-11-10, submissions: 9.zip', 10, []],
    ['due: 2026-11-10, submissions: [9.zip, 11.zip]', 12, []],
    ['due: 2026-11-08, submissions: 9.zip, extensions: { ann: 2 days, bob: 2 days }', 12, [early(' for ann, bob')]],
  ])('with %s, on day %d, gets %j', async (entry, today, expected) => {
    const runs = new WeekRuns()
    for (const day of [9, 11]) {
      writeFiles(runs.path(''), {
        [`${day}.zip`]: zipSync({ 'ann/gossip.ts': Buffer.from(strong) }, { mtime: '2026-11-01' }),
      })
      utimesSync(runs.path(`${day}.zip`), 0, new Date(Date.UTC(2026, 10, day)))
    }
    expect(await plan(runs, entry, Date.UTC(2026, 10, today))).toEqual(expected)
  })

  it.each([
    [1, 1],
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

it.each([
  ['anyway: true', {}],
  ['', { anyway: true }],
])('prints every question that %j or %j skips, in every run', async (entry, options) => {
  const runs = new WeekRuns()
  const uploads = {
    'annash_LATE_101_7_gossip.ts': onTime(strong),
    'bobbirch_102_8_notes.pdf': 'text',
    'zed/gossip.ts': onTime(weak),
  }
  await runs.week(uploads, { roster: canvas, entry }).catch(() => undefined)
  await runs.gradeFile(undefined, options)
  const { output, exitCode } = await runs.gradeFile(undefined, options)
  expect(exitCode).toBe(0)
  expect(doubtsIn(output).map((line) => line.replace('Not asking, because of "anyway": ', ''))).toEqual([
    "The platform flags these submissions as late but doesn't say how late: annash_LATE_101",
    '"zed": no student in the roster has this name',
    'Bob Birch (102): 03-gossip: gossip.ts is missing (found notes.pdf)',
    'Cem Cedar (103): no submission found, but an unmatched one might belong to this student: zed',
  ])
})

it("keeps an earlier assignment's doubts when flags grade the next one", async () => {
  const runs = new WeekRuns('id\nann\nbob')
  await runs.grade('first', gradescope([strong, ['ann', 'Bobby']]), { due: '2026-11-10' })
  const next = { 'ann/download.ts': 'export class Downloader {}' }
  const { output } = await runs.grade('next', next, {
    labs: '01-download,03-gossip',
    due: '2026-11-17',
    roster: runs.path('roster.csv'),
  })
  expect(output).toContain(`  03-gossip: These submitters don't get their upload: Bobby in "submission_1".`)
})
