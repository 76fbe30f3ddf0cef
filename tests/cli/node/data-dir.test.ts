import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { getOrCreateKey, lockDataDir } from '../../../cli/node/data-dir.ts'
import { createTempDir } from '../../support/temp-dir.ts'

function lockedBy(pid: string, errorCode: string): string {
  const kill = vi.spyOn(process, 'kill').mockThrow(Object.assign(new Error(), { code: errorCode }))
  onTestFinished(() => kill.mockRestore())
  const dir = createTempDir()
  writeFileSync(join(dir, 'peerlab-node.pid'), pid)
  return dir
}

test.each([
  ['a process that has exited', `${process.pid + 1}`, 'ESRCH'],
  ['an earlier process with our ID', `${process.pid}`, 'EPERM'],
  ['a process that was killed before it wrote its ID', '', 'EPERM'],
])('takes over the lock of %s, and releases it', (_whose, pid, errorCode) => {
  const dir = lockedBy(pid, errorCode)
  const release = lockDataDir(dir)
  expect(readFileSync(join(dir, 'peerlab-node.pid'), 'utf8')).toBe(`${process.pid}`)
  release()
  expect(readdirSync(dir)).toEqual([])
})

test("respects the lock of another user's process", () => {
  expect(() => lockDataDir(lockedBy(`${process.pid + 1}`, 'EPERM'))).toThrow('Another node')
})

test('keeps one key per directory, and reads one that an editor has saved', () => {
  const first = createTempDir()
  const second = createTempDir()
  writeFileSync(join(second, 'node.key'), `${'AB'.repeat(32)}\r\n`)
  expect(getOrCreateKey(first)).toEqual(getOrCreateKey(first))
  expect(getOrCreateKey(second)).toEqual(new Uint8Array(32).fill(0xab))
})

test.skipIf(process.platform === 'win32')('hides the key from other users', () => {
  const dir = createTempDir()
  getOrCreateKey(dir)
  expect(statSync(join(dir, 'node.key')).mode & 0o777).toBe(0o600)
})
