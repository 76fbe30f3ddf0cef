import { cpSync, rmSync, truncateSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { gradeClass } from '../../../../cli/class/grade-class.ts'
import { planGrading } from '../../../../cli/class/plan-grading.ts'
import { keywordGrader, writeFiles } from '../../support/class.ts'
import { call } from '../../support/peerlab.ts'
import { UploadingClass } from '../../support/uploading-class.ts'

const uploads = { ann: [8, 'deliver once'], bob: [8, 'once'] }

let runs, path
beforeEach(async () => {
  runs = new UploadingClass()
  path = runs.path('grades/class.sqlite')
  await runs.download(uploads)
  await runs.set('bob', '85')
})

const warningIn = (output: string) => /^Warning: This class[^]*/m.exec(runs.hidePaths(output))?.[0].trim()

it.each([
  ['is missing', () => rmSync(path)],
  ['is empty', () => truncateSync(path)],
  ['is missing with its companion', () => ['', '.locations'].forEach((suffix) => rmSync(path + suffix))],
  ['is missing with the summary page', () => [path, runs.path('grades/index.html')].forEach((file) => rmSync(file))],
])('ends a run with a warning that leads to the earlier gradebook if the database %s', async (_, lose) => {
  const before = runs.read('gradebook.csv')
  lose()
  await expect(warningIn((await runs.gradeFile()).output)).toMatchFileSnapshot('snapshots/lost-database.txt')
  expect(runs.read('backups/1/gradebook.csv')).toBe(before)
  expect(warningIn((await runs.gradeFile()).output)).toBeUndefined()
})

it('warns after an interrupted run, which leaves the gradebook in place', async () => {
  rmSync(path)
  const plan = await planGrading({ submissions: runs.path('class.yaml') }, Date.UTC(2027, 0, 1))
  const interrupt = () => (process.emit('SIGINT', 'SIGINT'), keywordGrader())
  const { output, exitCode } = await runs.run((context) => gradeClass(context, plan, interrupt))
  expect([exitCode, warningIn(output)?.split('\n').at(-1)]).toEqual([
    130,
    'The earlier gradebook is still at grades/gradebook.csv, so copy it before you grade again.',
  ])
})

it('warns after a merge into results that have lost their database', async () => {
  cpSync(runs.out, runs.path('copy'), { recursive: true })
  rmSync(path)
  const { code, stderr } = await call(['class', 'merge', runs.path('copy'), '--out', runs.out])
  expect([code, warningIn(stderr)?.split('\n')[0]]).toEqual([
    0,
    'Warning: This class has been graded before, but its database, grades/class.sqlite, was missing or empty.',
  ])
})

it("doesn't warn on a first run into a directory with the instructor's own files", async () => {
  rmSync(runs.out, { recursive: true })
  writeFiles(runs.out, { 'gradebook.csv': 'id,grade', 'index.html': '<h1>My class</h1>', 'backups/notes.txt': '' })
  expect(warningIn((await runs.gradeFile()).output)).toBeUndefined()
})

it.each([
  'set bob gossip 5 --why demo --out grades',
  'withdraw bob --out grades',
  'regrade --out grades',
  'merge grades --out merged',
  'init next --from grades',
])('"class %s" says that the database is lost, not that the class is ungraded', async (command) => {
  const args = command.split(' ').map((word) => (['grades', 'merged', 'next'].includes(word) ? runs.path(word) : word))
  for (const lose of [truncateSync, rmSync]) {
    lose(path)
    const { code, stderr } = await call(['class', ...args])
    expect([code, runs.hidePaths(stderr).split('\n')[0]]).toEqual([
      2,
      'Error: This class has been graded, but its database, grades/class.sqlite, is missing or empty.',
    ])
  }
})
