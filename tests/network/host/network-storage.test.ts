import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { NetworkStorage } from '../../../network/host/network-storage.ts'
import { mockDisk } from '../../support/mock-disk.ts'
import { createTempDir } from '../../support/temp-dir.ts'

test('is saved only once every log has caught up, and warns again about the next outage', () => {
  const disk = mockDisk()
  const onWarning = vi.fn()
  const storage = new NetworkStorage(createTempDir(), onWarning)
  const small = storage.open('small')
  const large = storage.open('large')
  disk.freeBytes = 0
  small.write([['a', 1]])
  large.write([['a', 'x'.repeat(5000)]])
  const isSavedWith = (freeBytes: number): boolean => {
    disk.freeBytes = freeBytes
    storage.flush()
    return storage.isSaved
  }
  expect([1000, Infinity, 0].map(isSavedWith)).toEqual([false, true, true])
  small.write([['b', 2]])
  expect(onWarning.mock.calls.map(([text]) => text.includes('ENOSPC'))).toEqual([true, false, true])
})

test('starts a network beside unrelated files, but not beside a chain whose keys are missing', () => {
  const dir = createTempDir()
  const open = () => new NetworkStorage(dir, vi.fn()).openRegistry()
  writeFileSync(join(dir, '.DS_Store'), '')
  expect(open().values.size).toBe(0)
  const namesTheDirectory = expect.objectContaining({ fix: expect.toSatisfy((fix) => fix.endsWith(dir)) })
  for (const log of ['validator-0.log', 'registry.log']) {
    writeFileSync(join(dir, log), 'damaged\n')
    expect(open).toThrow(namesTheDirectory)
  }
})
