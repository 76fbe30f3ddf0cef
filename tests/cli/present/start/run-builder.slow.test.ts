import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { constants, getPriority } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { runBuilder } from '../../../../cli/present/start/run-builder.ts'
import { readProgress } from '../../../../shared/build-progress.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const progressModule = new URL('../../../../shared/build-progress.ts', import.meta.url).href

function tool(source: string) {
  const dir = createTempDir()
  writeFileSync(join(dir, 'tool.mjs'), source)
  return { dir, run: (options = {}) => runBuilder('the book', ['tool.mjs'], dir, options) }
}

test("another process can read a build's progress", async () => {
  const { dir, run } = tool(`
    const plugin = (await import(${JSON.stringify(progressModule)})).progressPlugin()
    plugin.transform()
    plugin.transform()
    plugin.renderStart()`)
  const progressFile = join(dir, 'progress.json')
  await run({ progressFile })
  expect(readProgress(progressFile)).toMatchObject({ step: 'bundling', moduleCount: 2 })
})

test('a background build has the lowest priority, and an abort kills it even if it never yields', async () => {
  const { dir, run } = tool(`
    import { renameSync, writeFileSync } from 'node:fs'
    writeFileSync('partial', String(process.pid))
    renameSync('partial', 'pid')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)`)
  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  const build = run({ signal: stop.signal, lowPriorityUntil: new AbortController().signal })
  await vi.waitUntil(() => existsSync(join(dir, 'pid')), { timeout: 60_000 })
  const pid = Number(readFileSync(join(dir, 'pid'), 'utf8'))
  expect(getPriority(pid)).toBe(constants.priority.PRIORITY_LOW)
  stop.abort(new Error('Stopped'))
  await expect(build).rejects.toThrow('Stopped')
  expect(() => process.kill(pid, 0)).toThrow('ESRCH')
})

test("a build that's promoted at once runs at normal priority, whether or not the system lets us raise it", async () => {
  const { dir, run } = tool(`
    import { writeFileSync } from 'node:fs'
    import { getPriority } from 'node:os'
    writeFileSync('priority', String(getPriority()))`)
  const lowPriority = new AbortController()
  const build = run({ lowPriorityUntil: lowPriority.signal, progressFile: join(dir, 'progress.json') })
  lowPriority.abort()
  await build
  expect(Number(readFileSync(join(dir, 'priority'), 'utf8'))).toBeLessThanOrEqual(Math.max(0, getPriority()))
})
