/** Tests that a results file resumes correctly, rejects foreign content, and never keeps a partial line. */
import { engineVersion } from '@peerlab/engine'
import { existsSync, readdirSync, readFileSync, statSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { Lock } from '../../../../cli/shared/batch/lock.ts'
import { SweepPlan } from '../../../../cli/simulate/sweep/plan.ts'
import { failedLine, finishedLine } from '../../../../cli/simulate/sweep/record.ts'
import { ResultFile, type ExistingRuns } from '../../../../cli/simulate/sweep/result-file.ts'
import { unsharded } from '../../../../cli/shared/batch/shard.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { mockDisk } from '../../../support/mock-disk.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

let folder: string
let path: string

beforeEach(() => {
  folder = createTempDir()
  path = join(folder, 'sweep.jsonl')
})

const plan = new SweepPlan({
  scenario: 'gossip',
  axes: [{ name: 'fanout', values: [1, 2, 3] }],
  seeds: [{ first: 1, last: 5 }],
  maxEvents: 1e6,
})

function lineOf(run: number): string {
  const { scenario, seed, parameters } = plan.run(run)
  const name = { scenario, seed, parameters: { ...plan.defaults, ...parameters } }
  const result = { fingerprint: `f${run}`, time: run, events: run, messages: run, measures: { coverage: 1 } }
  return run % 4 === 3 ? failedLine(name, 'broke') : finishedLine({ ...name, ...result } as never)
}

const lines = Array.from({ length: plan.runs }, (_, run) => lineOf(run))

/** Locks, scans, opens, and closes the file, as a sweep does. */
async function openAndClose(write?: (file: ResultFile, existing: ExistingRuns) => void): Promise<ExistingRuns> {
  const file = ResultFile.lock(path, () => undefined)
  try {
    const existing = await file.scan(plan, unsharded)
    file.open(existing)
    write?.(file, existing)
    return existing
  } finally {
    file.close()
  }
}

describe('ResultFile', () => {
  it('finds previously appended runs when reopened, and leaves no other files behind', async () => {
    expect(await openAndClose((file) => lines.slice(0, 5).forEach((line) => file.append(line)))).toMatchObject({
      runs: 0,
    })
    const existing = await openAndClose((file) => file.append(lines[14]!))
    expect(existing).toMatchObject({ runs: 5, partialLineBytes: 0, failed: { count: 1 } })
    expect([...existing.failed.groups.values()]).toMatchObject([{ message: 'broke', run: { seed: 4 }, count: 1 }])
    expect(readFileSync(path, 'utf8')).toBe([...lines.slice(0, 5), lines[14], ''].join('\n'))
    expect(readdirSync(folder)).toEqual(['sweep.jsonl'])
  })

  it('counts a duplicated line once', async () => {
    writeFileSync(path, [lines[0], lines[3], lines[0], lines[3], ''].join('\n'))
    const existing = await openAndClose()
    expect(existing.runs).toBe(2)
    expect(existing.failed.count).toBe(1)
  })

  it('keeps the complete lines and drops the rest when the file is truncated at any byte', async () => {
    const content = Buffer.from(`${lines.slice(0, 6).join('\n')}\n`)
    await fc.assert(
      fc.property(fc.nat(content.length), fc.nat(3), async (length, zeros) => {
        writeFileSync(path, Buffer.concat([content.subarray(0, length), Buffer.alloc(zeros)]))
        const kept = content.subarray(0, length).lastIndexOf(10) + 1
        const existing = await openAndClose()
        expect(existing).toMatchObject({ end: kept, partialLineBytes: length + zeros - kept })
        expect(existing.runs).toBe(content.subarray(0, kept).toString().split('\n').length - 1)
        expect(readFileSync(path)).toEqual(content.subarray(0, kept))
      }),
      cases(60),
    )
  })

  it.each([
    ['plain text', 'hello\nworld\n', 'is not a sweep file (line 1)'],
    ['plain text without a newline', 'hello', 'is not a sweep file'],
    ['unrelated JSON', '{"scenario":"gossip"}\n', 'is not a sweep file (line 1)'],
    ['an overlong line', 'x'.repeat(3 << 20), 'is not a sweep file'],
    ['a different scenario', `${lines[0]!.replace('"gossip"', '"hello"')}\n`, 'has scenario "hello"'],
    [
      'a value outside the sweep',
      `${lines[0]}\n${lines[1]!.replace('"fanout":1', '"fanout":4')}\n`,
      'line 2 has fanout=4',
    ],
    ['a different fixed parameter', `${lines[0]!.replace('"loss":0', '"loss":0.5')}\n`, 'line 1 has loss=0.5'],
    ['a seed outside the sweep', `${lines[0]!.replace('"seed":1', '"seed":6')}\n`, 'line 1 has seed 6'],
    ['a different engine version', `${lines[0]!.replace(engineVersion, '0.0.1')}\n`, 'engine version 0.0.1 (line 1)'],
    ['a non-numeric metric', `${lines[0]!.replace('"coverage":1', '"coverage":"1"')}\n`, 'is not a sweep file'],
  ])('rejects a file that contains %s, without modifying it', async (_, content, expected) => {
    writeFileSync(path, content)
    await expect(openAndClose()).rejects.toThrow(expected)
    expect(readFileSync(path, 'utf8')).toBe(content)
    expect(readdirSync(folder)).toEqual(['sweep.jsonl'])
  })

  it('leaves the file unmodified if the scan is aborted', async () => {
    writeFileSync(path, `${lines.join('\n')}\n{"scen`)
    const file = ResultFile.lock(path, () => undefined)
    const stop = AbortSignal.abort()
    await expect(file.scan(plan, unsharded, stop)).rejects.toBe(stop.reason)
    file.close()
    expect(readFileSync(path, 'utf8')).toBe(`${lines.join('\n')}\n{"scen`)
  })

  it('rejects a file that contains runs from a different shard', async () => {
    writeFileSync(path, `${lines.join('\n')}\n`)
    const file = ResultFile.lock(path, () => undefined)
    await expect(file.scan(plan, { number: 2, count: 3 })).rejects.toThrow('is outside shard 2/3')
    file.close()
  })

  it('removes the partial line when the disk fills up during a write', async () => {
    const fill = (file: ResultFile): void => {
      mockDisk().freeBytes = 700
      for (const line of lines) file.append(line)
    }
    await expect(openAndClose(fill)).rejects.toThrow(`Couldn't write ${path}: the disk is full.`)
    expect(readFileSync(path, 'utf8')).toBe(`${lines[0]}\n`)
    expect(readdirSync(folder)).toEqual(['sweep.jsonl'])
  })

  it('ResultFile.lock() rejects a path in a missing directory', () => {
    const missing = join(folder, 'none', 'a.jsonl')
    expect(() => ResultFile.lock(missing, () => undefined)).toThrow("The directory for --out doesn't exist")
  })

  it.skipIf(process.platform === 'win32')('rejects a device file as the results file', () => {
    expect(() => ResultFile.lock('/dev/null', () => undefined)).toThrow('is a device or a pipe')
  })
})

describe('the results file lock', () => {
  const noop = () => undefined
  const lockPath = () => `${path}.lock`
  const writeLock = (holder: object | string): void =>
    writeFileSync(lockPath(), typeof holder === 'string' ? holder : JSON.stringify(holder))

  /** Returns the lock contents that this process would write. */
  const ownLockContents = (): object => {
    const lock = Lock.acquire(path, { operation: 'sweep', onLost: noop })
    const holder = JSON.parse(readFileSync(lockPath(), 'utf8')) as object
    lock.release()
    return holder
  }

  it.skipIf(process.platform === 'win32')(
    'the lock blocks a second sweep, even through a symlink, and is removed on close',
    () => {
      writeFileSync(path, '')
      symlinkSync(path, join(folder, 'link.jsonl'))
      const first = ResultFile.lock(path, noop)
      expect(() => ResultFile.lock(path, noop)).toThrow(
        `${path} is locked by another sweep run (process ${process.pid}`,
      )
      expect(() => ResultFile.lock(join(folder, 'link.jsonl'), noop)).toThrow('is locked by another sweep run')
      first.close()
      ResultFile.lock(path, noop).close()
      expect(existsSync(lockPath())).toBe(false)
    },
  )

  it('a sweep takes over the lock and prints a notice if the process that held the lock has exited', () => {
    // This PID is higher than any system allows.
    writeLock({ ...ownLockContents(), pid: 2 ** 30 })
    const lock = Lock.acquire(path, { operation: 'sweep', onLost: noop })
    expect(lock.takeoverNotice).toBe(
      `Took over a stale lock from process ${2 ** 30} on ${hostname()}, which is no longer running.`,
    )
    lock.release()
    expect(readdirSync(folder)).toEqual([])
  })

  it.skipIf(process.platform !== 'linux')(
    'the lock is taken over if the process that held it has exited and its PID was reused',
    () => {
      writeLock({ ...ownLockContents(), began: '17' })
      const lock = Lock.acquire(path, { operation: 'sweep', onLost: noop })
      expect(lock.takeoverNotice).toContain('no longer running')
      lock.release()
    },
  )

  it.each([
    ['from another machine', { pid: 1, host: 'somewhere else' }, 'process 1 on somewhere else'],
    ['from another container', { pid: 2 ** 30, host: hostname(), scope: 'another' }, `process ${2 ** 30} on`],
    ['that was only partly written', '{"pid":', 'an unknown process'],
  ])(
    'a recent lock %s blocks the sweep, but is taken over after two minutes without a heartbeat',
    (_, holder, holderName) => {
      writeLock(holder)
      expect(() => Lock.acquire(path, { operation: 'sweep', onLost: noop })).toThrow(
        `${path} is locked by another sweep run (${holderName}`,
      )
      const longAgo = new Date(Date.now() - 3 * 60_000)
      utimesSync(lockPath(), longAgo, longAgo)
      const lock = Lock.acquire(path, { operation: 'sweep', onLost: noop })
      expect(lock.takeoverNotice).toContain('no longer running')
      lock.release()
      expect(readdirSync(folder)).toEqual([])
    },
  )

  it("the holder refreshes the lock's mtime, and calls onLost if another process takes over the lock", () => {
    vi.useFakeTimers()
    try {
      let isLost = false
      const lock = Lock.acquire(path, { operation: 'sweep', onLost: () => (isLost = true) })
      utimesSync(lockPath(), 1000, 1000)
      vi.advanceTimersByTime(60_000)
      expect(statSync(lockPath()).mtimeMs).toBeGreaterThan(1e9)
      expect(isLost).toBe(false)
      writeLock({ pid: 1, host: 'somewhere else' })
      vi.advanceTimersByTime(60_000)
      expect(isLost).toBe(true)
      lock.release()
    } finally {
      vi.useRealTimers()
    }
  })

  it("the previous holder doesn't remove a lock that another process has taken over", () => {
    const lock = Lock.acquire(path, { operation: 'sweep', onLost: noop })
    writeLock({ pid: 1, host: 'somewhere else' })
    lock.release()
    expect(existsSync(lockPath())).toBe(true)
  })

  it('the lock is released when the results file is rejected', async () => {
    writeFileSync(path, 'hello\n')
    await expect(openAndClose()).rejects.toThrow('is not a sweep file')
    expect(existsSync(lockPath())).toBe(false)
  })
})
