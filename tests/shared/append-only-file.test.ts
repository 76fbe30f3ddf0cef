import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { appendLine, ChangeLog, readLog } from '../../shared/append-only-file.ts'
import { mockDisk } from '../support/mock-disk.ts'
import { createTempDir } from '../support/temp-dir.ts'

const format = { peerlab: 'test', version: 2 }
const records = ['one', 'twö', 'three']
const bytes = Buffer.from([JSON.stringify(format), ...records, ''].join('\n'))
let path: string
beforeEach(() => void (path = join(createTempDir(), 'test.log')))

/** Returns a function that adds a record and says whether it was saved. */
function openLog(file: string): (record: string) => boolean {
  const state: string[] = []
  const log = new ChangeLog(file, () => [format, state])
  return (record) => {
    state.push(record)
    try {
      log.append(record)
      return true
    } catch {
      return false
    }
  }
}

test('a log holds exactly the saved records if the disk fills up at any byte, and all of them once there is space', () => {
  const disk = mockDisk()
  for (let free = 0; free < bytes.length; free++) {
    const file = path + free
    const add = openLog(file)
    disk.freeBytes = free
    const saved = records.filter(add)
    expect(saved.length).toBeLessThan(records.length)
    expect(readLog(file, format)?.lines ?? [''], `full after ${free} bytes`).toEqual([...saved, ''])
    disk.freeBytes = Infinity
    add('four')
    expect(readLog(file, format)).toEqual({ header: format, lines: [...records, 'four', ''] })
  }
  expect(readdirSync(dirname(path)), 'files, including temporary ones').toHaveLength(bytes.length)
})

test('a record gets its own line after a file is torn at any byte, and the earlier bytes stay', () => {
  for (let length = 0; length <= bytes.length; length++) {
    const torn = bytes.subarray(0, length)
    writeFileSync(path, torn)
    appendLine(path, 'next')
    expect(readFileSync(path, 'utf8').split('\n')).toEqual([...torn.toString().split('\n').filter(Boolean), 'next', ''])
  }
})

test('a log keeps appending if there is no space to compact it', () => {
  mockDisk().freeBytes = 1_500_000
  const large = ['first', 'x'.repeat(1_100_000)]
  expect(large.map(openLog(path))).toEqual([true, true])
  expect(readLog(path, format)!.lines).toHaveLength(3)
})

test('a torn character leaves the earlier records intact', () => {
  writeFileSync(path, Buffer.concat([bytes, Buffer.from('ö').subarray(0, 1)]))
  expect(readLog(path, format)!.lines.slice(0, -1)).toEqual(records)
})

test.each(['utf8', 'utf16le'])('reads a log that an editor saved as %s with a BOM and CRLF', (encoding) => {
  writeFileSync(path, `\ufeff${bytes.toString().replaceAll('\n', '\r\n')}`, encoding)
  expect(readLog(path, format)).toEqual({ header: format, lines: [...records, ''] })
})
