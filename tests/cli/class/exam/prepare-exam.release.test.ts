import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { oralSheets } from '../../../../cli/class/exam/oral-exams.ts'
import { mergeClasses } from '../../../../cli/class/merge-classes.ts'
import { withdraw } from '../../../../cli/class/withdraw.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { codeFromHints } from '../../support/sample-sheets.ts'

const gossip = codeFromHints('03-gossip')

test('with flags, sheets follow the work through shards, a merge, and a withdrawal', async () => {
  const runs = new ClassRuns('id\nann\nbob\neve\n')
  const folders = [runs.path('1'), runs.path('2')]
  const files = { 'ann/gossip.ts': gossip, 'bob/gossip.ts': gossip }
  const options = { key: runs.writeKey(), oralExams: true }
  for (const [i, out] of folders.entries()) await runs.grade('in', files, { ...options, shard: `${i + 1}/2`, out })
  expect(folders.map((folder) => oralSheets(folder).all().length)).toEqual([2, 1])
  await runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
  expect(runs.read('oral-exams.html').match(/(?:Your|Provided) code:/g)).toEqual([
    'Your code:',
    'Your code:',
    'Provided code:',
  ])
  expect(runs.read('index.html')).toContain('href="oral-answers/bob.html"')

  await runs.run((context) => withdraw(context, { student: 'bob', out: runs.out }))
  expect(['ann', 'bob'].filter((id) => existsSync(join(runs.out, `oral-exams/${id}.html`)))).toEqual(['ann'])

  rmSync(oralSheets(folders[1]!).directory, { recursive: true })
  const { output, exitCode } = await runs.run((context) => mergeClasses(context, { folders, out: runs.path('again') }))
  expect(output.match(/The shard in .*/g)).toEqual([`The shard in ${folders[1]} didn't finish the oral exams for ann.`])
  expect(exitCode).toBe(3)
})
