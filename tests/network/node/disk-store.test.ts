import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { beforeEach, expect, test, vi } from 'vitest'
import { DiskStore } from '../../../network/node/disk-store.ts'
import { mockDisk } from '../../support/mock-disk.ts'
import { createTempDir } from '../../support/temp-dir.ts'

let file: string
beforeEach(() => void (file = join(createTempDir(), 'chain.log')))
const reopened = () => Object.fromEntries(DiskStore.open(file).values)

test('restores writes and deletions', () => {
  const store = DiskStore.open(file)
  const value = { text: '\ufeffhi', bytes: Uint8Array.of(1), fraction: 0.5, nothing: null }
  store.write([['old', 1]])
  store.write([['block/a', value], ['old']])
  expect(reopened()).toEqual({ 'block/a': value })
})

/** Returns a log whose three records lead through `states`. */
function shortLog(): string {
  mockDisk()
  const store = DiskStore.open(file)
  store.write([['a', 1]])
  store.write([['a'], ['b', 2]])
  store.write([['c', 3]])
  return readFileSync(file, 'utf8')
}
const states = [{}, { a: 1 }, { b: 2 }, { b: 2, c: 3 }]

test.each(['', '\0\0'])(
  'loses all of a write that is torn at any byte and padded with %j, and nothing else',
  (zeros) => {
    const log = shortLog()
    for (let length = log.indexOf('\n') + 1; length <= log.length; length++) {
      writeFileSync(file, log.slice(0, length) + zeros)
      DiskStore.open(file).write([['after', 4]])
      const complete = log.slice(0, zeros === '' ? length + 1 : length).split('\n').length - 2
      expect(reopened(), `torn at byte ${length}`).toEqual({ ...states[complete], after: 4 })
    }
  },
)

test('refuses a log in which any one byte is damaged, and leaves it unchanged', () => {
  const log = shortLog()
  for (let i = 0; i < log.length; i++) {
    const damaged = log.slice(0, i) + (log[i] === 'x' ? 'y' : 'x') + log.slice(i + 1)
    writeFileSync(file, damaged)
    expect(reopened, `byte ${i}`).toThrow('damaged')
    expect(readFileSync(file, 'utf8')).toBe(damaged)
  }
})

test('with onDamage, loads the lines on both sides of a damaged one and keeps a copy of the file', () => {
  const damaged = shortLog().split('\n').with(2, 'oops').join('\n')
  writeFileSync(file, damaged)
  const onDamage = vi.fn()
  DiskStore.open(file, { onDamage }).write([['d', 4]])
  expect(onDamage).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('line 3 is damaged'))
  expect(reopened()).toEqual({ a: 1, c: 3, d: 4 })
  const copy = readdirSync(dirname(file)).find((name) => name !== 'chain.log')!
  expect(readFileSync(join(dirname(file), copy), 'utf8')).toBe(damaged)
})

test('opens and extends a version 1 log, which has no header', () => {
  writeFileSync(file, '14499031 gYJhYQE=\n')
  DiskStore.open(file).write([['b', 2]])
  expect(reopened()).toEqual({ a: 1, b: 2 })
})

test('refuses a newer version even with onDamage', () => {
  writeFileSync(file, '{"peerlab":"node","version":3}\n')
  expect(() => DiskStore.open(file, { onDamage: () => {} })).toThrow('a newer Peerlab saved it (format 3)')
})

test('throws on a full disk, unless it has an onWriteError', () => {
  mockDisk().freeBytes = 0
  expect(() => DiskStore.open(file).write([['a', 1]])).toThrow('ENOSPC')
})

test("doesn't grow without bound when a key is overwritten", () => {
  const store = DiskStore.open(file)
  for (let i = 0; i < 40; i++) store.write([['table', new Uint8Array(100_000)]])
  expect(statSync(file).size).toBeLessThan(1_500_000)
})

test('names the first damaged line of a version 1 log, and counts the others', () => {
  writeFileSync(file, '14499031 gYJhYQE=\nx\ny\nz\n')
  expect(reopened).toThrow('line 2 and 2 more are damaged')
})

test("doesn't mistake a truncated first line for a torn write", () => {
  writeFileSync(file, '14499031 gYJ')
  expect(reopened).toThrow('line 1 is damaged')
})

test("keeps the order of a value's keys", () => {
  DiskStore.open(file).write([['peers', { zebra: 1, a: 2 }]])
  expect(Object.keys(reopened()['peers'])).toEqual(['zebra', 'a'])
})

test('after a failed write, leaves the disk alone until a flush saves every change', () => {
  const disk = Object.assign(mockDisk(), { freeBytes: 0 })
  const store = DiskStore.open(file, { onWriteError: () => {} })
  store.write([['a', 1]])
  disk.freeBytes = Infinity
  store.write([['b', 2]])
  expect(store.isSaved).toBe(false)
  store.flush()
  expect(reopened()).toEqual({ a: 1, b: 2 })
})
