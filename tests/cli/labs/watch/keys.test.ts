/** What `peerlab lab watch` notices: saved files on every kind of disk, and keys in every keyboard layout. */
import { mkdirSync, mkdtempSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import type { ReadStream } from 'node:tty'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { tellRoom } from '../../../../cli/labs/room.ts'
import { controlC, latinOf, onKeys } from '../../../../cli/labs/watch/keys.ts'
import { interval, onSave } from '../../../../cli/labs/watch/on-save.ts'

let folder: string
let saves: number
let stop: () => void

/** Time passes for so many looks at the files. */
const looks = (count: number): number => {
  vi.advanceTimersByTime(count * interval)
  return saves
}
const write = (text: string, name = 'hello.ts'): void => writeFileSync(join(folder, name), text)
const setTime = (seconds: number): void => utimesSync(join(folder, 'hello.ts'), seconds, seconds)

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  folder = mkdtempSync(join(tmpdir(), 'peerlab saves '))
  write('first')
  setTime(1000)
  saves = 0
  stop = onSave(folder, () => saves++)
})

afterEach(() => {
  stop()
  vi.useRealTimers()
  rmSync(folder, { recursive: true, force: true })
})

describe('a save', () => {
  it.each<[how: string, save: () => void]>([
    ['of other content', () => write('second')],
    ['in the same second, of the same length', () => (write('FIRST'), setTime(1000))],
    ['of an older copy', () => (write('older'), setTime(10))],
    [
      'by an editor that replaces the file',
      () => (write('new', 'hello.tmp'), renameSync(join(folder, 'hello.tmp'), join(folder, 'hello.ts'))),
    ],
    ['of a new file', () => write('', 'helper.ts')],
    ['in a folder within', () => (mkdirSync(join(folder, 'parts')), write('', 'parts/helper.ts'))],
    ['that takes the file away', () => rmSync(join(folder, 'hello.ts'))],
    ['that takes the folder away', () => rmSync(folder, { recursive: true })],
  ])('%s is noticed once', (_, save) => {
    expect(looks(5)).toBe(0)
    save()
    expect(looks(2)).toBe(1)
    expect(looks(50)).toBe(1)
  })

  it('is told when the editor has written all of it', () => {
    for (const text of ['', 'sec', 'second']) {
      write(text)
      expect(looks(1)).toBe(0)
    }
    expect(looks(1)).toBe(1)
  })

  it('that changes nothing is none: reading, touching, or saving the same again', () => {
    looks(50)
    setTime(2000)
    expect(looks(5)).toBe(0)
    write('first')
    expect(looks(5)).toBe(0)
    const { mtimeMs } = statSync(join(folder, 'hello.ts'))
    utimesSync(join(folder, 'hello.ts'), new Date(0), new Date(mtimeMs))
    write('a swap file', '.hello.ts.swp')
    expect(looks(5)).toBe(0)
  })
})

it('a check that breaks down does not end the process where no room is told', async () => {
  // Vitest fails for a rejection that nobody handles.
  tellRoom('00-hello', Promise.reject(new Error('broken down')))
  await Promise.resolve()
})

describe('keys', () => {
  it('are the same with Caps Lock, and with the layouts of Russia and Greece', () => {
    expect(['h', 'H', 'р', 'Р', 'η', 'Η'].map(latinOf)).toEqual(Array(6).fill('h'))
    expect(['r', 'R', 'к', 'К', 'ρ', 'Ρ'].map(latinOf)).toEqual(Array(6).fill('r'))
    expect(['q', 'Q', 'й', 'Й', ';'].map(latinOf)).toEqual(Array(5).fill('q'))
    expect(['1', '\r', controlC, 'é'].map(latinOf)).toEqual(['1', '\r', controlC, 'é'])
  })

  it('are heard one by one, also when they come at once, and the key Home is no H', () => {
    const input = Object.assign(new PassThrough(), { isTTY: true, setRawMode: vi.fn() })
    const heard: string[] = []
    const end = onKeys(input as unknown as ReadStream, (key) => heard.push(key))
    input.emit('data', Buffer.from('Hк\u001b[H\r'))
    input.emit('data', Buffer.from(controlC))
    end()
    input.emit('data', Buffer.from('q'))
    expect(heard).toEqual(['h', 'r', '\r', controlC])
    expect(input.setRawMode.mock.calls).toEqual([[true], [false]])
  })
})
