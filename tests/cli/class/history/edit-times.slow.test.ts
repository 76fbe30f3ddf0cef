/** An instructor's slips with submission times, what Peerlab says about them, and the steps that undo them. */
import { cpSync, rmSync, utimesSync } from 'node:fs'
import { expect, it } from 'vitest'
import { withdraw } from '../../../../cli/class/withdraw.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { pageText } from '../../support/page-text.ts'
import { answer } from '../../support/platform-class.ts'

const onTime = '2026-11-09 10:00'
const late = '2026-11-13 10:00'
const moodleFile = 'Ann Ash_502_assignsubmission_file/gossip.ts'
const typed = (time: string): string => `id,handed_in\n1001,${time}`
const worksheet = (time: string, cell = '', participant = 502): string =>
  'Identifier,Full name,Email address,Status,Grade,Last modified (submission),Last modified (grade),handed_in\n' +
  `Participant ${participant},Ann Ash,ann@example.org,Submitted for grading,,${time},-,${cell}`
const printedTime = ({ output }): string => /--set-time (\S+)/.exec(output)[1]
const reasonsIn = ({ output }): string[] => output.match(/(?<=^ +Ann Ash \(1001\): |^ {4}|^ {6,7})\S.*/gm) ?? []

/** Ann's code earns 25 points on time, and 17.5 when it's three days late. */
class Week {
  readonly runs = new ClassRuns('id,name,email\n1001,Ann Ash,ann@example.org')
  readonly #fields: object

  constructor(fields = {}) {
    this.#fields = fields
  }

  download(path: string, tasks = 'deliver spread'): this {
    rmSync(this.runs.path('in'), { recursive: true, force: true })
    writeFiles(this.runs.path('in'), { [path]: `export class Gossip { passes = '${tasks}' }` })
    return this
  }

  async grade(times: string, options = {}, others = {}) {
    writeFiles(this.runs.path(''), { 'times.csv': times })
    const week = { labs: ['03-gossip'], due: '2026-11-10', submissions: 'in', roster: 'times.csv', ...this.#fields }
    const file = { roster: 'roster.csv', timeZone: 'UTC', late: { rate: '10%/day' }, assignments: { week, ...others } }
    const result = await this.runs.gradeFile(JSON.stringify(file), options)
    const [score, remarks] = ['score', 'remarks'].map((name) => this.runs.column('week/gradebook.csv', name)[0])
    return { ...result, score, remarks }
  }
}

it.each(['week', '03-gossip:Ann Ash'])(
  'reports a remembered time until --reset-times %s takes it back',
  async (resetTimes) => {
    const week = new Week().download(moodleFile)
    await week.grade(worksheet(onTime))
    expect(await week.grade(worksheet(late))).toEqual({
      exitCode: 0,
      score: '25',
      remarks: `03-gossip: earlier work counts, as submitted at ${onTime} UTC, but the latest files alone would give 17.5 points`,
      output: expect.stringContaining(`is stored as submitted at ${onTime} UTC, but the files say ${late} UTC`),
    })
    expect((await week.grade(worksheet(late), { resetTimes })).output).toContain('25 → 17.5')
    expect(await week.grade(worksheet(late))).toMatchObject({ exitCode: 0, score: '17.5' })
  },
)

it('prints the option that gives back a time that was reset', async () => {
  const week = new Week().download(moodleFile)
  await week.grade(worksheet(onTime))
  await week.grade(worksheet(late))
  const setTime = printedTime(await week.grade(worksheet(late), { resetTimes: 'week' }))
  await week.grade(worksheet(late), { setTime })
  expect(await week.grade(worksheet(late))).toMatchObject({ exitCode: 0, score: '25' })
})

it.each(['none', { rate: '10%/day' }])('reports replaced code until it is withdrawn, with late: %j', async (rule) => {
  const week = new Week({ late: rule })
  await week.download('1001/gossip.ts').grade(typed(onTime))
  const result = await week.download('1001/gossip.ts', 'deliver').grade(typed(onTime))
  const [, upload] = /--upload (\w+)/.exec(result.output)
  expect([result.exitCode, result.score, ...reasonsIn(result)]).toEqual([
    0,
    '25',
    "03-gossip: today's files alone would give 10 points instead of 25",
    `upload ${upload} is stored as submitted at ${onTime} UTC, and other work has taken its place in today's files, which have no newer time`,
    `if upload ${upload} is the wrong file, withdraw it, which can lower the grade:`,
    `npx peerlab class withdraw 1001 03-gossip --upload ${upload} --out "${week.runs.out}"`,
  ])
  await week.runs.run((context) => withdraw(context, { student: '1001', upload, out: week.runs.out }))
  expect(await week.grade(typed(onTime))).toMatchObject({ score: '10', remarks: '' })
})

it.each(['726dd1ba', 'a2c67538'])(
  "corrects and repeats a set time by the upload's ID, or its ID without a receipt (%s)",
  async (id) => {
    const week = new Week()
    await week.download('1001/gossip.ts', 'deliver once').grade(typed(onTime))
    await week.download('1001/gossip.ts').grade(typed(late))
    const results = []
    for (const time of ['2026-11-19 10:00', onTime, onTime])
      results.push(await week.grade(typed(late), { setTime: `${id}=${time}` }))
    expect(results.map((each) => [each.score, / It [^.]*/.exec(each.output)[0]])).toEqual([
      ['17.5', ` It was ${onTime} UTC, 10 days earlier`],
      ['20', ' It was 2026-11-19 10:00 UTC, 10 days later'],
      ['20', ' It had that time, which is now confirmed'],
    ])
    expect(pageText(week.runs.read('index.html')).match(/^.* UTC from .*/gm)).toMatchInlineSnapshot(`
      [
        "Ann Ash (1001) | 726dd1ba | 2026-11-09 10:00 UTC from --set-time | 20 | no was in in | yes",
        "Ann Ash (1001) | bf8f5fec | 2026-11-13 10:00 UTC from the roster | 17.5 25 if on time | yes in in | no",
      ]
    `)
  },
)

it('asks about a time that is later than the run that read the file, even after that time has passed', async () => {
  const week = new Week().download('1001/gossip.ts')
  const results = [await week.grade(typed(late), { asOf: '2026-11-11' }), await week.grade(typed(late))]
  const reason = `"1001" counts as submitted at ${late} UTC, but Peerlab had read it by 2026-11-11 23:59 UTC`
  expect(results.map((each) => reasonsIn(each)[0])).toEqual([reason, reason])
})

it.each([
  [`id,handed_in,extension\n1001,${late},`, {}, true],
  [`id,handed_in,extension\n1001,${late},`, { 1001: '3 days' }, false],
  [typed(late), {}, false],
])('compares an extension with the later roster %j, given the extensions %j', async (times, extensions, isAsked) => {
  const week = new Week({ submissions: ['first', 'in'], roster: ['first.csv', 'times.csv'], extensions })
  cpSync(week.download('1001/gossip.ts').runs.path('in'), week.runs.path('first'), { recursive: true })
  writeFiles(week.runs.path(''), { 'first.csv': `id,handed_in,extension\n1001,${late},5 days` })
  const reason = "the extension in first.csv counts, but times.csv doesn't have it"
  expect(reasonsIn(await week.grade(times))[0]).toBe(isAsked ? reason : undefined)
})

it('keeps the time of an overwritten version in a reset', async () => {
  const week = new Week()
  await week.download(moodleFile, 'deliver once').grade(worksheet('2026-11-08 10:00'))
  await week.download(moodleFile).grade(worksheet(onTime))
  expect(await week.grade(worksheet(late), { resetTimes: 'week' })).toMatchObject({ score: '20' })
})

it('applies a typed time over a remembered one, once the instructor confirms it', async () => {
  const week = new Week().download(moodleFile)
  for (const time of [onTime, late]) await week.grade(worksheet(time))
  const asked = await week.grade(worksheet(late, late))
  await answer(week.runs, asked, 'keep')
  expect([asked.score, (await week.grade(worksheet(late, late))).score]).toEqual(['', '17.5'])
})

it('takes back a typed time when its cell is cleared', async () => {
  const week = new Week().download(moodleFile)
  await week.grade(worksheet(late, onTime))
  expect(await week.grade(worksheet(late))).toMatchObject({ score: '17.5' })
})

it.each([
  ["doesn't offer to restore a typed time that was cleared", worksheet(late), false],
  ['offers to restore a typed time that a new export dropped', worksheet(late).replace('handed_in', 'Notes'), true],
])('%s', async (_, sheet, isOffered) => {
  const week = new Week().download(moodleFile)
  await week.grade(worksheet(late, onTime))
  expect((await week.grade(sheet)).output.includes('=2026-11-09T10:00')).toBe(isOffered)
})

it('asks about a late time for code whose file date was on time', async () => {
  const week = new Week().download('1001/gossip.ts')
  utimesSync(week.runs.path('in/1001/gossip.ts'), 0, new Date(`${onTime}Z`))
  await week.grade(typed(''), { anyway: true })
  expect((await week.grade(typed(late))).output).toContain(`an earlier run had it with a file date of ${onTime} UTC`)
})

it('asks about an overwritten version that would earn more if its file date were earlier', async () => {
  const week = new Week().download('1001/gossip.ts')
  utimesSync(week.runs.path('in/1001/gossip.ts'), 0, new Date(`${late}Z`))
  await week.grade(typed(''), { anyway: true })
  const result = await week.download('1001/gossip.ts', 'deliver once').grade(typed(onTime))
  expect(reasonsIn(result)).toEqual([
    `"1001" counts as submitted at ${late} UTC (a file date), but it has been overwritten since, and would earn more if it was earlier`,
    `to correct that time, grade again with --set-time ${printedTime(result)}`,
  ])
})

it("asks about a stored time that can't be checked, because the files have another upload's", async () => {
  const week = new Week()
  await week.download('1001/gossip.ts', 'deliver').grade(typed('2026-11-08 10:00'))
  await week.download('1001/gossip.ts').grade(typed(onTime))
  const result = await week.download('1001/gossip.ts', 'spread once').grade(typed('2026-11-08 10:00'))
  expect(reasonsIn(result)).toEqual([
    `"1001" counts as submitted at ${onTime} UTC, but the files say 2026-11-08 10:00 UTC`,
    `to correct that time, grade again with --set-time ${printedTime(result)}`,
  ])
})

it('takes back a cleared time after its upload has left the download', async () => {
  const week = new Week()
  week.runs.setRoster('id\n1001\n1002')
  await week.download('1001/gossip.ts').grade(typed(late))
  const slipped = await week.download('1002/gossip.ts', 'once').grade(`${typed(onTime)}\n1002,${onTime}`)
  const cleared = await week.grade(`${typed('')}\n1002,${onTime}`)
  expect([slipped.score, cleared.score]).toEqual(['25', '17.5'])
})

it('says to clear the "submission" cell if it rules out a better upload', async () => {
  const week = new Week()
  const chosen = (time: string): string => `id,handed_in,submission\n1001,${time},ashann_1001`
  await week.download('ashann_1001_7_gossip.ts', 'deliver').grade(chosen(onTime))
  const { output } = await week.download('ashann_LATE_1001_8_gossip.ts').grade(chosen(late))
  expect(output).toContain('To count it, clear that cell. Ann Ash (1001): "ashann_LATE_1001" earns 17.5 points')
  expect(await week.grade(typed(late))).toMatchObject({ score: '17.5' })
})

it("refuses another assignment's worksheet before it stores its times", async () => {
  const week = new Week().download(moodleFile)
  await expect(week.grade(worksheet(onTime, '', 401))).rejects.toThrow('401 in the worksheet, but 502 in the download')
  expect(await week.grade(worksheet(late))).toMatchObject({ score: '17.5' })
})

it('refuses a time for a late file on Canvas that is before an on-time upload, until it is confirmed', async () => {
  const week = new Week()
  await week.download('ashann_1001_7_gossip.ts', 'deliver').grade(typed(onTime))
  week.download('ashann_LATE_1001_8_gossip.ts')
  await expect(week.grade(typed('2026-11-01'))).rejects.toThrow('Canvas marks these submissions as late')
  await week.grade(typed('2026-11-01'), { anyway: true })
  expect(await week.grade(typed('2026-11-01'))).toMatchObject({
    score: '',
    output: expect.stringContaining('but Canvas marks it as late'),
  })
})

it("names the option that applies a typed time if the download's own is later", async () => {
  const week = new Week().download('119262-251772 - Ann Ash - Nov 13, 2026 558 PM - gossip.ts')
  await week.grade(typed(onTime), { setTime: printedTime(await week.grade(typed(onTime))) })
  expect(await week.grade(typed(onTime))).toMatchObject({ score: '25' })
})

it("doesn't ask about code that replaces a draft from before its time", async () => {
  const week = new Week()
  await week.download('1001/gossip.ts', 'deliver').grade(typed('2026-11-10 23:59'), { asOf: '2026-11-01' })
  const draft = await week.download('1001/gossip.ts', 'spread').grade(typed('2026-11-10 23:59'), { asOf: '2026-11-05' })
  const final = await week.download('1001/gossip.ts').grade(typed('2026-11-10 23:59'), { asOf: '2026-11-11' })
  expect([draft.exitCode, final.exitCode, final.score]).toEqual([0, 0, '25'])
})

it.each([
  [{ resetTimes: 'wek' }, `"wek" isn't one of the class's labs`],
  [{ resetTimes: 'week:bob' }, 'No student matches "bob"'],
  [{ resetTimes: 'week', shard: '1/2' }, "A shard can't change the times"],
  [{ setTime: '2026-11-09' }, "needs both an upload's ID and a time"],
  [{ setTime: 'abc=2026-11-09' }, 'no upload has the ID "abc"'],
])('rejects %j', async (options, message) => {
  await expect(new Week().download('1001/gossip.ts').grade(typed(late), options)).rejects.toThrow(message)
})
