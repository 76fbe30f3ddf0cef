/** What the stage reads from the disk again and again: the leader's key, and whether a file has changed. */
import type { IncomingMessage } from 'node:http'
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { bundleForSlide } from '../../course/labs/bundle-for-slide.ts'
import { readLabCode } from '../../stage/lab-code.ts'
import { hasKey, hasSomeKey, keepLeaderKey, leaderKey } from '../../stage/leader-key.ts'
import { labEntry, progressEntry } from '../../stage/messages.ts'
import { Room } from '../../stage/room.ts'
import { SavedFiles } from '../../stage/saved-files.ts'
import { watchWorkspace } from '../../stage/workspace.ts'

let folder: string
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'peerlab-stage-'))))
afterEach(() => rmSync(folder, { recursive: true, force: true }))

test('the key of a leader holds for twelve hours after somebody led with it', () => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.UTC(2026, 11, 21, 9) })
  onTestFinished(() => void vi.useRealTimers())
  const minutes = (count: number): void => void vi.setSystemTime(Date.now() + count * 60_000)
  const key = leaderKey(folder)
  for (let day = 0; day < 3; day++) {
    keepLeaderKey(folder)
    minutes(12 * 60 - 1)
    expect(leaderKey(folder)).toBe(key)
  }
  minutes(2)
  expect(leaderKey(folder)).not.toBe(key)
})

test('the key of a leader is kept in a workspace that already has its folder, and in one that does not exist yet', () => {
  mkdirSync(join(folder, '.peerlab'))
  for (const workspace of [folder, join(folder, 'new')]) expect(leaderKey(workspace)).toBe(leaderKey(workspace))
})

test('the room hears of each change to a lab file and to the progress, and of nothing else', () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const labs = ['one', 'two'].map((lab) => join(folder, 'labs', lab))
  for (const lab of [...labs, join(folder, '.peerlab')]) mkdirSync(lab, { recursive: true })
  const [room, heard] = [new Room(() => true), [] as string[]]
  for (const name of [labEntry('one'), labEntry('two'), progressEntry]) room.watch(name, () => heard.push(name))
  const end = watchWorkspace(folder, room)
  /** What is said after a file was written. */
  const after = (path: string, text: string): readonly string[] => {
    heard.length = 0
    writeFileSync(join(folder, path), text)
    vi.advanceTimersByTime(1000)
    return [...heard]
  }
  expect(heard).toHaveLength(3)
  expect(after('labs/one/a.ts', '1')).toEqual(['lab one'])
  expect(after('labs/one/a.ts', '2')).toEqual(['lab one'])
  expect(after('labs/one/a.ts', '2')).toEqual([])
  expect(after('labs/two/README.md', '1')).toEqual([])
  expect(after('.peerlab/progress.json', '{')).toEqual([progressEntry])
  expect(room.get(progressEntry)).toEqual({ isReadable: false, labs: {} })
  end()
  expect(after('labs/two/a.ts', '1')).toEqual([])
})

test('a browser leads with the key for this port alone', () => {
  const request = { headers: { cookie: 'a=b; peerlab-3030=key; peerlab-3031=other' }, socket: { localPort: 3030 } }
  const at = (localPort: number) => ({ ...request, socket: { localPort } }) as unknown as IncomingMessage
  const ports = [3030, 3031, 303]
  expect(
    ports.filter((port) => hasKey(at(port), 'key')),
    'ports with the right token',
  ).toEqual([3030])
  expect(
    ports.filter((port) => hasSomeKey(at(port))),
    'ports with any token',
  ).toEqual([3030, 3031])
})

test('a file is another one when its text is, even of the same size and time, and not when it was touched', () => {
  const file = join(folder, 'gossip.ts')
  const files = new SavedFiles()
  const save = (text: string, seconds: number): string => {
    writeFileSync(file, text)
    utimesSync(file, seconds, seconds)
    return files.stateOf([file])
  }
  const none = files.stateOf([file])
  const first = save('one', 1000)
  expect(save('one', 2000)).toBe(first)
  expect(new Set([none, first, save('two', 2000), save('three', 2000)]).size).toBe(4)
  rmSync(file)
  expect(files.stateOf([file])).toBe(none)
})

test('what is no file, or too large to read again and again, is another one by its size and time', () => {
  const file = join(folder, 'gossip.ts')
  const files = new SavedFiles()
  const save = (text: string): string => {
    writeFileSync(file, text)
    utimesSync(file, 1000, 1000)
    return files.stateOf([file])
  }
  const isNoticed = (size: number): boolean => save('a'.repeat(size)) !== save('b'.repeat(size))
  expect(isNoticed(2 ** 20), 'a change in a 1 MiB file is noticed').toBe(true)
  expect(isNoticed(2 ** 20 + 1), 'a change in a larger file is noticed').toBe(false)
  rmSync(file)
  const none = files.stateOf([file])
  mkdirSync(file)
  expect(files.stateOf([file])).not.toBe(none)
})

test('a file is read again for some looks after it was saved, and then has to have another size or time', () => {
  const file = join(folder, 'gossip.ts')
  const files = new SavedFiles()
  const save = (text: string, looks: number): string => {
    writeFileSync(file, text)
    utimesSync(file, 1000, 1000)
    return Array.from({ length: looks }, () => files.stateOf([file])).at(-1)!
  }
  const [first, second] = [save('one', 25), save('two', 30)]
  expect(second).not.toBe(first)
  expect(save('six', 1)).toBe(second)
})

test.skipIf(process.platform === 'win32')(
  'a file that cannot be read for a moment has not changed, unless it was gone before',
  () => {
    const lab = join(folder, 'lab')
    const file = join(lab, 'gossip.ts')
    const files = new SavedFiles()
    const none = files.stateOf([file])
    mkdirSync(lab)
    writeFileSync(file, 'one')
    const saved = files.stateOf([file])
    rmSync(lab, { recursive: true })
    // With a file instead of its folder, the error is ENOTDIR.
    const whileUnreadable = (): string => {
      writeFileSync(lab, '')
      const state = files.stateOf([file])
      rmSync(lab)
      return state
    }
    expect(whileUnreadable(), 'unreadable after it was saved').toBe(saved)
    expect(files.stateOf([file]), 'deleted').toBe(none)
    expect(whileUnreadable(), 'unreadable after it was deleted').toBe(none)
  },
)

test('a slide gets the code of a lab file, or the place of its first error, or only its name where it is missing', async () => {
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
