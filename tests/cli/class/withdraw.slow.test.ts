import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { UploadingClass } from '../support/uploading-class.ts'

describe('class withdraw --upload', () => {
  it("deletes the wrong upload that an entry names, and the student's on-time upload counts again", async () => {
    const runs = new UploadingClass()
    await runs.download({ ann: [8, 'deliver once'], bob: [8, 'spread'] })
    await runs.download({ ann: [9, 'deliver once spread'], bob: [8, 'spread'] })
    const { output } = await runs.download({ ann: [14, 'deliver spread'], bob: [8, 'spread'] })
    const { stdout } = await runs.paste('withdraw', output)
    expect(runs.hidePaths(stdout)).toMatchInlineSnapshot(`
      "Backed up the class. To undo this withdrawal, run:
        npx peerlab class restore grades/backups/before-withdraw-1
      That also takes back any later change, such as a manual grade, a corrected time, or a new upload.

      Deleted upload 5720a40f from "ann" for 03-gossip, submitted at 2026-11-09 10:00 UTC.
      Updated the gradebooks, summary, and reports.
      week: An earlier upload counts, as it does after a resubmission that earns less:
        Ann Ash (ann): 03-gossip: today's files alone would give 15 points instead of 20
          upload 58a7ee20 is stored as submitted at 2026-11-08 10:00 UTC, and other work has taken its place in today's files
          if upload 58a7ee20 is the wrong file, withdraw it, which can lower the grade:
            npx peerlab class withdraw ann 03-gossip --upload 58a7ee20 --out grades
      week: 2 of 2 have a grade, with a mean of 17.5%.
      Grades that changed: Ann Ash (ann): 35 → 20
      The gradebook is grades/gradebook.csv, and the reports are in grades/reports
      Term grade: a mean of 17.5%.
      "
    `)
    expect(Object.keys(runs.uploads)).toEqual(['ann: deliver once', 'ann: deliver spread', 'bob: spread'])
    expect(runs.weekScores).toEqual(['20', '15'])
    await runs.gradeFile()
    expect(runs.weekScores).toEqual(['20', '15'])
  })

  it("keeps a group's other uploads, whichever member is named", async () => {
    const runs = new UploadingClass({ groups: { red: ['ann', 'bob'] }, anyway: true })
    await runs.download({ ann: [7, 'once'], bob: [8, 'deliver once'] })
    await runs.download({ ann: [7, 'once'], bob: [9, 'deliver once spread'] })
    await runs.withdraw('ann', '--upload', runs.uploads['bob: deliver once spread'])
    expect(Object.keys(runs.uploads)).toEqual(['ann: once', 'bob: deliver once'])
    expect(runs.weekScores).toEqual(['20', '20'])
  })

  it("keeps the uploads of the assignment's other lab", async () => {
    const runs = new UploadingClass({ labs: ['03-gossip', '04-partitions'] })
    await runs.download({ ann: [8, 'once', 'laws'], bob: [8, 'spread'] })
    await runs.download({ ann: [9, 'deliver spread', 'merge'], bob: [8, 'spread'] })
    await runs.withdraw('ann', 'week', '--upload', runs.uploads['ann: deliver spread'])
    expect(Object.keys(runs.uploads)).toEqual(['ann: once', 'ann: laws', 'ann: merge', 'bob: spread'])
    expect(runs.weekScores).toEqual(['25', '15'])
  })

  it("gives the wrong upload's time only to the next upload that came with it", async () => {
    const runs = new UploadingClass()
    for (const tasks of ['deliver spread', 'once', 'deliver once'])
      await runs.download({ ann: [9, tasks], bob: [8, 'spread'] })
    await runs.withdraw('ann', '--upload', runs.uploads['ann: deliver spread'])
    const { exitCode, output } = await runs.gradeFile()
    expect([exitCode, runs.weekScores]).toEqual([1, ['', '15']])
    await runs.paste('answer', output)
    expect(runs.weekScores).toEqual(['10', '15'])
  })

  it("changes nothing for an ID that's unknown, empty, another student's, another lab's, or one of two", async () => {
    const runs = new UploadingClass({ labs: ['03-gossip', '04-partitions'] })
    await runs.download({ ann: [8, 'once', 'laws'], bob: [8, 'spread'] })
    const { uploads, database } = runs
    const errors = []
    for (const ids of [
      ['abc'],
      [''],
      [uploads['bob: spread']],
      [uploads['ann: laws']],
      ['abc', uploads['ann: once']],
    ]) {
      const { code, stderr } = await runs.withdraw('ann', 'gossip', ...ids.flatMap((id) => ['--upload', id]))
      errors.push(`${code} ${stderr.split('\n')[0]}`)
    }
    expect(errors).toMatchInlineSnapshot(`
      [
        "2 Error: No stored upload has the ID "abc". It may be mistyped, or already withdrawn.",
        "2 Error: No stored upload has the ID "". It may be mistyped, or already withdrawn.",
        "2 Error: Upload f5940e44 is from "bob" for 03-gossip, not from "ann" for 03-gossip.",
        "2 Error: Upload 3810263e is from "ann" for 04-partitions, not from "ann" for 03-gossip.",
        "2 Error: --upload takes only one ID.",
      ]
    `)
    expect(runs.database).toBe(database)
  })
})

describe("a withdrawal's backup", () => {
  async function gradedClass(): Promise<UploadingClass> {
    const runs = new UploadingClass()
    await runs.download({ ann: [8, 'once'], bob: [8, 'spread'] })
    return runs
  }

  it('is shared by consecutive withdrawals, and undoes all of them', async () => {
    const runs = await gradedClass()
    await runs.withdraw('ann')
    const { stdout } = await runs.withdraw('bob')
    expect(readdirSync(runs.path('grades/backups'))).toEqual(['before-withdraw-1'])
    await runs.paste('restore', stdout)
    expect(runs.weekScores).toEqual(['10', '15'])
  })

  const firstCopy = 'grades/backups/before-withdraw-1/class.sqlite'

  it.each([
    ['the class has changed', (runs) => runs.download({ bob: [9, 'deliver spread'] })],
    ['the last one was deleted', (runs) => rmSync(runs.path(firstCopy))],
    ['the last one is damaged', (runs) => writeFileSync(runs.path(firstCopy), 'damaged')],
  ])('is a new one if %s', async (_, change) => {
    const runs = await gradedClass()
    await runs.withdraw('ann')
    await change(runs)
    const { uploads } = runs
    await runs.paste('restore', (await runs.withdraw('bob')).stdout)
    expect(runs.uploads).toEqual(uploads)
  })

  it("deletes nothing if it can't be written", async () => {
    const runs = await gradedClass()
    const { database } = runs
    writeFileSync(runs.path('grades/backups'), 'not a directory')
    expect(await runs.withdraw('ann')).toMatchObject({
      code: 3,
      stdout: '',
      stderr: expect.stringMatching(/^Error: Couldn't write a backup, so nothing was changed/),
    })
    expect(runs.database).toBe(database)
  })
})

it.each([
  ['still has', { ann: [8, 'once'] }, true],
  ['no longer has', {}, false],
])('says to grade again only if needed, when the download %s the withdrawn work', async (_, work, isNeeded) => {
  const runs = new UploadingClass()
  await runs.download({ ann: [8, 'once'], bob: [8, 'spread'] })
  await runs.download({ ...work, bob: [8, 'spread'] })
  const { stdout } = await runs.withdraw('ann')
  expect([/grade again/i.test(stdout), stdout.includes('The gradebook is')]).toEqual([isNeeded, !isNeeded])
})
