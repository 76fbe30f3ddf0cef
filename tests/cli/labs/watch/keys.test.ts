/** Tests how `peerlab lab watch` detects saved files and keypresses. */
import { mkdirSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import type { ReadStream } from 'node:tty'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { reportProgress } from '../../../../cli/labs/report-progress.ts'
import { controlC, toLatinKeys, onKeys } from '../../../../cli/labs/watch/keys.ts'
import { pollIntervalMs, onSave } from '../../../../cli/labs/watch/on-save.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

let dir: string
let saves: number
let stop: () => void

/** Advances the clock by `count` polls and returns the number of saves detected so far. */
const poll = (count: number): number => {
  vi.advanceTimersByTime(count * pollIntervalMs)
  return saves
}
const write = (text: string, name = 'hello.ts'): void => writeFileSync(join(dir, name), text)
const setTime = (seconds: number): void => utimesSync(join(dir, 'hello.ts'), seconds, seconds)

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  dir = createTempDir()
  write('first')
  setTime(1000)
  saves = 0
  stop = onSave(dir, () => saves++)
})

afterEach(() => {
  stop()
  vi.useRealTimers()
})

describe('onSave', () => {
  it.each<[how: string, save: () => void]>([
    ['the content changes', () => write('second')],
    ["the content changes but the size and timestamp don't", () => (write('FIRST'), setTime(1000))],
    ['an older copy is restored', () => (write('older'), setTime(10))],
    [
      'an editor replaces the file',
      () => (write('new', 'hello.tmp'), renameSync(join(dir, 'hello.tmp'), join(dir, 'hello.ts'))),
    ],
    ['a file is added', () => write('', 'helper.ts')],
    ['a file is added in a subdirectory', () => (mkdirSync(join(dir, 'parts')), write('', 'parts/helper.ts'))],
    ['the file is deleted', () => rmSync(join(dir, 'hello.ts'))],
    ['the directory is deleted', () => rmSync(dir, { recursive: true })],
  ])('fires once when %s', (_, save) => {
    expect(poll(5)).toBe(0)
    save()
    expect(poll(2)).toBe(1)
    expect(poll(50)).toBe(1)
  })

  it('waits until the editor has finished writing', () => {
    for (const text of ['', 'sec', 'second']) {
      write(text)
      expect(poll(1)).toBe(0)
    }
    expect(poll(1)).toBe(1)
  })

  it('the watcher ignores a changed modification time, a save with identical content, and editor swap files', () => {
    poll(50)
    setTime(2000)
    expect(poll(5)).toBe(0)
    write('first')
    expect(poll(5)).toBe(0)
    const { mtimeMs } = statSync(join(dir, 'hello.ts'))
    utimesSync(join(dir, 'hello.ts'), new Date(0), new Date(mtimeMs))
    write('a swap file', '.hello.ts.swp')
    expect(poll(5)).toBe(0)
  })
})

it("a failed check causes no unhandled rejection when there's no workshop session", async () => {
  // Vitest fails the run if a rejection is unhandled.
  expect(await reportProgress('00-hello', Promise.reject(new Error('broken down')))).toBeUndefined()
})

describe('keyboard input', () => {
  it('maps uppercase, Russian, and Greek letters to the corresponding QWERTY keys', () => {
    expect(['h', 'H', 'р', 'Р', 'η', 'Η'].map(toLatinKeys)).toEqual(Array(6).fill('h'))
    expect(['r', 'R', 'к', 'К', 'ρ', 'Ρ'].map(toLatinKeys)).toEqual(Array(6).fill('r'))
    expect(['q', 'Q', 'й', 'Й', ';'].map(toLatinKeys)).toEqual(Array(5).fill('q'))
    expect(['1', '\r', controlC, 'é'].map(toLatinKeys)).toEqual(['1', '\r', controlC, 'é'])
  })

  it("splits buffered input into keypresses, and doesn't mistake the Home key's escape sequence for the letter H", () => {
    const input = Object.assign(new PassThrough(), { isTTY: true, setRawMode: vi.fn() })
    const keys: string[] = []
    const stopListening = onKeys(input as unknown as ReadStream, (key) => keys.push(key))
    input.emit('data', Buffer.from('Hк\u001b[H\r'))
    input.emit('data', Buffer.from(controlC))
    stopListening()
    input.emit('data', Buffer.from('q'))
    expect(keys).toEqual(['h', 'r', '\r', controlC])
    expect(input.setRawMode.mock.calls).toEqual([[true], [false]])
  })
})
