/** Follows a class file's rules through the commands that rebuild the outputs from the stored class. */
import { rmSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { initClass } from '../../../../cli/class/class-file/init-class.ts'
import { mergeClasses } from '../../../../cli/class/merge-classes.ts'
import { withdraw } from '../../../../cli/class/withdraw.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { writeClass } from '../../support/graded-class.ts'

const rules = `late: { rate: 10%/day, freeDays: 1 }
dropLowest: { count: 1, of: [quiz, talk] }
letters: { 1.0: 95, B+: 80, F: 0 }`

function classFile(text = rules): string {
  return `roster: roster.csv
timeZone: UTC
${text}
assignments:
  week-3: { labs: 03-gossip, due: 2026-11-02, submissions: 03-gossip/submissions, weight: 1 }
  week-4: { labs: 04-partitions, due: 2026-11-02, submissions: 04-partitions/submissions, weight: 2 }
  quiz: { grades: marks.csv, column: quiz, outOf: 10, weight: 1 }
  talk: { grades: marks.csv, column: talk, outOf: 10, weight: 1 }`
}

/** Both students solve both labs, and Ann is a day late with each. */
function setUp(): ClassRuns {
  const runs = new ClassRuns('id\nann\nbob')
  for (const { id, files, tasks } of [findManifest('03-gossip'), findManifest('04-partitions')]) {
    const text = `export const passes = '${tasks.map((task) => task.id).join(' ')}'`
    writeClass(runs.path(id), {
      [`lab_ann_attempt_2026-11-03-12-00-00_${files[0]}`]: text,
      [`lab_bob_attempt_2026-11-01-00-00-00_${files[0]}`]: text,
    })
  }
  writeFileSync(runs.path('marks.csv'), 'id,quiz,talk\nann,2,10\nbob,7,5')
  return runs
}

it('chooses again after "class set" and "class withdraw"', async () => {
  const runs = setUp()
  await runs.gradeFile(classFile())
  expect(JSON.parse(runs.read('reports/ann.json'))).toMatchObject({ grade: 98, letter: '1.0', lateDaysLeft: 0 })
  expect((await runs.set('ann', '100', 'week-4')).output).toContain('Total: 100% (1.0).')
  expect(runs.byId('late_days').ann).toBe('1 on week-3')
  await runs.set('ann', 'none', 'week-4')
  expect(runs.byId('late_days').ann).toBe('1 on week-4')
  await runs.run((context) => withdraw(context, { student: 'ann', lab: 'week-4', out: runs.out }))
  expect(runs.byId('late_days').ann).toBe('1 on week-3')
  expect(runs.byId('letter').ann).toBe('F')
})

it('merges shards into the gradebook of an unsharded run, unless their rules differ', async () => {
  const runs = setUp()
  await runs.gradeFile(classFile())
  const folders = [runs.path('shard-1'), runs.path('shard-2')]
  for (const [i, out] of folders.entries()) await runs.gradeFile(undefined, { out, shard: `${i + 1}/2` })
  const merge = () => runs.run((context) => mergeClasses(context, { folders, out: runs.path('merged') }))
  await merge()
  expect(runs.read('../merged/gradebook.csv')).toBe(runs.read('gradebook.csv'))
  await runs.gradeFile(classFile(rules.replace('95', '96')), { out: folders[1], shard: '2/2' })
  await expect(merge()).rejects.toThrow('have different drops, late days, or letters')
})

it('restores the rules when "class init --from" replaces a lost class file', async () => {
  const runs = setUp()
  await runs.gradeFile(classFile())
  const gradebook = runs.read('gradebook.csv')
  rmSync(runs.path('class.yaml'))
  await runs.run((context) => initClass(context, { path: runs.path(''), from: runs.out }))
  writeFileSync(runs.path('quiz.csv'), 'id,grade\nann,2\nbob,7')
  writeFileSync(runs.path('talk.csv'), 'id,grade\nann,10\nbob,5')
  await runs.gradeFile()
  expect(runs.read('gradebook.csv')).toBe(gradebook)
})

it('stops at an ambiguous submission time that matters only because of a late day', async () => {
  const runs = setUp()
  writeFileSync(runs.path('times.csv'), 'id,handed_in\nann,2026-10-25 02:30\nbob,2026-10-20 12:00')
  const text = (freeDays: number): string => `roster: roster.csv
timeZone: Europe/Berlin
late: { rate: 100%/day, freeDays: ${freeDays} }
assignments:
  week-3: { labs: 03-gossip, due: 2026-10-24 02:15, submissions: 03-gossip/submissions, roster: times.csv }`
  expect((await runs.gradeFile(text(0), { dryRun: true })).output).toContain('No grade depends on this.')
  await expect(runs.gradeFile(text(1), { dryRun: true })).rejects.toThrow('when the clocks change')
})
