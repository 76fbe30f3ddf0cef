/** Follows real lab files through the real sandbox. `tests/e2e/browser/labs-*` does the same for every lab. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { expect, test } from 'vitest'
import { foldersOf } from '../../cli/grading/lab/lab-folders.ts'
import { runCommandLine } from '../../cli/main.ts'
import { restoreAfterEach } from './support/fakes.ts'
import { terminal } from './support/terminal.ts'
import { createTempDir } from '../support/temp-dir.ts'

restoreAfterEach()

async function run(...args) {
  const context = terminal()
  await runCommandLine(args, context)
  process.exitCode = undefined
  expect(context.captured.err).not.toContain('Error')
  return context.captured.out
}

test('a lab’s solution earns 100 points, and its starter 0', async () => {
  const { work, solution } = foldersOf('06a-multiaddr')
  async function grade(from) {
    const dir = createTempDir()
    cpSync(join(from, 'multiaddr.ts'), join(dir, 'multiaddr.ts'))
    return JSON.parse(await run('grade', '06a-multiaddr', '--submission', dir, '--json'))[0].score
  }
  expect(await grade(solution)).toBe(100)
  expect(await grade(work)).toBe(0)
})

test('grades a class with punctual, late, and untouched work', async () => {
  const dir = createTempDir()
  const { work, solution } = foldersOf('06a-multiaddr')
  for (const [student, from] of Object.entries({ s1: solution, s2: solution, s3: work })) {
    cpSync(join(from, 'multiaddr.ts'), join(dir, 'in', student, 'multiaddr.ts'))
  }
  const roster = join(dir, 'roster.csv')
  writeFileSync(roster, 'id,handed_in\ns1,2026-02-08T10:00Z\ns2,2026-02-10T10:00Z\ns3,2026-02-08T10:00Z\n')
  const policy = ['--due', '2026-02-08T12:00Z', '--late', '10%/day', '--no-oral-exams']

  await run('class', 'grade', join(dir, 'in'), '--roster', roster, '--out', join(dir, 'out'), ...policy)

  expect(parse(readFileSync(join(dir, 'out', 'gradebook.csv')), { columns: true, bom: true })).toMatchObject([
    { id: 's1', score: '100' },
    { id: 's2', score: '80' },
    { id: 's3', score: '0' },
  ])
})
