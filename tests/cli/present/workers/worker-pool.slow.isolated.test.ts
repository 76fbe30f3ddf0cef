import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { getPriority } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { labsFolder } from '../../../../cli/grading/lab/lab-folders.ts'
import { WorkerPool } from '../../../../cli/present/workers/worker-pool.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const context = { signal: new AbortController().signal, isBackground: false }
const solutionOf = (path: string): string => readFileSync(join(projectRoot, 'solutions', path), 'utf8')
const hanging = {
  'gossip.ts':
    'export class Gossip { onMessage() { /(a+)+$/.test("a".repeat(60) + "b") } onCommand() { this.onMessage() } }',
}

let workers: WorkerPool
beforeEach(() => {
  workers = new WorkerPool()
  return () => workers.close()
})

function descendantsOf(pid: number): number[] {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean).map(Number)
  return children.flatMap((child) => [child, ...descendantsOf(child)])
}

/** Starts a job that never ends by itself, and returns its processes once it has a sandbox. */
async function startHanging(isBackground = false): Promise<number[]> {
  workers
    .run('scoreSubmission', [{ lab: '03-gossip', files: { '03-gossip': hanging }, submittedAt: '2027-01-09' }], {
      ...context,
      isBackground,
    })
    .catch(() => {})
  const isSandbox = (pid: number) => readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('process.cjs')
  return await vi.waitFor(() => {
    const pids = descendantsOf(process.pid)
    expect(pids.some(isSandbox)).toBe(true)
    return pids
  }, 120_000)
}

test.runIf(process.platform === 'linux')('closing during a job leaves no process and no file', async () => {
  const tempDir = createTempDir()
  vi.stubEnv('TMPDIR', tempDir)
  onTestFinished(() => void vi.unstubAllEnvs())
  const pids = await startHanging()
  await workers.close()
  expect(readdirSync(tempDir).filter((name) => name.startsWith('peerlab'))).toEqual([])
  const isRunning = (pid: number) => existsSync(`/proc/${pid}`) && readFileSync(`/proc/${pid}/cmdline`).length > 0
  await expect.poll(() => pids.filter(isRunning), { timeout: 60_000 }).toEqual([])
})

test.runIf(existsSync('/proc/self/autogroup') && getPriority() === 0)(
  "a background job's sandboxes have a low priority, although each is in a session of its own",
  async () => {
    const pids = await startHanging(true)
    const niceOf = (pid: number) => readFileSync(`/proc/${pid}/autogroup`, 'utf8').trim().split(' ').at(-1)
    const read = () =>
      pids.filter((pid) => existsSync(`/proc/${pid}`)).map((pid) => `${getPriority(pid)} ${niceOf(pid)}`)
    await expect.poll(() => new Set(read()), { timeout: 60_000 }).toEqual(new Set(['10 10']))
  },
)

test('a job that runs out of time is refused, and the next one still works', async () => {
  const build = (timeoutMs?: number) => workers.run('buildUpload', ['03-gossip', hanging], context, timeoutMs)
  await expect(build(1)).rejects.toThrow("The presenter's computer gave up after 0.001 seconds.")
  expect(await build()).toMatchObject({ name: 'gossip.ts', className: 'Gossip', code: expect.any(String) })
})

test('a path in a saved session is refused too', async () => {
  const files = { ...hanging, '../escaped.ts': '' }
  await expect(workers.run('previewCode', ['03-gossip', files], context)).rejects.toThrow('"../escaped.ts"')
})

test("the arena plays helpers under their authors' names, and an attacker only if it was edited", async () => {
  const attacker = readFileSync(join(labsFolder, '05-eclipse', 'attacker.ts'), 'utf8')
  const [main] = JSON.parse(readFileSync(join(labsFolder, '05-eclipse', 'manifest.json'), 'utf8')).files
  const files = { [main]: "export * from './lib/mine.ts'", 'lib/mine.ts': solutionOf(`05-eclipse/${main}`) }
  const players = [
    { name: 'a/b.', files: { ...files, 'attacker.ts': attacker } },
    { name: 'Bob', files: { ...files, 'attacker.ts': `${attacker}\nexport const edited = 1` } },
  ]
  const { tables } = JSON.parse(await workers.run('playUploads', ['05-eclipse', players, 1], context))
  const rows = tables.flatMap((table) => table.rows).filter(({ isSample }) => !isSample)
  expect(rows.map(({ name }) => name).sort()).toEqual(['Bob', 'Bob (attacker)', 'a/b.'])
})
