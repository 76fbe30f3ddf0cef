/** Malicious submissions must score zero, produce a complete report, and leave no sandbox process running. */
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeEach, describe, expect, test } from 'vitest'
import { Grader } from '../../../cli/grading/grader.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { attacks, shortTimeout } from '../../cli/grading/attacks.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const manifest = findManifest('03-gossip')
const tasks = ['deliver', 'ttl']
const grader = new Grader()
afterAll(() => grader.close())

let folder = ''
beforeEach(() => {
  folder = createTempDir()
})

const writeFixture = (name: string, content: string): void => {
  if (content.startsWith('→ ')) symlinkSync(content.slice(2), join(folder, name))
  else writeFileSync(join(folder, name), content)
}

/** Lists this test run's sandbox processes. It relies on /proc, so it returns nothing outside Linux. */
function sandboxProcesses(): string[] {
  if (process.platform !== 'linux') return []
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((id) => {
      try {
        return readFileSync(`/proc/${id}/cmdline`, 'utf8')
      } catch {
        return '' // The process has already exited.
      }
    })
    .filter((line) => line.includes(`peerlab-sandbox-${process.pid}-`))
}

describe('malicious submissions', () => {
  const safeAttacks = attacks.filter(({ needsDataLimit }) => !needsDataLimit || process.platform === 'linux')

  test.each(safeAttacks.map((attack) => [attack.name, attack] as const))(
    'a submission that %s scores zero',
    async (_name, attack) => {
      writeFixture('gossip.ts', attack.source)
      for (const [name, content] of Object.entries(attack.extraFiles ?? {})) writeFixture(name, content)
      // An attack that should end without timing out gets the default timeout, so that a busy machine doesn't change the
      // result.
      const endsItself = attack.expected !== undefined && attack.expected.status !== 'timed-out'
      const timeout = attack.timeout ?? (endsItself ? undefined : shortTimeout)
      const options = { stopOnSandboxLoss: true, ...(timeout === undefined ? {} : { timeout }) }
      const report = await grader.grade(manifest, { folder, tasks, ...options })
      expect(report.score).toBe(0)
      expect(report.tasks.map(({ id }) => id)).toEqual(manifest.tasks.map(({ id }) => id))
      for (const { id, status, message } of report.tasks) {
        expect(status, id).not.toBe('passed')
        expect(message, id).toBeTruthy()
      }
      const [deliver] = report.tasks
      if (attack.expected !== undefined) {
        expect(deliver).toMatchObject({ status: attack.expected.status })
        expect(deliver!.message).toMatch(attack.expected.message)
      }
      expect(JSON.stringify(report).length).toBeLessThan(40_000)
      expect(sandboxProcesses()).toEqual([])
    },
  )

  test('the same grader still passes the reference solution after all of the attacks', async () => {
    const { tasks: results } = await grader.grade(manifest, { folder: foldersOf('03-gossip').solution, tasks })
    expect(results.filter(({ id }) => tasks.includes(id)).map(({ status }) => status)).toEqual(['passed', 'passed'])
  })
})
