import { cpSync, rmSync, truncateSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { filesOf, writeFiles } from '../../support/class.ts'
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

const lost = 'Error: This class has been graded, but its database, grades/class.sqlite, is missing or empty.'

it.each([
  ['is missing', () => rmSync(path)],
  ['is empty', () => truncateSync(path)],
  ['is missing with its companion', () => ['', '.locations'].forEach((suffix) => rmSync(path + suffix))],
  ['is missing with the summary page', () => [path, runs.path('grades/index.html')].forEach((file) => rmSync(file))],
])('stops a run, and leaves the results alone, if the database %s', async (_, lose) => {
  lose()
  const before = filesOf(runs.out)
  const { code, stderr } = await call(['class', 'grade', runs.path('class.yaml')])
  await expect(runs.hidePaths(stderr)).toMatchFileSnapshot('snapshots/lost-database.txt')
  expect([code, filesOf(runs.out)]).toEqual([2, before])
})

it('stops a merge into results that have lost their database', async () => {
  cpSync(runs.out, runs.path('copy'), { recursive: true })
  rmSync(path)
  const { code, stderr } = await call(['class', 'merge', runs.path('copy'), '--out', runs.out])
  expect([code, runs.hidePaths(stderr).split('\n')[0]]).toEqual([2, lost])
})

it("doesn't stop a first run into a directory with the instructor's own files", async () => {
  rmSync(runs.out, { recursive: true })
  writeFiles(runs.out, { 'gradebook.csv': 'id,grade', 'index.html': '<h1>My class</h1>', 'backups/notes.txt': '' })
  expect([(await runs.gradeFile()).exitCode, runs.weekScores]).toEqual([0, ['20', '10']])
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
    expect([code, runs.hidePaths(stderr).split('\n')[0]]).toEqual([2, lost])
  }
})
