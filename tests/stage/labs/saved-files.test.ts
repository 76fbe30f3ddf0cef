/** Tests the presenter token file and the polling of workspace files. */
import type { IncomingMessage } from 'node:http'
import { mkdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { bundleForSlide } from '../../../compiler/labs/bundle-for-slide.ts'
import { readLabCode } from '../../../compiler/labs/lab-code.ts'
import {
  hasPresenterToken,
  hasPresenterCookie,
  renewPresenterToken,
  getOrCreatePresenterToken,
} from '../../../stage/http/presenter-token.ts'
import { labEntry, progressEntry } from '../../../stage/protocol/messages.ts'
import { Room } from '../../../stage/session/room.ts'
import { FileChangeDetector } from '../../../stage/labs/saved-files.ts'
import { watchWorkspace } from '../../../stage/labs/workspace.ts'
import { createTempDir } from '../../support/temp-dir.ts'

let folder: string
beforeEach(() => void (folder = createTempDir()))

test('the presenter token expires 12 hours after it was last renewed', () => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.UTC(2026, 11, 21, 9) })
  onTestFinished(() => void vi.useRealTimers())
  const advanceMinutes = (count: number): void => void vi.setSystemTime(Date.now() + count * 60_000)
  const key = getOrCreatePresenterToken(folder)
  for (let day = 0; day < 3; day++) {
    renewPresenterToken(folder)
    advanceMinutes(12 * 60 - 1)
    expect(getOrCreatePresenterToken(folder)).toBe(key)
  }
  advanceMinutes(2)
  expect(getOrCreatePresenterToken(folder)).not.toBe(key)
})

test('persists the presenter token whether or not the workspace’s state directory exists', () => {
  mkdirSync(join(folder, '.peerlab'))
  for (const workspace of [folder, join(folder, 'new')])
    expect(getOrCreatePresenterToken(workspace)).toBe(getOrCreatePresenterToken(workspace))
})

test('the file watcher publishes changes to lab code and progress files, and ignores other files and saves that change nothing', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const labs = ['one', 'two'].map((lab) => join(folder, 'labs', lab))
  for (const lab of [...labs, join(folder, '.peerlab')]) mkdirSync(lab, { recursive: true })
  const room = new Room(() => true)
  const published = [] as string[]
  for (const name of [labEntry('one'), labEntry('two'), progressEntry]) room.watch(name, () => published.push(name))
  const stopWatching = watchWorkspace(folder, room)
  /** Writes a file and returns the names of the entries that were published as a result. */
  const writeAndPoll = (path: string, text: string): readonly string[] => {
    published.length = 0
    writeFileSync(join(folder, path), text)
    vi.advanceTimersByTime(1000)
    return [...published]
  }
  expect(published).toHaveLength(3)
  expect(writeAndPoll('labs/one/a.ts', '1')).toEqual(['lab one'])
  expect(writeAndPoll('labs/one/a.ts', '2')).toEqual(['lab one'])
  expect(writeAndPoll('labs/one/a.ts', '2')).toEqual([])
  mkdirSync(join(folder, 'labs/one/rust/src/repair'), { recursive: true })
  expect(writeAndPoll('labs/one/rust/src/repair/mod.rs', '1')).toEqual(['lab one'])
  expect(writeAndPoll('labs/two/README.md', '1')).toEqual([])
  writeAndPoll('labs/two/manifest.json', '{ "files": ["a.ts"] }')
  writeAndPoll('labs/two/a.ts', "import './lib/b'")
  mkdirSync(join(folder, 'labs/two/lib'))
  expect(writeAndPoll('labs/two/lib/b.ts', "import './c.json'"), 'a helper that appears').toEqual(['lab two'])
  expect(writeAndPoll('labs/two/lib/c.json', '1'), "that helper's helper").toEqual(['lab two'])
  expect(writeAndPoll('.peerlab/progress.json', '{')).toEqual([progressEntry])
  expect(room.get(progressEntry)).toEqual({ isReadable: false, labs: {} })
  stopWatching()
  expect(writeAndPoll('labs/two/a.ts', '1')).toEqual([])
})

test('the file watcher pauses for 300 ms after a poll, however long the poll took', () => {
  vi.useFakeTimers({ now: 0 })
  onTestFinished(() => void vi.useRealTimers())
  const startTimes = []
  const slowDisk = vi.spyOn(FileChangeDetector.prototype, 'fingerprint').mockImplementation(() => {
    if (startTimes.push(Date.now()) <= 3) vi.advanceTimersByTime(1000)
    return ''
  })
  onTestFinished(() => slowDisk.mockRestore())
  onTestFinished(watchWorkspace(folder, new Room(() => true)))
  vi.advanceTimersToNextTimer().advanceTimersToNextTimer()
  expect(startTimes).toEqual([0, 1300, 2600])
})

test('accepts a presenter cookie only on the port that it was issued for', () => {
  const request = { headers: { cookie: 'a=b; peerlab-3030=key; peerlab-3031=other' }, socket: { localPort: 3030 } }
  const at = (localPort: number) => ({ ...request, socket: { localPort } }) as unknown as IncomingMessage
  const ports = [3030, 3031, 303]
  expect(
    ports.filter((port) => hasPresenterToken(at(port), 'key')),
    'ports with the right token',
  ).toEqual([3030])
  expect(
    ports.filter((port) => hasPresenterCookie(at(port))),
    'ports with any token',
  ).toEqual([3030, 3031])
})

test('the file watcher detects a content change even if the size and mtime are the same, and ignores a change to the mtime alone', () => {
  const file = join(folder, 'gossip.ts')
  const files = new FileChangeDetector()
  const save = (text: string, seconds: number): string => {
    writeFileSync(file, text)
    utimesSync(file, seconds, seconds)
    return files.fingerprint([file])
  }
  const none = files.fingerprint([file])
  const first = save('one', 1000)
  expect(save('one', 2000)).toBe(first)
  expect(new Set([none, first, save('two', 2000), save('three', 2000)]).size).toBe(4)
  rmSync(file)
  expect(files.fingerprint([file])).toBe(none)
})

test('compares directories and files over 1 MiB by size and mtime only', () => {
  const file = join(folder, 'gossip.ts')
  const files = new FileChangeDetector()
  const save = (text: string): string => {
    writeFileSync(file, text)
    utimesSync(file, 1000, 1000)
    return files.fingerprint([file])
  }
  const isNoticed = (size: number): boolean => save('a'.repeat(size)) !== save('b'.repeat(size))
  expect(isNoticed(2 ** 20), 'a change in a 1 MiB file is noticed').toBe(true)
  expect(isNoticed(2 ** 20 + 1), 'a change in a larger file is noticed').toBe(false)
  rmSync(file)
  const none = files.fingerprint([file])
  mkdirSync(file)
  expect(files.fingerprint([file])).not.toBe(none)
})

test('the file watcher rereads a changed file on each of the next 25 polls, and after that compares only the size and mtime', () => {
  const file = join(folder, 'gossip.ts')
  const files = new FileChangeDetector()
  const save = (text: string, pollCount: number): string => {
    writeFileSync(file, text)
    utimesSync(file, 1000, 1000)
    return Array.from({ length: pollCount }, () => files.fingerprint([file])).at(-1)!
  }
  const first = save('one', 25)
  const second = save('two', 30)
  expect(second).not.toBe(first)
  expect(save('six', 1)).toBe(second)
})

test.skipIf(process.platform === 'win32')(
  "the file watcher keeps a file's last known state while the file is temporarily unreadable",
  () => {
    const lab = join(folder, 'lab')
    const file = join(lab, 'gossip.ts')
    const files = new FileChangeDetector()
    const none = files.fingerprint([file])
    mkdirSync(lab)
    writeFileSync(file, 'one')
    const saved = files.fingerprint([file])
    rmSync(lab, { recursive: true })
    // Replacing the directory with a file makes the read fail with ENOTDIR.
    const whileUnreadable = (): string => {
      writeFileSync(lab, '')
      const state = files.fingerprint([file])
      rmSync(lab)
      return state
    }
    expect(whileUnreadable(), 'unreadable after it was saved').toBe(saved)
    expect(files.fingerprint([file]), 'deleted').toBe(none)
    expect(whileUnreadable(), 'unreadable after it was deleted').toBe(none)
  },
)

test('readLabCode() returns the bundled code, the first compile error, or only the filename if the file is missing', async () => {
  const lab = join(folder, 'labs', 'one')
  mkdirSync(lab, { recursive: true })
  expect(await readLabCode(folder, 'one', bundleForSlide)).toBeUndefined()
  writeFileSync(join(lab, 'manifest.json'), JSON.stringify({ files: ['node.ts'], exports: ['Node'] }))
  const named = { name: 'labs/one/node.ts', className: 'Node' }
  expect(await readLabCode(folder, 'one', bundleForSlide)).toEqual(named)
  const read = (source: string) => (
    writeFileSync(join(lab, 'node.ts'), source),
    readLabCode(folder, 'one', bundleForSlide)
  )
  expect(await read('export class Node {}')).toMatchObject({ ...named, code: expect.stringMatching(/^var lab = /m) })
  const source = 'export class Node {}\nlet x = )'
  expect(await read(source)).toEqual({ ...named, source, problem: 'node.ts:2:9: Unexpected ")"' })
})
